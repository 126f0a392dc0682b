<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import Gantt from '#drawing/Gantt.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { clockCourse } from '../../kit/clock.ts';
import Intervention from '../../kit/Intervention.svelte';
import type { Lane, workerEngine } from './engine.ts';
import { LONG_RUN, QUANTA } from './model.ts';
import summaries from './summaries.json' with { type: 'json' };

const stage = getStage<typeof workerEngine>();
const { frame } = $derived(stage);
const { config, run } = $derived(frame.state);
const getNow = interpolate(() => frame.state.now);
const isPending = $derived(clockCourse(frame.state) !== null);
const now = $derived(getNow());

const MENUS = {
  quantum: ['Quantum', QUANTA.map((quantum) => [quantum, `${quantum} µs`] as const)],
} as const;
const MEASURES = [
  ['p99', 'p99'],
  ['mean', 'Mean'],
] as const;

const TEST_SIZES = {
  mixed: 'One in 200 needs 1,000 µs.',
  similar: 'Their random sizes average 10 µs.',
};

const scale = $derived(scaleLinear([0, run.times.at(-1)!], [0.27, 0.86]));
const workers = $derived([
  { title: 'Without preemption', lanes: run.completion, others: run.preemptive, y: 22 },
  {
    title: `Preemption after ${config.quantum} µs, if others wait`,
    lanes: run.preemptive,
    others: run.completion,
    y: 178,
  },
]);

function toGanttLane({ name, at, work, latency, slices }: Lane, other: Lane) {
  const isDone = at + latency <= now;
  return {
    name: `${name} needs ${work} µs`,
    note: isDone ? `${latency} µs` : '',
    isNoteWrong: latency > other.latency,
    planned: [{ from: at, to: at + work }],
    bars: slices.flatMap(([from, to], i) => [
      { from: slices[i - 1]?.[1] ?? at, to: from, tone: 'hatched' as const },
      { from, to, tone: isDone ? ('done' as const) : ('active' as const) },
    ]),
  };
}
</script>

<Stage height={346}>
  {#snippet picture()}
    {#each workers as { title, lanes, others, y } (y)}
      <text class="title" y={y - 9}>{title}</text>
      <text class="small" x="100%" y={y - 9} text-anchor="end">Latency</text>
      <Gantt
        title="{title}: times in µs, and latency"
        lanes={lanes.map((lane, i) => toGanttLane(lane, others[i]!))}
        {scale}
        {y}
        height={128}
        {now}
      />
    {/each}
    <Axis
      scale={toPercentScale(scale)}
      y={307}
      ticks={[0, 30, 60, 90, 120]}
      title="Time (µs)"
      format={String}
    />
  {/snippet}
  {#snippet panel()}
    <Intervention />
    <ConfigMenus menus={MENUS} />
    <p class={{ 'not-yet': isPending }}>
      <strong>Separate test of {formatInteger(LONG_RUN)} requests</strong><br />
      {TEST_SIZES[config.workload]}
    </p>
    {#each MEASURES as [measure, name] (measure)}
      {const results = $derived(summaries[config.workload])}
      <CompareBars
        title="{name} latency in that test"
        bars={[
          { name: 'No preemption', value: results.Infinity[measure] },
          { name: 'Preemption', value: results[config.quantum][measure] },
        ]}
        format={(value) => `${formatInteger(value)} µs`}
        {isPending}
        isCompact
      />
    {/each}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'in progress'],
        ['fresh', 'completed'],
      ]}
    >
      <LegendItem meaning="waiting">
        <line x1="-8" x2="8" stroke="var(--danger)" stroke-width="12" stroke-dasharray="1.5 2.5" />
      </LegendItem>
      <LegendItem meaning="now">
        <line y1="-8" y2="8" stroke="var(--ink)" stroke-width="2" />
      </LegendItem>
      <LegendItem meaning="slower than on the other worker">
        <text class="slower" y="4" text-anchor="middle">µs</text>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
p {
  margin: 8px 0 0;
  font-size: 13.5px;
  line-height: 1.25;
}
.slower {
  fill: var(--danger-ink);
  font-weight: 700;
}
.title {
  font-weight: 700;
}
</style>
