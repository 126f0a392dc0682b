<script lang="ts">
import { toPercent } from '../../../drawing/percent.ts';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import {
  drawnSpans,
  duration,
  type WaitsState,
  waitIn,
  waitsByCause,
} from '../engine/waits/engine.ts';
import type { Span } from '../engine/waits/story.ts';
import { OPTIONS } from '../reading/advice.ts';

const { frame, scenario }: StageProps = $props();
const state = $derived(frame.state as WaitsState);
const { story } = $derived(state);
const wait = $derived(waitIn(state));
const causes = $derived(waitsByCause(story));

/** The whole LOG is above, and fills the picture until a wait is shown; below it are lanes. */
const ALL = { y: 22, height: 34, alone: 200 };
const LANES = { top: 104, step: 46, height: 26 };
/** Lanes are of the time around the wait, or of the whole LOG where no write waited. */
const hasLanes = $derived(wait !== undefined || story.waits.length === 0);
const height = $derived(hasLanes ? ALL.height : ALL.alone);
/** The moment below lasts so many times as long as the wait, and at least this share of the LOG. */
const AROUND = 14;
const LEAST = 0.012;

/** What is seen below, as microseconds. */
const near = $derived.by(() => {
  if (!wait) return { from: 0, to: Math.max(1, story.micros) };
  const { from, to } = wait;
  const length = Math.min(story.micros, Math.max((to - from) * AROUND, story.micros * LEAST));
  const start = Math.min(Math.max(0, (from + to - length) / 2), story.micros - length);
  return { from: start, to: start + length };
});
const lanes = $derived([
  { name: 'waits', tone: 'danger', spans: story.waits },
  { name: 'flushes', tone: 'fresh', spans: story.flushes },
  { name: 'merges', tone: 'calm', spans: story.merges },
]);
const all = $derived(drawnSpans(story.waits, { from: 0, to: story.micros }));
const whole = (at: number) => at / Math.max(1, story.micros);

/** What of a lane lies in the time below, as shares of it. */
function seen(spans: readonly Span[]) {
  const length = near.to - near.from;
  return drawnSpans(spans, near).map(({ i, from, to }) => ({
    i,
    from: (from - near.from) / length,
    width: Math.max(0.003, (to - from) / length),
  }));
}
</script>

<Stage label={scenario.engine.caption(state, frame.events)} height={LANES.top + lanes.length * LANES.step} hasLaneNames>
  {#snippet picture()}
    <text class="lane" x="-12" y={ALL.y + ALL.height / 2 + 5} text-anchor="end">all waits</text>
    <rect class="well" width="100%" y={ALL.y} {height} />
    {#each all as { i, from, to } (i)}
      <rect class="danger" x={toPercent(whole(from))} width={toPercent(Math.max(0.0015, whole(to - from)))} y={ALL.y} {height} />
    {/each}
    <text class="small" x="0" y="14">0</text>
    <text class="small" x="100%" y="14" text-anchor="end">{duration(story.micros)}</text>
    {#if wait}
      <rect class="lens" x={toPercent(whole(near.from))} width={toPercent(whole(near.to - near.from))} y={ALL.y - 4} height={ALL.height + 8} />
      <text class="small" x="0" y={LANES.top - 14}>{duration(near.to - near.from)} of it</text>
    {/if}
    {#if hasLanes}
      {#each lanes as { name, tone, spans }, lane (name)}
        {@const y = LANES.top + lane * LANES.step}
        <text class="lane" x="-12" y={y + 18} text-anchor="end">{name}</text>
        <rect class="well" width="100%" {y} height={LANES.height} />
        {#each seen(spans) as { i, from, width } (i)}
          <rect class={tone} data-shared-id="{name}-{i}" x={toPercent(from)} width={toPercent(width)} {y} height={LANES.height} rx="2" />
        {/each}
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    {#each causes as [cause, count] (cause)}
      <p><strong>{count} {count === 1 ? 'wait' : 'waits'} for {cause === 'memtable' ? 'a full memtable' : cause === 'level 0' ? 'level 0' : 'merges that are behind'}{scenario.hasCustomConfig ? '' : ' in this sample'}.</strong> {OPTIONS[story.maker][cause][0]}</p>
    {/each}
  {/snippet}
</Stage>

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
  p {
    margin: 0 0 8px;
  }
</style>
