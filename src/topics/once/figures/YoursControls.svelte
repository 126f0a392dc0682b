<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import PasteField from '#paste/PasteField.svelte';
import type { Answer } from '#paste/reading.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import type { boardEngine } from '../engine/board.ts';
import { EXAMPLES } from '../paste/examples.ts';
import { findOverride, OVERRIDES, setOverride } from '../paste/handler-text.ts';
import { yourHandler } from '../scenarios/yours.ts';

/** Field for a handler. A meaning that is set by hand is written into its text, as a comment. */
const { open }: FigureControlsProps<typeof boardEngine> = $props();

let paste: PasteField;
let answer = $state.raw<Answer | null>(null);
/** Lines of the answered text, each followed by its line end. */
let parts = $state.raw<readonly string[]>([]);
const split = (text: string): string[] => text.split(/(\r\n|[\n\r])/);
const getText = (line: number): string => parts[2 * (line - 1)] ?? '';

const lines = $derived(answer?.lines.filter(({ line }) => /\w|\.\.\./.test(getText(line))) ?? []);

async function onanswer(next: Answer | null) {
  answer = next;
  parts = split(paste.getText());
  if (!next?.visualization) return;
  const { config, frame } = next.visualization;
  await open(withCustomConfig(yourHandler, config as never), [], Number(frame));
}

function setMeaning(line: number, name: string) {
  const current = split(paste.getText());
  if (current[2 * (line - 1)] !== getText(line)) return;
  const mark = /^\s*def /m.test(paste.getText()) ? '#' : '//';
  paste.setText(current.with(2 * (line - 1), setOverride(getText(line), name, mark)).join(''));
}
</script>

<div class="figure-controls" role="group" aria-label="Your handler">
  {#if answer && !answer.visualization}<span hidden data-unanswered></span>{/if}
  <div class="row">
    <select aria-label="An example" onchange={(event) => paste.setText(event.currentTarget.value)}>
      <option selected disabled>Start from an example…</option>
      {#each EXAMPLES as { name, text } (name)}<option value={text}>{name}</option>{/each}
    </select>
  </div>
  <PasteField
    bind:this={paste}
    loadGrammar={async () => (await import('../paste/grammar.ts')).reading}
    label="Your handler, as code or as steps"
    placeholder={'Paste your handler, or write its steps:\ncharge card -> save order -> return 200'}
    hint="One function, of 400 lines at most."
    {onanswer}
  />
  {#if lines.length > 0}
    <details>
      <summary>Set a line by hand</summary>
      {#each lines as { line, meaning, status } (line)}
        <label class="line {status}">
          <code>{line} {setOverride(getText(line), '').trim()}</code>
          <select
            aria-label="What line {line} does"
            value={findOverride(getText(line)) ?? ''}
            onchange={(event) => setMeaning(line, event.currentTarget.value)}
          >
            <option value="">
              {findOverride(getText(line)) ? 'as it is read' : meaning || 'What does it do?'}
            </option>
            {#each Object.keys(OVERRIDES) as name (name)}<option value={name}>
                is: {name}
              </option>{/each}
          </select>
        </label>
      {/each}
    </details>
  {/if}
</div>

<style>
details,
.figure-controls .line {
  flex: 1 1 100%;
  min-width: 0;
}
summary {
  padding: 10px 0;
  cursor: pointer;
}
.figure-controls .line {
  display: flex;
  flex-wrap: nowrap;
  align-items: center;
  gap: 8px;
}
code {
  flex: 1;
  overflow: hidden;
  font: 13px var(--mono);
  text-overflow: ellipsis;
  white-space: nowrap;
}
.idle code {
  color: var(--soft);
}
.line select {
  width: min(45%, 260px);
}
</style>
