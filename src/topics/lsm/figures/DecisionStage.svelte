<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import { buildDecisionView } from './decision-view.ts';
import KeyMap from './KeyMap.svelte';
import { getSimExtent } from './sim-view.ts';

const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
const view = $derived(buildDecisionView(frame, frames));
const extent = $derived({
  ...getSimExtent(frames),
  hasMemoryLane: false,
  hasMergeLane: false,
  hasKeyLabel: false,
  maxLaneHeight: 58,
});

/** A level's bar is in the margin, below its name. The middle of the bar is a score of 1. */
const BAR = { x: -80, width: 68, height: 8 } as const;

describePicture(() => ({
  Scores: view.scores
    .slice(0, extent.levels)
    .map((score, level) => `L${level}: ${score.toFixed(2)}`),
}));
</script>

{#snippet panel()}
  <ol>
    {#each view.rules as { name, text } (name)}<li><strong>{name}.</strong> {text}</li>{/each}
  </ol>
{/snippet}

<KeyMap
  view={view.map}
  {extent}
  tones={['calm', 'active', 'fresh']}
  parts={{ panel, panelWidth: 340, panelHeight: { narrow: 214 } }}
>
  {#snippet levelMarks(level, { y })}
    {const score = $derived(view.scores[level] ?? 0)}
    <text class="score" x="-12" y={y + 44} text-anchor="end">score {score.toFixed(2)}</text>
    <rect class="well" {...BAR} y={y + 50} />
    <rect
      class={['bar', { due: level === view.level && score >= 1 }]}
      data-shared-id="score {level}"
      {...BAR}
      width={BAR.width * Math.min(1, score / 2)}
      y={y + 50}
    />
    <path class="threshold" d="M{BAR.x + BAR.width / 2} {y + 48}v12" />
    {#if level === view.level && level > 0 && view.pointer !== null}
      {const isOnRight = $derived(view.pointer > 0.5)}
      <SharedElement name="pointer" x={toPercent(view.pointer)} y={y - 1}>
        <path class="pointer" d="M-1 0h2v7h-2zM0 0l-6-9h12z" />
        <text
          class="small"
          x={isOnRight ? -10 : 10}
          y="-4"
          text-anchor={isOnRight ? 'end' : 'start'}
        >
          pointer
        </text>
      </SharedElement>
    {/if}
  {/snippet}
</KeyMap>

<style>
.score {
  font-size: 13px;
  font-weight: 700;
}
.bar {
  fill: var(--calm);
}
.due {
  fill: var(--active);
  stroke: var(--active-line);
}
.threshold {
  stroke: var(--ink);
}
.pointer {
  fill: var(--accent);
}
ol {
  display: grid;
  gap: 2px;
  margin: 0;
  padding-left: 1.2em;
}
li {
  margin: 0;
}
</style>
