<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Gantt from '#drawing/Gantt.svelte';
import type { Tone } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import { toPercentScale } from '#drawing/scale.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import Signals from '../Signals.svelte';
import { createTimeScale, getBackoffNote, getRowTop, LANE, ROW, STATES_END, Y } from './layout.ts';
import { type BackoffRun, getDeadline, getPeriod, JOB_STATES, type JobState } from './model.ts';

/** The job's state over time, with one row for each state, between the two workers. */
const { run, now, layout }: { run: BackoffRun; now: number; layout: Layout } = $props();

const TONES: Readonly<Record<JobState, Tone>> = {
  enqueued: 'data',
  claimed: 'data',
  processing: 'data',
  'retriable failure': 'lost',
  success: 'done',
};
const WORKERS = [
  { worker: 'A', tone: 'a', y: Y.a, noteY: Y.a - 5, from: Y.a + LANE - 3, to: Y.states },
  { worker: 'B', tone: 'b', y: Y.b, noteY: Y.b + LANE + 11, from: Y.b, to: STATES_END },
] as const;
const OUTCOMES = { completed: 'succeeded', failed: 'failed', crashed: 'crashed' };
const TICK_INTERVAL = 20;
const MIDDLE = (ROW - 3) / 2;

const scale = $derived(createTimeScale(run, layout));
const [, axisEnd] = $derived(scale.domain() as [number, number]);
const getX = (time: number) => toPercent(scale(Math.min(time, axisEnd)));
const periods = $derived(run.periods.filter(({ from }) => from <= now));
const attempts = $derived(run.attempts.filter(({ start }) => start <= now));
const current = $derived(getPeriod(run, now));
const deadline = $derived(getDeadline(run, now));
const backoffNote = $derived(getBackoffNote(run, now));
const ticks = $derived.by(() => {
  const interval = axisEnd > 130 ? 2 * TICK_INTERVAL : TICK_INTERVAL;
  return Array.from({ length: Math.floor(axisEnd / interval) + 1 }, (_, i) => i * interval);
});

describePicture(() => ({
  Time: `${Math.round(now)} s`,
  Deadline: deadline === null ? 'none' : `${deadline} s`,
  'States of the job': periods.map(({ state, from }) => `${state} at ${from} s`),
  Attempts: attempts
    .map(({ worker, end, outcome }) => `${worker} ${end <= now ? OUTCOMES[outcome] : 'is running'}`)
    .join(', '),
}));
</script>

{#each WORKERS as { worker, tone, y, noteY, from, to } (worker)}
  {const own = $derived(attempts.filter((attempt) => attempt.worker === worker))}
  {const bars = $derived(
    own.map(({ start, end }) => ({ from: start, to: Math.min(end, now), tone })),
  )}
  <Gantt title={null} lanes={[{ name: `Worker ${worker}`, bars }]} {scale} {y} height={LANE} />
  {#each own as attempt (attempt.start)}
    <Signals {attempt} {now} {getX} {from} {to} />
    {#if attempt.end <= now}
      <text
        class={['note', { wrong: attempt.outcome !== 'completed' }]}
        x={getX(attempt.end)}
        y={noteY}
        text-anchor={attempt.outcome === 'crashed' ? 'start' : 'end'}
      >
        {OUTCOMES[attempt.outcome]}
      </text>
    {/if}
  {/each}
{/each}
<text class="note" y={Y.states - 5}>Job state</text>
<text class="note wrong" x={getX(run.periods[0]!.to)} dx="3" y={Y.states - 5} text-anchor="end">
  {layout === 'wide' ? 'message lost' : 'lost'}
</text>
<Gantt
  title={null}
  lanes={JOB_STATES.map((name) => ({
    name,
    bars: periods
      .filter(({ state }) => state === name)
      .map(({ from, to }) => ({ from, to: Math.min(to, now), tone: TONES[name] })),
  }))}
  {scale}
  y={Y.states}
  height={JOB_STATES.length * ROW}
/>
{#if deadline !== null}
  <rect
    class="deadline"
    x={getX(now)}
    y={getRowTop(current.state)}
    width={toPercent(scale(Math.min(deadline, axisEnd)) - scale(now))}
    height={ROW - 3}
    rx="2"
  />
{/if}
{#each periods as { state, from }, i (i)}
  {const y = $derived(getRowTop(state) + MIDDLE)}
  {#if i > 0}
    <line x1={getX(from)} x2={getX(from)} y1={getRowTop(periods[i - 1]!.state) + MIDDLE} y2={y} />
  {/if}
{/each}
{#each periods as { state, from }, i (i)}
  {const isSuccess = $derived(state === 'success')}
  <circle
    class={{ success: isSuccess }}
    cx={getX(from)}
    cy={getRowTop(state) + MIDDLE}
    r={isSuccess ? 7 : 3}
  />
{/each}
{#if backoffNote}
  <text class="note" x={getX(backoffNote.at)} dx="5" y={getRowTop('retriable failure') + 14}>
    {backoffNote.text}
  </text>
{/if}
<Axis scale={toPercentScale(scale)} y={Y.axis} {ticks} title="time in seconds" format={String} />

<style>
.note {
  font-size: var(--stage-small);
  font-weight: 700;
}
line,
.deadline {
  fill: none;
  stroke: var(--ink);
}
.deadline {
  stroke-dasharray: 3 3;
}
circle {
  fill: var(--ink);
}
.success {
  fill: var(--fresh);
}
</style>
