<script lang="ts">
import { formatCount } from '#core/format.ts';
import Button from '#drawing/controls/Button.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import type { flpEngine } from '../../engine/run/engine.ts';
import { readAnalysis } from '../analysis-store.svelte.ts';
import LanesStage from '../lanes/LanesStage.svelte';
import { canPlayStage, getQueue, listFairness, planStage } from './fairness-view.ts';

/** The lanes, with the evidence that their run is fair, and the next turn of the proof's scheduler. */
const stage = getStage<typeof flpEngine>();
const { frame, controller } = $derived(stage);

const analysis = $derived(readAnalysis(frame.state));
const queue = $derived(getQueue(frame.state).map((p) => `p${p}`));

function playStage(): void {
  controller?.actInTurn(planStage(frame.state, analysis!), 'Playing one stage…');
}

provideFacts(() =>
  listFairness(frame.state).map(({ p, steps }) => ({
    name: `Steps taken by p${p}`,
    value: `${steps}`,
  })),
);
</script>

<LanesStage panelPlace="below">
  {#snippet panel()}
    <div class="fairness small-controls">
      {#each listFairness(frame.state) as { p, steps, longestWait } (p)}
        <p>
          <b>p{p}: {formatCount(steps, 'step')} taken</b>
          Longest wait: {formatCount(longestWait ?? 0, 'step')}
        </p>
      {/each}
      <p><b>Queue</b> {queue.join(', ')}</p>
      <Button
        data-name="stage"
        disabled={!controller || !analysis || !canPlayStage(frame.state, analysis)}
        onclick={playStage}
      >
        Deliver {queue[0]}’s oldest message
      </Button>
    </div>
  {/snippet}
</LanesStage>

<style>
.fairness {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr)) auto auto;
  align-items: center;
  gap: 2px 8px;
  font-size: 13px;
}
.fairness p {
  margin: 0;
  font-size: 12px;
  line-height: 1.2;
}
b {
  display: block;
}
@container (width < 600px) {
  .fairness {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  .fairness > :global(.button) {
    grid-column: span 2;
  }
}
</style>
