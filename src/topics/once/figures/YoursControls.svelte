<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Menu from '#drawing/controls/Menu.svelte';
import PasteField from '#paste/PasteField.svelte';
import type { Answer } from '#paste/reading.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import type { boardEngine } from '../engine/board.ts';
import { EXAMPLES } from '../paste/examples.ts';
import { yourHandler } from '../scenarios/yours.ts';

/** Field for a handler, whose steps the figure shows if its program can express them. */
const { open }: FigureControlsProps<typeof boardEngine> = $props();

let paste: PasteField;
let answer = $state.raw<Answer | null>(null);

async function onanswer(next: Answer | null) {
  answer = next;
  if (!next?.visualization) return;
  const { config, frame } = next.visualization;
  await open(withCustomConfig(yourHandler, config as never), [], Number(frame));
}
</script>

<div class="figure-controls" role="group" aria-label="Your handler">
  {#if answer && !answer.visualization}<span hidden data-unanswered></span>{/if}
  <div class="row">
    <Menu
      label="An example"
      labelPlace="hidden"
      placeholder="Start from an example…"
      options={EXAMPLES.map(({ name, text }) => [text, name] as const)}
      onchange={(text) => paste.setText(text)}
    />
  </div>
  <PasteField
    bind:this={paste}
    loadGrammar={async () => (await import('../paste/grammar.ts')).reading}
    label="Your handler, as code or as steps"
    placeholder={'Paste your handler, or write its steps:\ncharge card -> save order -> return 200'}
    hint="One function, of 400 lines at most."
    {onanswer}
  />
</div>

<style>
/* Beside an article's text, the menu and the field share a row. */
@container (width >= 700px) {
  :global(.teaching) .figure-controls {
    align-items: start;

    > .row {
      flex-basis: auto;
    }
    :global(.paste-field > .row) {
      flex: 1 1 460px;
    }
  }
}
</style>
