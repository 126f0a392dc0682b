<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Gantt from '#drawing/Gantt.svelte';
import { toPercent } from '#drawing/percent.ts';
import { toPercentScale } from '#drawing/scale.ts';
import {
  type Attempt,
  FAULT,
  getExpiry,
  getOverlap,
  type QueueConfig,
  type QueueRun,
} from './model.ts';
import Signals from './Signals.svelte';

/** The queue's lease over time, between the two workers whose heartbeats extend it. */
const { config, run, now }: { config: QueueConfig; run: QueueRun; now: number } = $props();
const { a, b } = $derived(run);

const LANE = 40;
const Y = { a: 22, lease: 108, b: 182, axis: 250 };
const TICK_INTERVAL = 20;
const FAULT_NAMES = {
  none: '',
  crash: '',
  blocked: 'too busy for heartbeats',
  partition: 'disconnected',
};
/** Lines of the note at the end of worker A's bar. */
const OUTCOMES = {
  completed: ['result', 'accepted'],
  rejected: ['result', 'rejected'],
  crashed: ['crashed'],
  exited: ['exited'],
};

const tickCount = $derived(Math.ceil(Math.max(100, run.times.at(-1)!) / TICK_INTERVAL));
const scale = $derived(scaleLinear([0, tickCount * TICK_INTERVAL], [0.2, 0.97]));
const [, axisEnd] = $derived(scale.domain() as [number, number]);
const [plotLeft] = $derived(scale.range() as [number, number]);
const getX = (time: number) => toPercent(scale(time));
const getWidth = (duration: number) => toPercent(scale(duration) - plotLeft);

const holder = $derived(b && now >= b.start ? b : a);
const expiry = $derived(getExpiry(holder, config.lease, now));
const overlap = $derived(getOverlap(run, now));

const isLeased = $derived(now < (b ?? a).end);
const faultEnd = $derived(FAULT_NAMES[config.fault] ? Math.min(FAULT.to, a.end, now) : 0);

const attempts = $derived(b && holder === b ? [a, b] : [a]);
const getTone = (attempt: Attempt) => (attempt === a ? 'a' : 'b');
const getWork = (attempt: Attempt) =>
  ({ from: attempt.start, to: Math.min(attempt.end, now), tone: getTone(attempt) }) as const;
/** A lease is drawn up to its expiry, which may be in the future. */
function getLease(attempt: Attempt) {
  const end = isLeased ? Math.min(expiry, axisEnd) : holder.end;
  return {
    from: attempt.start,
    to: attempt === holder ? end : holder.start,
    tone: getTone(attempt),
  } as const;
}
const lanes = $derived([
  {
    name: 'Worker A',
    y: Y.a,
    bars: [
      getWork(a),
      ...(faultEnd > FAULT.from
        ? [{ from: FAULT.from, to: faultEnd, tone: 'active' } as const]
        : []),
    ],
  },
  { name: 'Queue', y: Y.lease, bars: attempts.map(getLease) },
  { name: 'Worker B', y: Y.b, bars: attempts.slice(1).map(getWork) },
]);

describePicture(() => ({
  Time: `${Math.round(now)} s`,
  Lease: isLeased ? `held by worker ${holder === a ? 'A' : 'B'} until ${expiry} s` : 'none',
  'Worker A':
    now >= a.end
      ? OUTCOMES[a.outcome].join(' ')
      : `runs the job${faultEnd > FAULT.from && now < FAULT.to ? `, ${FAULT_NAMES[config.fault]}` : ''}`,
  'Worker B': holder === a ? 'idle' : isLeased ? 'runs the job' : 'completed',
  'Both have run at once for': overlap > 0 && `${Math.round(overlap)} s`,
}));
</script>

{#each lanes as { name, y, bars } (name)}
  <Gantt title={null} lanes={[{ name, bars }]} {scale} {y} height={LANE} />
  <text class="small" y={y + 38}>{y === Y.lease ? 'lease' : 'runs job'}</text>
{/each}
<Signals
  attempt={a}
  {now}
  {getX}
  from={Y.a + LANE - 3}
  to={Y.lease}
  isLost={(at) => config.fault === 'partition' && at < FAULT.to}
/>
{#if faultEnd > FAULT.from}
  <text class="status" x={getX(FAULT.from)} y={Y.a - 7}>{FAULT_NAMES[config.fault]}</text>
{/if}
{#if now >= a.end}
  {#each OUTCOMES[a.outcome] as line, i (line)}
    <text
      class={['status', { wrong: a.outcome !== 'completed' }]}
      x={getX(a.end)}
      dx="9"
      y={Y.a + LANE + 15 + 15 * i}
    >
      {line}
    </text>
  {/each}
{/if}
{#each attempts as attempt, i (i)}
  <text class="status owner" x={getX(attempt.start)} dx="4" y={Y.lease + 23}>
    {attempt === a ? 'A' : 'B'}<tspan class="is-wide-only">’s lease</tspan>
  </text>
{/each}
{#if b && holder === b}
  <Signals attempt={b} {now} {getX} from={Y.b} to={Y.lease + LANE - 3} />
  {#if !isLeased}
    <text class="status" x={getX(b.end)} y={Y.b + LANE + 14} text-anchor="end">completed</text>
  {/if}
{/if}
{#if b || isLeased}
  {const at = $derived(getExpiry(a, config.lease, now))}
  <text
    class="small"
    x={getX(Math.min(at, axisEnd))}
    dx="-2"
    y={Y.lease + LANE + 12}
    text-anchor="end"
  >
    {holder === a ? 'expires' : 'expired'} at {at} s
  </text>
{/if}
{#if b && overlap > 0}
  {#each [Y.a, Y.b] as y (y)}
    <rect class="overlap" x={getX(b.start)} y={y - 2} width={getWidth(overlap)} height={LANE + 1} />
  {/each}
  <text class="status wrong centred" x={getX((b.start + a.end) / 2)} y={Y.b + LANE + 14}>
    both running
  </text>
{/if}
<Axis
  scale={toPercentScale(scale)}
  y={Y.axis}
  ticks={Array.from({ length: tickCount + 1 }, (_, i) => i * TICK_INTERVAL)}
  title="time in seconds"
  format={String}
/>

<style>
.status {
  font-size: var(--stage-small);
  font-weight: 700;
}
.owner {
  fill: var(--on-value);
}
.centred {
  text-anchor: middle;
}
.overlap {
  fill: none;
  stroke: var(--danger-ink);
  stroke-width: 3;
}
</style>
