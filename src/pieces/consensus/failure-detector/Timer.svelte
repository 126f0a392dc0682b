<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import { toPercent } from '#drawing/percent.ts';
import { createXScale } from '#drawing/scale.ts';
import { type DetectorState, getLastHeartbeat, PAUSE_S, type Silence } from './engine.ts';

/** Chart of the registry's timer, which each heartbeat resets, and of the timeout. */
interface Props {
  detector: DetectorState;
  /** Last state of the run, which determines the scales and the outlines of later gaps. */
  final: DetectorState;
}
const { detector, final }: Props = $props();
const { now, timeout, pausedAt, crashedAt } = $derived(detector);

const TOP = 102;
const HEIGHT = 136;
const BASE = TOP + HEIGHT;

const listTicks = (end: number, step: number): readonly number[] =>
  Array.from({ length: end / step + 1 }, (_, i) => i * step);

/** A multiple of 20 s, because a phone labels only every second tick. */
const duration = $derived(Math.max(60, 20 * Math.ceil(final.now / 20)));
const longest = $derived(
  Math.max(7, final.timeout, ...final.silences.map(({ start, end }) => end - start)),
);
const tickStep = $derived(longest < PAUSE_S ? 2 : 4);
const peak = $derived(tickStep * (Math.floor(longest / tickStep) + 1));
const x = $derived(createXScale(0, duration));
const getY = $derived(scaleLinear([0, peak], [BASE, BASE - HEIGHT]));

const silences: readonly Silence[] = $derived([
  ...detector.silences,
  { start: getLastHeartbeat(detector), end: now, timeout },
]);
</script>

<text class="small" y="90">Seconds since the last heartbeat (dashed: future)</text>
<svg x="7%" width="93%" overflow="visible">
  <rect class="well" y={TOP} width="100%" height={HEIGHT} />
  {#each listTicks(peak, tickStep) as seconds (seconds)}
    <line class="rule" x2="100%" y1={getY(seconds)} y2={getY(seconds)} />
    <text class="small" x="-7" y={getY(seconds) + 4} text-anchor="end">{seconds}</text>
  {/each}
  {#if pausedAt !== null}
    {const end = $derived(Math.min(pausedAt + PAUSE_S, crashedAt ?? Infinity))}
    <rect class="pause" x={x(pausedAt)} y={TOP} width={x(end - pausedAt)} height={HEIGHT} />
    <text class="small" x={x(pausedAt)} dx="4" y={TOP + 14}>pause</text>
  {/if}
  <!-- Polygons take no percentages, so they are drawn in seconds and stretched. -->
  <svg
    y={TOP}
    width="100%"
    height={HEIGHT}
    viewBox="0 {-peak} {duration} {peak}"
    preserveAspectRatio="none"
  >
    {#each final.silences.slice(detector.silences.length) as { start, end } (start)}
      <path class="later" d="M{start} 0L{end} {start - end}V0" />
    {/each}
    {#each silences as { start, end, timeout: limit } (start)}
      <path class="timer" d="M{start} 0L{end} {start - end}V0z" />
      {#if end - start > limit}
        <path class="removed" d="M{start + limit} 0V{-limit}L{end} {start - end}V0z" />
      {/if}
    {/each}
  </svg>
  {#each silences as { start, end, timeout: limit }, i (start)}
    {const until = $derived(i === silences.length - 1 ? '100%' : x(end))}
    <line class="timeout" x1={x(start)} x2={until} y1={getY(limit)} y2={getY(limit)} />
    <circle cx={x(start)} cy={BASE} r="2.5" />
  {/each}
  <text class="small limit" x="100%" dx="-4" y={getY(timeout) - 9} text-anchor="end">timeout</text>
  {#if crashedAt !== null}
    {const isLeft = $derived(crashedAt < 0.8 * duration)}
    {const isNearPause = $derived(pausedAt !== null && crashedAt - pausedAt < 2 * PAUSE_S)}
    <line class="crash" x1={x(crashedAt)} x2={x(crashedAt)} y1={TOP} y2={BASE} />
    <text
      class="small"
      x={toPercent(crashedAt / duration)}
      dx={isLeft ? 4 : -4}
      y={TOP + (isNearPause ? 30 : 14)}
      text-anchor={isLeft ? 'start' : 'end'}
    >
      crash
    </text>
  {/if}
  {#if detector.isRemoved}
    <circle
      class={['expiry', { wrong: crashedAt === null }]}
      cx={x(now)}
      cy={getY(timeout)}
      r="6"
    />
  {/if}
  <Axis scale={x} y={BASE} ticks={listTicks(duration, 10)} />
  <text class="small" x="50%" y={BASE + 38} text-anchor="middle">Time (s)</text>
</svg>

<style>
.pause {
  fill: var(--active-wash);
}
.timer {
  fill: var(--calm);
  stroke: var(--calm-line);
  vector-effect: non-scaling-stroke;
}
.later {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
  vector-effect: non-scaling-stroke;
}
.removed {
  fill: var(--danger);
}
.timeout {
  stroke: var(--accent);
  stroke-width: 2;
}
text.small.limit {
  fill: var(--accent);
  font-weight: 700;
}
.crash {
  stroke: var(--ink);
  stroke-dasharray: 4 3;
}
circle {
  fill: var(--ink);
}
.expiry {
  fill: var(--fresh);
  stroke: var(--ink);
}
.expiry.wrong {
  fill: var(--danger);
}
</style>
