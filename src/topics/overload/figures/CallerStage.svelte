<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { type callerEngine, FOLLOWED } from '../scenarios/stop.ts';
import AttemptLegend from './AttemptLegend.svelte';
import AttemptTile from './AttemptTile.svelte';
import ServerLane from './ServerLane.svelte';

/** The queue of a slow server, above a timeline of one request's attempts. */
const stage = getStage<typeof callerEngine>();
const { frame } = $derived(stage);
const { traces, now } = $derived(frame.state);
const trace = $derived(traces[0]!);
const getTime = interpolate(() => now);
const request = $derived(trace.requests[FOLLOWED]!);

const ROWS = { top: 102, pitch: 50, height: 24 };
const AXIS_Y = ROWS.top + ROWS.pitch + ROWS.height + 4;
const lengthMs = $derived(trace.settings.until - request.at);
const toFraction = (time: number): number => (Math.min(time, getTime()) - request.at) / lengthMs;
const getSpan = (from: number, to: number) => ({
  x: toPercent(toFraction(from)),
  width: toPercent(Math.max(0, toFraction(to) - toFraction(from))),
  height: ROWS.height,
});
/** Shortest bar that has room for its label on a phone. */
const MIN_LABELLED_MS = 3300;

describePicture(() => ({
  'Your attempts': request.attempts
    .filter(({ sentAt }) => sentAt <= now)
    .map(({ number, startedAt, leftAt, abandonedAt }) => {
      const place =
        leftAt <= now ? 'left the server' : startedAt <= now ? 'being processed' : 'queued';
      return `${number > 0 ? 'retry' : 'first attempt'}: ${place}${abandonedAt <= now ? ', timed out' : ''}`;
    }),
}));
</script>

<Stage height={AXIS_Y + 42}>
  {#snippet picture()}
    <ServerLane {trace} {now} title="Server: 1 s per request" followed={FOLLOWED} />
    {#each ['Your first attempt', 'Your retry'] as name, number (number)}
      {const attempt = $derived(request.attempts[number])}
      <g transform="translate(0 {ROWS.top + number * ROWS.pitch})">
        <text class="name" y="-6">{name}</text>
        <rect class="well" width="100%" height={ROWS.height} rx="3" />
        {#if attempt && attempt.sentAt <= now}
          {const { sentAt, abandonedAt, startedAt, leftAt } = $derived(attempt)}
          {const waitEnd = $derived(Math.min(abandonedAt, leftAt))}
          <rect class={['waiting', { retry: number > 0 }]} {...getSpan(sentAt, waitEnd)} />
          {#if Math.min(waitEnd, getTime()) - sentAt > MIN_LABELLED_MS}
            <text class="inside" x={toPercent(toFraction(sentAt))} dx="6" y="17">you wait</text>
          {/if}
          {#if abandonedAt <= now}
            <rect class="abandoned" {...getSpan(abandonedAt, leftAt)} />
            <text class="small wide" x={toPercent(toFraction(abandonedAt))} dx="5" y="17">
              timed out
            </text>
          {/if}
          {#if startedAt <= now}<rect class="work" {...getSpan(startedAt, leftAt)} />{/if}
          {#if leftAt <= now && attempt.isCompleted && !attempt.isResponded}
            <text class="wasted" x={toPercent(toFraction(leftAt))} y="-6" text-anchor="end">
              wasted work
            </text>
          {/if}
        {/if}
      </g>
    {/each}
    <Axis
      scale={createXScale(0, lengthMs / 1000)}
      y={AXIS_Y}
      ticks={[2, 4, 6, 8, 10]}
      format={(seconds) => `${seconds} s`}
    />
    <text class="small" x="50%" y={AXIS_Y + 38} text-anchor="middle">
      time since your first attempt
    </text>
  {/snippet}
  {#snippet legend()}
    <AttemptLegend>
      <LegendItem meaning="yours"><AttemptTile size={9} isRetry={false} isFollowed /></LegendItem>
      <LegendItem meaning="being processed">
        <rect class="work" x="-7" y="-7" width="14" height="14" />
      </LegendItem>
    </AttemptLegend>
  {/snippet}
</Stage>

<style>
.name {
  font-size: 14px;
  font-weight: 700;
}
.waiting {
  fill: var(--accent);
}
.retry {
  fill: var(--e);
}
g text.inside {
  fill: var(--on-accent);
  font-size: 13px;
}
g text.wasted {
  fill: var(--danger-ink);
  font-size: 13px;
  font-weight: 700;
}
.abandoned {
  fill: var(--card);
  stroke: var(--edge);
}
.work {
  fill: var(--tile);
}
@container (width < 600px) {
  .wide {
    display: none;
  }
}
</style>
