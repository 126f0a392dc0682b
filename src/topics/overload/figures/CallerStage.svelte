<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import { formatSeconds } from '../engine/presets.ts';
import { type callerEngine, FOLLOWED } from '../scenarios/stop.ts';
import ServerLane from './ServerLane.svelte';
import TryLegend from './TryLegend.svelte';

const { frame }: StageProps<typeof callerEngine> = $props();
const { traces, now } = $derived(frame.state);
const trace = $derived(traces[0]!);
const getTime = interpolate(() => now);
const request = $derived(trace.requests[FOLLOWED]!);

/** Timeline of the followed tries: top of the first row, and distance between rows. */
const ROWS = { top: 164, step: 52 };
const toFraction = (time: number): number =>
  (Math.min(time, getTime()) - request.at) / (trace.settings.until - request.at);
const getSpan = (from: number, to: number) => ({
  x: toPercent(toFraction(from)),
  width: toPercent(Math.max(0, toFraction(to) - toFraction(from))),
});
</script>

<Stage height={ROWS.top + 2 * ROWS.step} hasLaneNames>
  {#snippet picture()}
    <text class="you" y="17">The blue tries are yours</text>
    <text class="small mono" x="100%" y="90" text-anchor="end">{formatSeconds(getTime())}</text>
    <ServerLane {trace} {now} name="try" y={0} followed={FOLLOWED} />
    {#each ['first try', 'second try'] as name, number (number)}
      {@const attempt = request.attempts[number]}
      {@const y = ROWS.top + number * ROWS.step}
      <text class="lane" x="-12" y={y + 17} text-anchor="end">{name}</text>
      <rect class="well" {y} width="100%" height="24" rx="4" />
      {#if attempt && attempt.sentAt <= now}
        {@const { sentAt, abandonedAt, startedAt, leftAt } = attempt}
        <rect
          class="waiting"
          {...getSpan(sentAt, Math.min(abandonedAt, leftAt))}
          {y}
          height="24"
          rx="4"
        />
        {#if abandonedAt <= now}<rect
            class="abandoned"
            {...getSpan(abandonedAt, leftAt)}
            {y}
            height="24"
            rx="4"
          />{/if}
        <text class="small" x={toPercent(toFraction(sentAt))} y={y + 41}>you wait</text>
        {#if startedAt <= now}
          <rect class="work" {...getSpan(startedAt, leftAt)} y={y + 6} height="12" rx="2" />
          <text class="small" x={toPercent(toFraction(leftAt))} y={y - 5} text-anchor="end">
            work
          </text>
        {/if}
      {/if}
    {/each}
  {/snippet}
  {#snippet legend()}<TryLegend />{/snippet}
</Stage>

<style>
.you {
  font-weight: 700;
}
.waiting {
  fill: var(--accent);
}
.abandoned {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 4 3;
}
.work {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
