<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import { describeStatus } from './engine.ts';
import {
  type Cpu,
  getAverage,
  getDeadline,
  getTurn,
  getWeight,
  isEligible,
  listNormalTasks,
  SECOND,
  TASKS,
} from './model.ts';

/** Position of each task on the axis of vruntime, with its virtual deadline and the average. */
const { cpu }: { cpu: Cpu } = $props();
const { config, vruntimes } = $derived(cpu);

/** Range of the axis for each nice value, wide enough for two slices of task B. */
const RANGES = { 0: 20, 5: 30, 10: 70 };
const isEevdf = $derived(config.algorithm === 'eevdf');
const normal = $derived(listNormalTasks(config));
/** The run ends after one second, so no task is next. */
const next = $derived(cpu.history.length < SECOND ? getTurn(cpu).task : null);
const scale = $derived.by(() => {
  const range = RANGES[config.nice];
  const fits = normal.every((task) => getDeadline(cpu, task) <= range);
  const min = fits ? 0 : 5 * Math.floor(Math.min(...normal.map((task) => vruntimes[task]!)) / 5);
  return scaleLinear([min, min + range], [0.04, 0.96]);
});
const [axisStart] = $derived(scale.domain() as [number, number]);
const ticks = $derived(
  Array.from({ length: RANGES[config.nice] / 10 + 1 }, (_, i) => axisStart + 10 * i),
);

describePicture(() => ({
  'Runs next': next !== null && `task ${TASKS[next]}`,
  'Virtual runtimes': normal.map((task) => {
    const deadline = isEevdf
      ? `, deadline ${getDeadline(cpu, task).toFixed(1)}, ${isEligible(cpu, task) ? '' : 'not '}eligible`
      : '';
    return `task ${TASKS[task]}: weight ${getWeight(config, task)}, vruntime ${vruntimes[task]!.toFixed(1)}${deadline}`;
  }),
}));
</script>

{#each TASKS as letter, task (letter)}
  {const top = $derived(19 + 52 * task)}
  {const isNormal = $derived(normal.includes(task))}
  <text class="heading" y={top - 6}>
    Task {letter},
    {#if isNormal}
      nice {task === 1 ? config.nice : 0}, weight {getWeight(config, task)}
    {:else}
      SCHED_{config.policy.toUpperCase()}
    {/if}
  </text>
  <rect class="well" y={top} width="100%" height="28" rx="3" />
  {#if isNormal}
    {const left = $derived(scale(vruntimes[task]!))}
    {const deadline = $derived(getDeadline(cpu, task))}
    {const tone = $derived(task === next ? 'active' : 'plain')}
    <text class="small is-wide-only" x="50%" y={top - 6} text-anchor="middle">
      vruntime {vruntimes[task]!.toFixed(1)}
    </text>
    {#if next !== null}
      <text
        data-shared-id="status {letter}"
        class={task === next ? 'heading' : 'small'}
        x="100%"
        y={top - 6}
        text-anchor="end"
      >
        {describeStatus(cpu, task)}
      </text>
    {/if}
    {#if isEevdf}
      <rect
        data-shared-id="eligible {letter}"
        y={top}
        width={toPercent(scale(getAverage(cpu)))}
        height="28"
        fill="var(--accent)"
        fill-opacity="0.25"
      />
      <rect
        data-shared-id="slice {letter}"
        x={toPercent(left)}
        y={top + 13}
        width={toPercent(scale(deadline) - left)}
        height="2"
        fill="var(--ink)"
      />
      <SharedElement name="deadline {letter}" x={toPercent(scale(deadline))} y={top + 14}>
        <path d="M0-7 6 0 0 7-6 0z" fill="var(--ink)" />
      </SharedElement>
      <rect
        data-shared-id="average {letter}"
        x={toPercent(scale(getAverage(cpu)))}
        y={top - 2}
        width="3"
        height="32"
        fill="var(--accent)"
      />
    {/if}
    <SharedElement name="task {letter}" x={toPercent(left)} y={top + 14}>
      <circle r="10" fill={TONES[tone].fill} stroke="var(--edge)" />
      <text class="heading" y="4.5" text-anchor="middle" style:fill={TONES[tone].ink}>
        {letter}
      </text>
    </SharedElement>
  {:else}
    <text class="small" x="50%" y={top + 19} text-anchor="middle">
      {config.policy === 'fifo'
        ? 'real-time: goes first, 950 ms of each second'
        : 'real-time: goes first, 2 ms of every 10 ms'}
    </text>
  {/if}
{/each}
<Axis
  scale={toPercentScale(scale)}
  y={156}
  {ticks}
  title="Virtual runtime, or vruntime (ms)"
  format={String}
/>
