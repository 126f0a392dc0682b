<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from '#drawing/description.svelte.ts';
import Gantt from '#drawing/Gantt.svelte';
import { measureShare } from '#drawing/label-share.ts';
import Machine from '#drawing/Machine.svelte';
import { TONES, type Tone } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import { isMap, nameTask, WORKERS } from './job.ts';
import { type Attempt, hasCrashed, isStraggler, type Job } from './model.ts';

/** The attempts of each worker over time, above a time axis. */
const { job, seconds }: { job: Job; seconds: number } = $props();

const PITCH = 35;
const AXIS_Y = PITCH * WORKERS.length + 2;
const scale = $derived(scaleLinear([0, seconds], [0.15, 0.985]));
const ticks = $derived.by(() => {
  const step = seconds > 20 ? 8 : seconds > 12 ? 4 : 2;
  return Array.from({ length: Math.floor(seconds / step) + 1 }, (_, i) => i * step);
});

function getTone({ status, task }: Attempt): Tone {
  if (status === 'running') return 'active';
  if (status === 'done') return isMap(task) ? 'data' : 'done';
  return status === 'cancelled' ? 'plain' : 'lost';
}

function getNote({ status, kind, task, worker }: Attempt): string {
  if (status === 'aborted') return 'failed';
  if (status !== 'running' && status !== 'done') return status;
  if (hasCrashed(job, worker)) return 'kept';
  if (kind !== 'first') return kind;
  if (isStraggler(job, worker)) return 'slow';
  return isMap(task) ? 'map' : 'reduce';
}

const bars = $derived(job.attempts.map((attempt) => ({ ...attempt, tone: getTone(attempt) })));
const lanes = $derived(
  WORKERS.map((_, worker) => ({ name: '', bars: bars.filter((bar) => bar.worker === worker) })),
);

describePicture(() => ({
  Workers: WORKERS.map((name, worker) => {
    const tasks = lanes[worker]!.bars.map((bar) => `${nameTask(bar.task)} (${getNote(bar)})`);
    return `${name}${hasCrashed(job, worker) ? ', crashed' : ''}: ${tasks.join(', ') || 'no task yet'}`;
  }),
}));
</script>

<Gantt title={null} {lanes} {scale} y={2} height={PITCH * WORKERS.length} now={job.now} />
{#each WORKERS as name, worker (name)}
  <svg x="13.5%" y={18 + PITCH * worker} overflow="visible">
    <g transform="translate(-6 0)">
      <Machine width={18} isHeadOnly isSilent={hasCrashed(job, worker)} />
    </g>
    <text class="worker" x="-19" y="5" text-anchor="end">
      <tspan class="is-wide-only">{'Worker '}</tspan>{name}
    </text>
  </svg>
{/each}
{#each bars as bar, i (i)}
  {const left = $derived(scale(bar.from))}
  {const width = $derived(scale(Math.min(bar.to, job.now)) - left)}
  {const note = $derived(getNote(bar))}
  {const x = $derived(toPercent(left + width / 2))}
  <g data-shared-id="attempt {i}" style:--bar-ink={TONES[bar.tone].ink}>
    {#if bar.kind === 'again'}
      <rect
        class="again"
        x={toPercent(left)}
        y={4 + PITCH * bar.worker}
        width={toPercent(width)}
        height={PITCH - 4}
        rx="3"
      />
    {/if}
    <text
      class={['bar task', { 'is-wide-only': width < measureShare('R1', 'narrow') }]}
      {x}
      y={17 + PITCH * bar.worker}
    >
      {nameTask(bar.task)}
    </text>
    {#if width > measureShare(note, 'wide')}
      <text
        class={['bar', { 'is-wide-only': width < measureShare(note, 'narrow') }]}
        {x}
        y={30 + PITCH * bar.worker}
      >
        {#if ['lost', 'kept'].includes(note) && width > measureShare(`output ${note}`, 'wide')}<tspan
            class="is-wide-only"
          >
            {'output '}
          </tspan>{/if}{note}
      </text>
    {/if}
  </g>
{/each}
{#each job.crashes as { worker, at } (worker)}
  {const x = $derived(toPercent(scale(at)))}
  <!-- The label's background hides the line of the current time. -->
  {#if scale(at) < 0.8}
    <rect class="well" {x} y={8 + PITCH * worker} width="74" height="20" />
  {/if}
  <line class="crash" x1={x} x2={x} y1={PITCH * worker} y2={PITCH * (worker + 1)} />
  <text class="crashed" data-shared-id="crash {worker}" {x} dx="6" y={23 + PITCH * worker}>
    ✕{#if scale(at) < 0.8}{' '}crashed{/if}
  </text>
{/each}
<text class="small is-wide-only" y={AXIS_Y + 14}>Time</text>
{#each ticks as tick (tick)}
  {const x = $derived(toPercent(scale(tick)))}
  <line x1={x} x2={x} y1={AXIS_Y - 3} y2={AXIS_Y + 2} stroke="var(--edge)" />
  <text class="small" {x} y={AXIS_Y + 14} text-anchor={tick === seconds ? 'end' : 'middle'}>
    {tick} s
  </text>
{/each}

<style>
text.bar {
  fill: var(--bar-ink);
  font-size: 12px;
  text-anchor: middle;
}
text.task {
  font-size: var(--stage-small);
  font-weight: 700;
}
.again {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.5;
}
.worker {
  font-size: 12px;
  font-weight: 700;
}
.crash {
  stroke: var(--danger);
  stroke-width: 4;
}
text.crashed {
  fill: var(--danger-ink);
  font-size: var(--stage-small);
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--well);
  stroke-width: 4;
}
</style>
