<script lang="ts">
import { formatCount } from '#core/format.ts';
import Button from '#drawing/controls/Button.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { describeViolation } from '../../engine/lasso.ts';
import type { flpEngine } from '../../engine/run/engine.ts';
import { readAnalysis, requestAnalysis } from '../analysis-store.svelte.ts';
import ConfigurationStrip from '../configuration/ConfigurationStrip.svelte';
import ValencyLegend from '../ValencyLegend.svelte';
import { canPlayStage, findLoop, getQueue, listFairness, planStage } from './fairness-view.ts';
import RoundPicture from './RoundPicture.svelte';
import { listRounds, VISIBLE_ROUNDS } from './rounds-view.ts';

/** A run of majority rounds with one row per round, so that a repetition shows as equal rows. */
const stage = getStage<typeof flpEngine>();
const { frame, frames, controller } = $derived(stage);

/** CSS pixels. */
const ROW_HEIGHT = 88;
const ROW_GAP = 4;

const analysis = $derived(readAnalysis(frame.state));
$effect(() => {
  requestAnalysis(frame.state);
});
const rows = $derived(listRounds(frames.slice(0, frame.index + 1), analysis));
const loop = $derived(findLoop(frame.state));
const queue = $derived(getQueue(frame.state).map((p) => `p${p}`));

function playStage(): void {
  controller?.actInTurn(planStage(frame.state, analysis!));
}

provideFacts(() =>
  listFairness(frame.state).map(({ p, steps }) => ({
    name: `Steps taken by p${p}`,
    value: `${steps}`,
  })),
);

describePicture(() => ({
  Rounds: [
    ['Round', 'Estimates at its start', 'Messages delivered'],
    ...rows.map(({ round, estimates, sameAs, deliveries }) => [
      round,
      `${estimates.map((each) => each ?? 'unknown').join(', ')}${sameAs ? `, as in round ${sameAs}` : ''}`,
      deliveries.length,
    ]),
  ],
}));
</script>

<div class="configuration"><ConfigurationStrip {frame} act={controller?.act} /></div>
<Stage height={VISIBLE_ROUNDS * (ROW_HEIGHT + ROW_GAP) - ROW_GAP} panelWidth={270}>
  {#snippet picture()}
    <g aria-busy={analysis ? undefined : true}>
      {#each rows as row, i (row.round)}
        <RoundPicture {row} top={i * (ROW_HEIGHT + ROW_GAP)} height={ROW_HEIGHT} />
      {/each}
    </g>
  {/snippet}
  {#snippet panel()}
    <div class="fairness">
      <h3>Is the scheduler fair?</h3>
      <table>
        <thead>
          <tr><td></td><th scope="col">Steps taken</th><th scope="col">Oldest message</th></tr>
        </thead>
        <tbody>
          {#each listFairness(frame.state) as { p, steps, longestWait } (p)}
            <tr>
              <th scope="row">p{p}</th>
              <td>{steps}</td>
              <td>{longestWait === null ? 'none' : `${formatCount(longestWait, 'step')} old`}</td>
            </tr>
          {/each}
        </tbody>
      </table>
      <p class="loop" data-name="loop">
        {#if loop?.violations[0]}
          <b>An unfair loop.</b> If these steps repeat forever, {describeViolation(
            loop.violations[0],
          )}
        {:else if loop}
          <b>A fair loop.</b> Apart from round numbers and late messages, this configuration also
          occurred after step {loop.stemLength}. These {loop.loop.length} steps can repeat forever.
        {:else}
          A fair scheduler lets every live process take steps, and eventually delivers every message
          to it.
        {/if}
      </p>
      <div class="queue" data-current>
        <p>Queue of processes: <b>{queue.join(', ')}</b></p>
        <Button
          data-name="stage"
          disabled={!controller || !analysis || !canPlayStage(frame.state, analysis)}
          onclick={playStage}
        >
          Deliver {queue[0]}’s oldest message
        </Button>
      </div>
    </div>
  {/snippet}
  {#snippet legend()}
    <ValencyLegend>
      <li>Below a symbol: the receiving process</li>
    </ValencyLegend>
  {/snippet}
</Stage>

<style>
th,
td {
  padding-block: 1px;
}
thead td {
  border: 0;
}
.loop {
  min-height: 5lh;
}
.queue {
  display: grid;
  align-content: start;
}

@container (width < 600px) {
  :global(.teaching) {
    /* The rounds show the messages too. */
    .configuration :global(.buffer) {
      display: none;
    }
  }
}
/* The button comes first in a state that scrolls, or that is below the bar. */
@media (width < 600px) {
  .fairness {
    display: grid;
  }
  .queue {
    order: -1;
    margin: -8px 0 4px;
  }
}
@container (width >= 600px) {
  .fairness {
    display: grid;
    grid-template: auto 1fr / 216px minmax(0, 1fr) auto;
    column-gap: 14px;
  }
  table,
  .queue {
    grid-row: 1 / 3;
  }
  h3,
  .loop {
    grid-column: 2;
  }
  .queue {
    grid-column: 3;
  }
  .loop {
    min-height: 4lh;
    margin: 0;
    font-size: 13px;
  }
}
</style>
