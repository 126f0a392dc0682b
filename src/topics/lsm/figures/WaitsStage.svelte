<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  clipSpans,
  countStallsByCause,
  findCompactionDuring,
  formatDuration,
  getCurrentStall,
  type stallEngine,
} from '../engine/stalls/engine.ts';
import type { Span } from '../engine/stalls/timeline.ts';
import { STALL_ADVICE } from '../paste/advice.ts';

const stage = getStage<typeof stallEngine>();
const { frame, scenario } = $derived(stage);
const state = $derived(frame.state);
const { timeline } = $derived(state);
const stall = $derived(getCurrentStall(state));
const causes = $derived(countStallsByCause(timeline));

/** Geometry of the overview and of the lanes below it, in CSS pixels. */
const OVERVIEW = { y: 4, height: 30 };
const LANES = { top: 80, step: 38, height: 28 };
const AXIS_Y = LANES.top + 3 * LANES.step - 6;
const TICKS = [0, 0.25, 0.5, 0.75, 1];
const compaction = $derived(stall && findCompactionDuring(timeline, stall));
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
  { name: 'Stalls', tone: 'danger', spans: timeline.waits },
  { name: 'Flushes', tone: 'fresh', spans: timeline.flushes },
  { name: 'Compactions', tone: 'calm', spans: timeline.merges },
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

describePicture(() => ({
  'Whole LOG': `${formatDuration(timeline.micros)}, with ${lanes.map(({ name, spans }) => `${name.toLowerCase()}: ${spans.length}`).join(', ')}`,
  'This stall':
    stall &&
    `${formatDuration(stall.to - stall.from)}, starting after ${formatDuration(stall.from)}`,
}));
</script>

<Stage
  height={AXIS_Y + 40}
  hasLaneNames
  panelPlace="below"
  panel={causes.length > 0 ? advice : undefined}
>
  {#snippet picture()}
    <text class="lane name" x="-8" y={OVERVIEW.y + OVERVIEW.height / 2 + 5} text-anchor="end">
      Whole LOG
    </text>
    <rect class="well" width="100%" {...OVERVIEW} />
    {#each overviewSpans as { i, from, to } (i)}
      <rect
        class="danger"
        x={toPercent(toFraction(from))}
        width={toPercent(Math.max(0.0015, toFraction(to - from)))}
        {...OVERVIEW}
      />
    {/each}
    {@render axis(OVERVIEW.y + OVERVIEW.height, timeline.micros)}
    {#if stall}
      <rect
        class="lens"
        x={toPercent(toFraction(zoom.from))}
        width={toPercent(toFraction(zoom.to - zoom.from))}
        y={OVERVIEW.y - 4}
        height={OVERVIEW.height + 8}
      />
    {/if}
    {#each lanes as { name, tone, spans }, lane (name)}
      {const y = $derived(LANES.top + lane * LANES.step)}
      <text class="lane name" x="-8" y={y + 18} text-anchor="end">{name}</text>
      <rect class="well" width="100%" {y} height={LANES.height} />
      {#each layOutSpans(spans) as { i, from, width } (i)}
        <rect
          class={tone}
          data-shared-id={stall && `${name}-${i}`}
          x={toPercent(from)}
          width={toPercent(width)}
          {y}
          height={LANES.height}
          rx="2"
        />
      {/each}
    {/each}
    {#each stall ? layOutSpans([stall]) : [] as { from, width } (state.position)}
      {const isRight = $derived(from > 0.7)}
      <g data-shared-id="marker {state.position}">
        <line
          class="current"
          x1={toPercent(from + width / 2)}
          x2={toPercent(from + width / 2)}
          y1={LANES.top - 14}
          y2={AXIS_Y}
        />
        <text
          class="small"
          x={toPercent(from + width / 2)}
          dx={isRight ? -6 : 6}
          y={LANES.top - 6}
          text-anchor={isRight ? 'end' : 'start'}
        >
          this stall
        </text>
      </g>
    {/each}
    {@render axis(AXIS_Y, zoom.to - zoom.from)}
    <text class="small" x="50%" y={AXIS_Y + 36} text-anchor="middle">
      Time within the {stall ? 'outlined interval' : 'LOG'}
    </text>
  {/snippet}
</Stage>

{#snippet axis(y: number, micros: number)}
  {#each TICKS as at (at)}
    <line class="tick" x1={toPercent(at)} x2={toPercent(at)} y1={y} y2={y + 5} />
    <text
      class={['small', { minor: at === 0.25 || at === 0.75 }]}
      x={toPercent(at)}
      y={y + 18}
      text-anchor={at === 0 ? 'start' : at === 1 ? 'end' : 'middle'}
    >
      {at === 0 ? 0 : formatDuration(at * micros)}
    </text>
  {/each}
{/snippet}

{#snippet advice()}
  {#each causes as [cause, count] (cause)}
    <p>
      <strong>
        {count}
        {count === 1 ? 'stall' : 'stalls'} caused by {cause === 'memtable'
          ? 'a full memtable'
          : cause === 'level 0'
            ? 'too many SSTables in L0'
            : 'pending compaction bytes'}{scenario.hasCustomConfig ? '' : ' in this sample'}.
      </strong>
      {STALL_ADVICE[timeline.maker][cause][0]}
    </p>
  {/each}
  <p class="compaction">
    {#if compaction}Unfinished compaction: {compaction.words}.{/if}
  </p>
{/snippet}

<style>
.tick {
  stroke: var(--edge);
}
.compaction {
  min-height: 1lh;
}
@container (max-width: 559px) {
  .compaction {
    min-height: 2lh;
  }
  .minor {
    display: none;
  }
  text.lane.name.name {
    font-size: 13px;
    letter-spacing: -0.02em;
  }
}
.danger {
  fill: var(--danger);
}
.fresh {
  fill: var(--fresh);
}
.calm {
  fill: var(--calm);
}
.current {
  stroke: var(--ink);
  stroke-dasharray: 3 3;
}
.lens {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
