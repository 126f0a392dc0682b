<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import Gantt from '#drawing/Gantt.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { cpuEngine } from './engine.ts';
import {
  getCpuTimes,
  getLongestWait,
  getTurn,
  getTurnLength,
  NICE_VALUES,
  SECOND,
  SLICE,
  TASKS,
} from './model.ts';
import Vruntimes from './Vruntimes.svelte';

const stage = getStage<typeof cpuEngine>();
const { frame } = $derived(stage);
const cpu = $derived(frame.state);
const config = $derived(cpu.config);
const now = $derived(cpu.history.length);

const MENUS = {
  algorithm: [
    'Scheduler',
    [
      ['eevdf', 'EEVDF (since 6.6)'],
      ['cfs', 'CFS (older)'],
    ],
  ],
  nice: ['Task B', NICE_VALUES.map((nice) => [nice, `nice ${nice}`] as const)],
  policy: [
    'Task C',
    [
      ['normal', 'normal, 3 ms slice'],
      ['short', '1 ms slice (EEVDF)'],
      ['fifo', 'SCHED_FIFO'],
      ['deadline', 'SCHED_DEADLINE'],
    ],
  ],
} as const;
const VISIBLE_MS = 30;

/** The last slices of the second would show only the pause of a SCHED_FIFO task. */
const visible = $derived(config.policy === 'fifo' && now >= SECOND ? SECOND : VISIBLE_MS);
const scale = $derived.by(() => {
  const min = Math.max(0, now - visible);
  return scaleLinear([min, min + visible + SLICE], [0.15, 0.87]);
});
const [axisStart, axisEnd] = $derived(scale.domain() as [number, number]);
const ticks = $derived(
  (visible === SECOND ? [0, 500, SECOND] : [0, 10, 20, 30])
    .map((offset) => 10 * Math.ceil(axisStart / 10) + offset)
    .filter((at) => at <= axisEnd),
);

function toLane(letter: string, task: number) {
  const past = [...cpu.history.slice(axisStart).matchAll(new RegExp(`${letter}+`, 'g'))].map(
    ({ index, 0: { length } }) => ({
      from: axisStart + index,
      to: axisStart + index + length,
      tone: 'done' as const,
    }),
  );
  const next = { from: now, to: now + getTurnLength(cpu), tone: 'active' as const };
  return {
    name: `Task ${letter}`,
    note: `${Math.round((100 * getCpuTimes(cpu)[task]!) / (now || 1))}%`,
    bars: now < SECOND && getTurn(cpu).task === task ? [...past, next] : past,
  };
}
</script>

<Stage height={360}>
  {#snippet picture()}
    <Vruntimes {cpu} />
    <text class="heading" y="218">
      Who ran{axisStart > 0 ? ` in the last ${visible} ms` : ' on the CPU'}
    </text>
    <text class="heading" x="100%" y="218" text-anchor="end">Total share</text>
    <Gantt
      title="Time on the CPU in ms, and each task’s share"
      lanes={TASKS.map(toLane)}
      {scale}
      y={226}
      height={93}
    />
    <Axis scale={toPercentScale(scale)} y={320} {ticks} title="Clock time (ms)" format={String} />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'second' }, 'Skip to 1 second']]} />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Longest wait for the CPU"
      bars={TASKS.map((letter, task) => ({
        name: `Task ${letter}`,
        value: getLongestWait(cpu, task),
      }))}
      max={VISIBLE_MS}
      isCompact
      format={(time) => `${time} ms`}
    />
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['active', 'runs next']]}>
      {#if config.algorithm === 'eevdf'}
        <LegendItem meaning="eligible: up to the average vruntime" width={14}>
          <path d="M-7-7H5V7H-7z" fill="var(--accent)" fill-opacity="0.25" />
          <path d="M5-8V8" stroke="var(--accent)" stroke-width="3" />
        </LegendItem>
        <LegendItem meaning="virtual deadline: end of the next slice" width={12}>
          <path d="M0-7 6 0 0 7-6 0z" fill="var(--ink)" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>
