<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import { CARDS } from '../engine/complaints/cards.ts';
import type { DiffGranularity } from '../engine/complaints/edits.ts';
import type { complaintEngine } from '../engine/complaints/engine.ts';
import { complaintScenarios, customComplaint } from '../scenarios/complaint.ts';

/** Buttons for the next complaint and for a custom case. */
const { frame, open, controller }: FigureControlsProps<typeof complaintEngine> = $props();
const current = $derived(frame!.state);
const cardIndex = $derived(CARDS.findIndex(({ id }) => id === current.config.card));
const customCase = $derived(current.config.own);

const GRANULARITY_LABELS: Readonly<Record<DiffGranularity, string>> = {
  letters: 'Diff by character',
  words: 'Diff by word',
  lines: 'Diff by line, newest on top',
};

/** Merges the same texts again with another diff granularity. */
async function compareBy(typed: DiffGranularity) {
  await open(
    withCustomConfig(customComplaint, { ...current.config, own: { ...customCase!, typed } }),
  );
  controller?.playToEnd('end');
}
</script>

<div class="figure-controls" role="group" aria-label="Reported merges">
  {#if !customCase}
    <button
      type="button"
      class="button"
      class:main={current.phase === 'verdict'}
      onclick={() => open(complaintScenarios[(cardIndex + 1) % CARDS.length]!)}
    >
      Next report
    </button>
    <span class="hint">{cardIndex + 1} of {CARDS.length}</span>
    <button type="button" class="button" onclick={() => open(customComplaint)}>
      Enter your own case
    </button>
  {:else if current.phase === 'wishes'}
    <button type="button" class="button" onclick={() => open(complaintScenarios[0]!)}>
      Show reported merges
    </button>
  {:else}
    <select
      aria-label="How the edits are derived"
      value={customCase.typed}
      onchange={({ currentTarget }) => compareBy(currentTarget.value as DiffGranularity)}
    >
      {#each Object.entries(GRANULARITY_LABELS) as [value, label] (value)}<option {value}>
          {label}
        </option>{/each}
    </select>
    <button type="button" class="button" onclick={() => controller?.goToFrame(0)}>
      Edit the texts
    </button>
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
  select {
    flex: 2;
    min-width: 0;
    padding-inline: 4px;
  }
  .hint {
    display: none;
  }
}
</style>
