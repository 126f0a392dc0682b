<script lang="ts">
import { withCustomConfig } from '../../../lab/engine.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import { complaintScenarios, customComplaint } from '../complaint-scenarios.ts';
import { CARDS } from '../engine/complaints/cards.ts';
import type { ComplaintState } from '../engine/complaints/types.ts';

/** Buttons for the next complaint and for a custom case. */
const { frame, open, controller }: FigureControlsProps = $props();
const current = $derived((frame as { state: ComplaintState }).state);
const cardIndex = $derived(CARDS.findIndex(({ id }) => id === current.config.card));
const customCase = $derived(current.config.own);

/** Merges the same texts again with another diff granularity. */
async function compareBy(typed: 'letters' | 'words') {
  await open(
    withCustomConfig(customComplaint, { ...current.config, own: { ...customCase!, typed } }),
  );
  controller?.playToEnd('end');
}
</script>

<div class="figure-controls" role="group" aria-label="Complaints">
  <button type="button" class="button" class:main={current.phase === 'verdict'} onclick={() => open(complaintScenarios[(cardIndex + 1) % CARDS.length]!)}>{customCase ? 'Back to the complaints' : 'Next complaint'}</button>
  {#if customCase && current.phase !== 'wishes' && current.alternativeTexts}
    <button type="button" class="button" onclick={() => compareBy(customCase.typed === 'letters' ? 'words' : 'letters')}>{customCase.typed === 'letters' ? 'Whole words were typed' : 'Single letters were typed'}</button>
  {:else if !customCase}
    <span class="hint">{cardIndex + 1} of {CARDS.length}</span>
    <button type="button" class="button" onclick={() => open(customComplaint)}>Type my own case</button>
  {/if}
</div>

<style>
  .hint {
    font: 650 15px var(--mono);
  }
  @container (max-width: 559px) {
    .figure-controls {
      padding-block: 0 10px;
      flex-wrap: nowrap;
    }
    button {
      flex: 1;
      padding-inline: 4px;
    }
    .hint {
      display: none;
    }
  }
</style>
