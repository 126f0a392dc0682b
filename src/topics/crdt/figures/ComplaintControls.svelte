<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Button from '#drawing/controls/Button.svelte';
import Menu from '#drawing/controls/Menu.svelte';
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
    <Button
      isMain={current.phase === 'verdict'}
      onclick={() => open(complaintScenarios[(cardIndex + 1) % CARDS.length]!)}
    >
      Next report
    </Button>
    <span class="hint">{cardIndex + 1} of {CARDS.length}</span>
    <Button onclick={() => open(customComplaint)}>Enter your own case</Button>
  {:else if current.phase === 'wishes'}
    <Button onclick={() => open(complaintScenarios[0]!)}>Show reported merges</Button>
  {:else}
    <Menu
      label="How the edits are derived"
      labelPlace="hidden"
      options={Object.entries(GRANULARITY_LABELS)}
      value={customCase.typed}
      onchange={(typed) => compareBy(typed as DiffGranularity)}
    />
    <Button onclick={() => controller?.goToFrame(0)}>Edit the texts</Button>
  {/if}
</div>

<style>
.hint {
  font: 650 15px var(--mono);
}
@container (max-width: 559px) {
  .figure-controls {
    --control-padding: 8px;
    padding-block: 5px;
    flex-wrap: nowrap;
  }
  .figure-controls > :global(*) {
    flex: auto;
  }
  .hint {
    display: none;
  }
}
</style>
