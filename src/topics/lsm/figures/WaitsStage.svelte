<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import {
  clipSpans,
  countStallsByCause,
  formatDuration,
  getCurrentStall,
  type stallEngine,
} from '../engine/stalls/engine.ts';
import type { Span } from '../engine/stalls/timeline.ts';
import { STALL_ADVICE } from '../paste/advice.ts';

const { frame, scenario }: StageProps<typeof stallEngine> = $props();
const state = $derived(frame.state);
const { timeline } = $derived(state);
const stall = $derived(getCurrentStall(state));
const causes = $derived(countStallsByCause(timeline));

/** Overview of the whole LOG, in pixels. It fills the figure until lanes appear below it. */
const OVERVIEW = { y: 22, height: 34, fullHeight: 196 };
const LANES = { top: 104, step: 46, height: 26 };
/** Lanes are of the time around the wait, or of the whole LOG where no write waited. */
const hasLanes = $derived(stall !== undefined || timeline.waits.length === 0);
const height = $derived(hasLanes ? OVERVIEW.height : OVERVIEW.fullHeight);
/**
 * Length of the zoomed interval as a multiple of the stall's, and its minimum fraction of the LOG.
 */
const ZOOM_STALL_LENGTHS = 14;
const MIN_ZOOM_FRACTION = 0.012;

/** Interval that the lanes show, in microseconds. */
const zoom = $derived.by(() => {
  if (!stall) return { from: 0, to: Math.max(1, timeline.micros) };
  const { from, to } = stall;
  const length = Math.min(
    timeline.micros,
    Math.max((to - from) * ZOOM_STALL_LENGTHS, timeline.micros * MIN_ZOOM_FRACTION),
  );
  const start = Math.min(Math.max(0, (from + to - length) / 2), timeline.micros - length);
  return { from: start, to: start + length };
});
const lanes = $derived([
  { name: 'waits', tone: 'danger', spans: timeline.waits },
  { name: 'flushes', tone: 'fresh', spans: timeline.flushes },
  { name: 'merges', tone: 'calm', spans: timeline.merges },
]);
const overviewSpans = $derived(clipSpans(timeline.waits, { from: 0, to: timeline.micros }));
const toFraction = (at: number) => at / Math.max(1, timeline.micros);

/** Clips spans to the zoomed interval, as fractions of it. */
function layOutSpans(spans: readonly Span[]) {
  const length = zoom.to - zoom.from;
  return clipSpans(spans, zoom).map(({ i, from, to }) => ({
    i,
    from: (from - zoom.from) / length,
    width: Math.max(0.003, (to - from) / length),
  }));
}
</script>

<Stage
  height={LANES.top + lanes.length * LANES.step - 16}
  hasLaneNames
  panelPlace="below"
  panel={causes.length > 0 ? advice : undefined}
>
  {#snippet picture()}
    <text class="lane" x="-12" y={OVERVIEW.y + OVERVIEW.height / 2 + 5} text-anchor="end">
      all waits
    </text>
    <rect class="well" width="100%" y={OVERVIEW.y} {height} />
    {#each overviewSpans as { i, from, to } (i)}
      <rect
        class="danger"
        x={toPercent(toFraction(from))}
        width={toPercent(Math.max(0.0015, toFraction(to - from)))}
        y={OVERVIEW.y}
        {height}
      />
    {/each}
    <text class="small" x="0" y="14">0</text>
    <text class="small" x="100%" y="14" text-anchor="end">{formatDuration(timeline.micros)}</text>
    {#if stall}
      <rect
        class="lens"
        x={toPercent(toFraction(zoom.from))}
        width={toPercent(toFraction(zoom.to - zoom.from))}
        y={OVERVIEW.y - 4}
        height={OVERVIEW.height + 8}
      />
      <text class="small" x="0" y={LANES.top - 14}>
        {formatDuration(zoom.to - zoom.from)} of it
      </text>
    {/if}
    {#if hasLanes}
      {#each lanes as { name, tone, spans }, lane (name)}
        {@const y = LANES.top + lane * LANES.step}
        <text class="lane" x="-12" y={y + 18} text-anchor="end">{name}</text>
        <rect class="well" width="100%" {y} height={LANES.height} />
        {#each layOutSpans(spans) as { i, from, width } (i)}
          <rect
            class={tone}
            data-shared-id="{name}-{i}"
            x={toPercent(from)}
            width={toPercent(width)}
            {y}
            height={LANES.height}
            rx="2"
          />
        {/each}
      {/each}
    {/if}
  {/snippet}
</Stage>

{#snippet advice()}
  {#each causes as [cause, count] (cause)}
    <p>
      <strong>
        {count}
        {count === 1 ? 'wait' : 'waits'} for {cause === 'memtable'
          ? 'a full memtable'
          : cause === 'level 0'
            ? 'level 0'
            : 'merges that are behind'}{scenario.hasCustomConfig ? '' : ' in this sample'}.
      </strong>
      {STALL_ADVICE[timeline.maker][cause][0]}
    </p>
  {/each}
{/snippet}

<style>
.danger {
  fill: var(--danger);
}
.fresh {
  fill: var(--fresh);
}
.calm {
  fill: var(--calm);
}
.lens {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
