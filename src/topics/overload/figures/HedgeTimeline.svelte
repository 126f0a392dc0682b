<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { LanesState } from '../engine/lanes.ts';
import { formatLatency, nameRequest } from '../engine/latency.ts';
import { getContents } from '../engine/measure.ts';
import type { Attempt } from '../engine/trace.ts';

/** Each request's wait above each server's work, on one time axis. */
interface Props extends StageParts {
  state: LanesState;
}
const { state, ...parts }: Props = $props();
const trace = $derived(state.traces[0]!);
const { servers = 1, until, hedge } = $derived(trace.settings);
const getTime = interpolate(() => state.now);
const now = $derived(getTime());
const scale = $derived(createXScale(0, until));
const getSpan = (from: number, to: number) => ({
  x: scale(from),
  width: scale(Math.max(0, Math.min(to, now) - from)),
});

const REQUESTS = { top: 20, pitch: 26, height: 21 };
const SERVERS = { pitch: 46, height: 26 };
const serversTop = $derived(REQUESTS.top + trace.requests.length * REQUESTS.pitch + 24);
const axisY = $derived(serversTop + servers * SERVERS.pitch);
/** Share of the axis that a bar needs for one letter, and for a word. */
const MIN_SHARE = { letter: 0.04, word: 0.3 };
const nameAttempt = ({ request, number }: Attempt): string =>
  nameRequest(request.index) + (number > 0 ? '′' : '');

describePicture(() => ({
  Requests: trace.requests.map(({ index, at, endedAt, attempts }) => {
    const status =
      at > now
        ? 'not sent yet'
        : endedAt <= now
          ? `response after ${formatLatency(endedAt - at)}`
          : 'waiting';
    return `request ${nameRequest(index)}: ${status}${attempts[1] && attempts[1].sentAt <= now ? ', hedged' : ''}`;
  }),
  Servers: [
    ['Server', 'Processes', 'Queue'],
    ...Array.from({ length: servers }, (_, server) => [
      server + 1,
      ...[
        trace.attempts.filter(
          (each) => each.server === server && each.startedAt <= now && now < each.leftAt,
        ),
        getContents(trace, now, server).queued,
      ].map((attempts) => attempts.map(nameAttempt).join(', ') || 'nothing'),
    ]),
  ],
}));
</script>

<Stage height={axisY + 26} hasLaneNames {...parts}>
  {#snippet picture()}
    <text class="small" y="13">Time that each client waits</text>
    {#each trace.requests as { index, at, endedAt, attempts } (index)}
      <g transform="translate(0 {REQUESTS.top + index * REQUESTS.pitch})">
        <text class="lane" x="-8" y="16" text-anchor="end">Request {nameRequest(index)}</text>
        <rect class="well" width="100%" height={REQUESTS.height} rx="3" />
        <rect class="wait" {...getSpan(at, endedAt)} height={REQUESTS.height} />
        {#if attempts[1] && attempts[1].sentAt <= now}
          {const x = $derived(scale(attempts[1].sentAt))}
          <line class="timer" x1={x} x2={x} y2={REQUESTS.height} />
        {/if}
        {#if endedAt <= now}
          {const isInside = $derived(endedAt - at > MIN_SHARE.word * until)}
          <text
            class="latency"
            x={scale(endedAt)}
            dx={isInside ? -5 : 5}
            y="15"
            text-anchor={isInside ? 'end' : 'start'}
          >
            {formatLatency(endedAt - at)}
          </text>
        {/if}
      </g>
    {/each}
    <text class="small" y={serversTop - 7}>What each server processes</text>
    {#each { length: servers }, server (server)}
      <g transform="translate(0 {serversTop + server * SERVERS.pitch})">
        <text class="lane" x="-8" y="18" text-anchor="end">Server {server + 1}</text>
        <rect class="well" width="100%" height={SERVERS.height} rx="3" />
        {#each trace.attempts.filter((each) => each.server === server && each.startedAt <= now) as attempt (attempt)}
          {const { startedAt, leftAt, abandonedAt } = $derived(attempt)}
          {const usefulUntil = $derived(Math.max(startedAt, Math.min(abandonedAt, leftAt)))}
          {const shownUntil = $derived(Math.min(leftAt, now))}
          <rect
            class={attempt.number > 0 ? 'hedged' : 'first'}
            {...getSpan(startedAt, usefulUntil)}
            height={SERVERS.height}
          />
          {#if shownUntil > usefulUntil}
            <rect class="waste" {...getSpan(usefulUntil, leftAt)} height={SERVERS.height} />
          {/if}
          {#if shownUntil - usefulUntil > MIN_SHARE.word * until}
            <text class="small" x={scale(usefulUntil)} dx="22" y="18">wasted</text>
          {/if}
          {#if shownUntil - startedAt > MIN_SHARE.letter * until}
            <text
              class={['latency', { inside: usefulUntil > startedAt }]}
              x={scale(startedAt)}
              dx="3"
              y="18"
            >
              {nameAttempt(attempt)}
            </text>
          {/if}
        {/each}
        <text class="small" y={SERVERS.height + 14}>
          queue: {getContents(trace, now, server).queued.map(nameAttempt).join(', ') || 'empty'}
        </text>
      </g>
    {/each}
    <Axis {scale} y={axisY} ticks={4} format={(ms) => (ms === 0 ? '0' : `${ms} ms`)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['accent', 'first attempt'],
        ['e', 'hedged request (′)'],
      ]}
    >
      <LegendItem meaning="wasted work">
        <rect class="waste" x="-7" y="-7" width="14" height="14" />
      </LegendItem>
      {#if hedge}
        <LegendItem meaning="hedge after {hedge.after} ms">
          <line class="timer" y1="-8" y2="8" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
.wait {
  fill: var(--calm);
}
.first {
  fill: var(--accent);
}
.hedged {
  fill: var(--e);
}
.waste {
  fill: var(--card);
  stroke: var(--danger);
  stroke-width: 1.5;
  stroke-dasharray: 4 3;
}
.timer {
  stroke: var(--e);
  stroke-width: 3;
}
.latency {
  font-size: 13px;
  font-weight: 700;
}
g text.inside {
  fill: var(--on-accent);
}
</style>
