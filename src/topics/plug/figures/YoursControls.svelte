<script lang="ts">
import { untrack } from 'svelte';
import { withCustomConfig } from '#core/engine.ts';
import Menu from '#drawing/controls/Menu.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import PasteField from '#paste/PasteField.svelte';
import { type Answer, withSetting } from '#paste/reading.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import { formatCall } from '../engine/calls.ts';
import { CALL_IDS, CALLS } from '../engine/examples.ts';
import { FILE_SYSTEMS } from '../engine/file-systems.ts';
import type { SaveConfig } from '../engine/save-state.ts';
import type { yoursEngine } from '../engine/yours.ts';
import { KNOWN_PROGRAMS, LANGUAGES, MAX_PICKED_CALLS } from '../paste/known-programs.ts';
import { yourSave } from '../scenarios/yours.ts';

/** Menus for languages, programs and calls. They write lines into the paste field, whose text alone is answered. */
const { frame, open, controller }: FigureControlsProps<typeof yoursEngine> = $props();
const { config, fileSystem } = $derived(frame!.state);

let paste: PasteField;
let answer = $state.raw<Answer | null>(null);
/** Whether the reader has pasted a text, which a program from a menu would have to replace. */
const hasOwnText = $derived(
  answer?.lines.some(({ meaning }) => !meaning.startsWith('your choice')) ?? false,
);

async function onanswer(next: Answer | null) {
  answer = next;
  const shown = next?.visualization?.config as SaveConfig | undefined;
  if (!shown || JSON.stringify(shown) === JSON.stringify({ ...config, fileSystem })) return;
  await open(withCustomConfig(yourSave, shown));
  controller?.playToEnd('end');
}

function pick(value: string, key: 'program' | 'calls'): void {
  paste.editText((text) => {
    const before = key === 'calls' ? (/^calls: (.+)/m.exec(text)?.[1]?.split(', ') ?? []) : [];
    const picked =
      value === 'back' ? before.slice(0, -1) : [...before, value].slice(0, MAX_PICKED_CALLS);
    return withSetting(
      withSetting(text, key === 'calls' ? 'program' : 'calls', ''),
      key,
      picked.join(', '),
    );
  });
}

// The switch in the picture changes the text too, so that both use the same file system.
$effect(() => {
  const id = fileSystem;
  untrack(() => {
    if (answer?.visualization && id !== answer.facts.fileSystem)
      paste.choose('disk', FILE_SYSTEMS[id].label);
  });
});
</script>

<div class="figure-controls" role="group" aria-label="Your program">
  <div class="row small-controls">
    {#if !answer}
      <Switch
        label="Your language"
        options={LANGUAGES.map((name) => [name, name] as const)}
        value={'' as string}
        onchange={(name) => paste.choose('language', name)}
      />
    {/if}
    <div class="menu">
      <Menu
        label="Known programs"
        labelPlace="hidden"
        placeholder="Known programs"
        options={Object.keys(KNOWN_PROGRAMS).map((name) => [name, name] as const)}
        disabled={hasOwnText}
        onchange={(name) => pick(name, 'program')}
      />
    </div>
    <div class="menu">
      <Menu
        label="Add a call"
        labelPlace="hidden"
        placeholder="Add a call"
        options={[
          ...CALL_IDS.map((id) => [id, formatCall(CALLS[id])] as const),
          ['back', 'Remove the last call'],
        ]}
        disabled={hasOwnText}
        onchange={(id) => pick(id, 'calls')}
      />
    </div>
  </div>
  <PasteField
    bind:this={paste}
    loadGrammar={async () => (await import('../paste/grammar.ts')).reading}
    label="A trace of your program, or the code that saves"
    placeholder={'Or paste the line of code that saves,\nor what strace printed.'}
    hint="strace -f -y -o trace.txt PROGRAM records it."
    {onanswer}
  />
</div>

<style>
.menu {
  display: grid;
  max-width: 160px;
}
/* Beside an article's text, the languages and both menus share a row. */
@container (700px <= width < 900px) {
  .row {
    column-gap: 6px;
  }
  .menu {
    max-width: 156px;
  }
  .menu:last-child {
    max-width: 112px;
  }
}
/* On a phone, picture, fixes and Step fill a screen, so the menus and the field follow the bar. */
@container (width < 600px) {
  :global(.teaching) .figure-controls {
    order: 5 !important;
    margin-bottom: 12px;
  }
}
</style>
