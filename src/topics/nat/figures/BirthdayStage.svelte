<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type birthdayEngine, countFlows } from '../engine/birthday/engine.ts';
import { createBirthdayView, type PortMark } from './birthday/view.ts';

/** Strip of all ports with the open and guessed ones, and a histogram of guesses per trial. */
const stage = getStage<typeof birthdayEngine>();
const { frame, frames, controller } = $derived(stage);
const ROWS = 4;
const view = $derived(createBirthdayView(frames, frame.index, ROWS));
/** The end of the run has the tallest bars: a scale for all its frames. */
const tallest = $derived(
  Math.max(view.maxBarCount, createBirthdayView(frames, frames.length - 1, ROWS).maxBarCount),
);
const config = $derived(frames[frame.index]!.state.config);
const flows = $derived(countFlows(frames[frame.index]!.state));

/** CSS pixels down. */
const ROW_HEIGHT = 28;
const TOP = 6;
const CHART = { top: 130, height: 110 };
const SOCKET_CHOICES = [64, 256, 1024];
/** Draws all marks as one path, in row units, which keeps the prerendered HTML small. */
const toStrokePath = (marks: readonly PortMark[], from: number, length: number) =>
  marks
    .map(({ along, row }) => `M${along.toFixed(4)} ${(row + from).toFixed(2)}v${length}`)
    .join('');
const getBarHeight = (count: number) => (count / tallest) * CHART.height;
/** Width of a bin; the remaining space is for the bar of trials without a hit. */
const bar = $derived(0.92 / view.bins.length);
const curve = $derived(
  view.bins
    .map(
      ({ expected }, i) => `${((i + 0.5) * bar).toFixed(4)} ${(1 - expected / tallest).toFixed(4)}`,
    )
    .join('L'),
);

provideFacts(() => [
  { name: 'Entries in A’s NAT', value: `${flows.a}` },
  { name: 'Entries in B’s NAT', value: `${flows.b}` },
  { name: 'Predicted hits', value: view.expectedHitRate },
]);

describePicture(() => ({
  'Sockets and guesses': `B opens ${config.sockets} ports, and A guesses up to ${config.probes}`,
  'Runs so far': view.runs,
  'The run that is drawn': view.hit ? 'has a hit' : 'has no hit',
}));
</script>

<Stage height={278} hasLaneNames>
  {#snippet picture()}
    {#each view.rowLabels as port, row (row)}
      <text class="small mono" x="-12" y={TOP + row * ROW_HEIGHT + 16} text-anchor="end">
        from {port}
      </text>
      <rect class="well" width="100%" y={TOP + row * ROW_HEIGHT} height={ROW_HEIGHT - 4} />
    {/each}
    <svg
      y={TOP}
      width="100%"
      height={ROWS * ROW_HEIGHT}
      viewBox="0 0 1 {ROWS}"
      preserveAspectRatio="none"
    >
      <path class="open" d={toStrokePath(view.open, 0, 0.4)} />
      <path class="missed" d={toStrokePath(view.missed, 0.46, 0.38)} />
      <path class="fresh" d={toStrokePath(view.newGuesses, 0.42, 0.42)} />
    </svg>
    {#if view.hit}<circle
        class="hit"
        cx={toPercent(view.hit.along)}
        cy={TOP + view.hit.row * ROW_HEIGHT + 12}
        r="11"
      />{/if}
    <text class="lane" x="-12" y={CHART.top + CHART.height - 2} text-anchor="end">
      {view.runs}
      {view.runs === 1 ? 'run' : 'runs'}
    </text>
    <line class="rule" x2="100%" y1={CHART.top + CHART.height} y2={CHART.top + CHART.height} />
    {#each view.bins as { from, count }, i (from)}
      {#if count > 0}<rect
          class="bar"
          x={toPercent(i * bar)}
          width={toPercent(bar * 0.9)}
          y={CHART.top + CHART.height - getBarHeight(count)}
          height={getBarHeight(count)}
        />{/if}
      {#if i % 8 === 0}<text
          class="small mono"
          x={toPercent(i * bar)}
          y={CHART.top + CHART.height + 16}
        >
          {from}
        </text>{/if}
    {/each}
    <svg
      y={CHART.top}
      width="100%"
      height={CHART.height}
      viewBox="0 0 1 1"
      preserveAspectRatio="none"
    >
      <path class="curve" d="M{curve}" />
    </svg>
    <rect
      class="bar never"
      x="95%"
      width="4%"
      y={CHART.top + CHART.height - getBarHeight(view.failedRuns)}
      height={getBarHeight(view.failedRuns)}
    />
    <text class="small" x="100%" y={CHART.top + CHART.height + 16} text-anchor="end">no hit</text>
    <text class="small" x="50%" y={CHART.top + CHART.height + 34} text-anchor="middle">
      guesses until the first hit
    </text>
  {/snippet}
  {#snippet panel()}
    <StateTable
      isOnSlide={false}
      rows={[
        ['Entries in A’s NAT', `${flows.a}`],
        ['Entries in B’s NAT', `${flows.b}`],
        ['Runs with a hit, predicted', view.expectedHitRate],
        ['Runs with a hit, measured', view.measuredHitRate || '–'],
      ]}
    />
    {#if controller}
      <div class="by-hand">
        <Switch
          label="B’s sockets"
          options={SOCKET_CHOICES.map((sockets) => [sockets, `${sockets}`] as const)}
          value={config.sockets}
          onchange={(sockets) => {
            controller.act({ type: 'set', sockets, probes: config.probes });
            controller.playToEnd('through');
          }}
        />
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['calm', 'runs']]}>
      <LegendItem meaning="predicted for {config.runs + 1} runs">
        <path class="curve" d="M-8 0H8" />
      </LegendItem>
      <LegendItem meaning="port open to A" width={8}><path class="open" d="M0 -7V7" /></LegendItem>
      <LegendItem meaning="guessed port" width={8}><path class="missed" d="M0 -7V7" /></LegendItem>
      <LegendItem meaning="hit"><circle class="hit" r="6" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.open,
.missed,
.fresh,
.curve {
  fill: none;
  stroke: var(--active-line);
  stroke-width: 2;
  vector-effect: non-scaling-stroke;
}
.missed {
  stroke: var(--edge);
  stroke-width: 1;
}
.fresh {
  stroke: var(--ink);
}
.curve {
  stroke: var(--accent);
}
.hit {
  fill: none;
  stroke: var(--fresh);
  stroke-width: 4;
}
.bar {
  fill: var(--calm);
}
.never {
  fill: var(--danger);
}
.by-hand {
  margin-top: 4px;
}
</style>
