<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import { buildDecisionView } from './decision-view.ts';

const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
const view = $derived(buildDecisionView(frame, frames));

const BAR_STEP_PX = 25;
/** Longer bars are clipped; their label has the exact score. */
const MAX_DRAWN_SCORE = 1.6;
/** The rest of the width holds the score and the level's size. */
const BAR_WIDTH_FRACTION = 0.66;
const LANE_HEIGHT_PX = 26;
const ROW_HEIGHT_PX = 14;
const lanesTop = $derived(38 + view.scores.length * BAR_STEP_PX);
/** Room for a level 0 with four files, and two levels under it. */
const LANES_HEIGHT_PX = 4 * ROW_HEIGHT_PX + 2 * (LANE_HEIGHT_PX + 20) + 26;
const heights = $derived(
  view.lanes.map(({ level, files }) =>
    level === 0 ? Math.max(LANE_HEIGHT_PX, files.length * ROW_HEIGHT_PX) : LANE_HEIGHT_PX,
  ),
);
const laneY = (i: number) =>
  lanesTop + heights.slice(0, i).reduce((sum, high) => sum + high + 18, 0);
/** Fraction of the width that a file needs to show its number. */
const MIN_LABELLED_WIDTH = 0.105;

describePicture(() => ({
  Scores: view.scores.map(
    ({ level, score, note, isPicked }) =>
      `L${level}: ${score.toFixed(2)}, ${note}${isPicked ? ', picked' : ''}`,
  ),
  Levels: view.lanes.map(
    ({ level, label, files }) => `L${level}: ${files.length} SSTables${label ? `, ${label}` : ''}`,
  ),
}));
</script>

<Stage
  height={lanesTop + LANES_HEIGHT_PX}
  hasLaneNames
  panelWidth={340}
  panelHeight={{ narrow: 214 }}
>
  {#snippet picture()}
    {#each view.scores as bar, i (bar.level)}
      {@const y = 16 + i * BAR_STEP_PX}
      <text class="lane" x="-12" y={y + 13} text-anchor="end">L{bar.level} score</text>
      <rect class="well" width={toPercent(BAR_WIDTH_FRACTION)} {y} height="18" rx="3" />
      <rect
        data-shared-id="score {bar.level}"
        class="bar"
        class:chosen={bar.isPicked}
        width={toPercent(
          (Math.min(MAX_DRAWN_SCORE, bar.score) / MAX_DRAWN_SCORE) * BAR_WIDTH_FRACTION,
        )}
        {y}
        height="18"
        rx="3"
      />
      <text
        class="value"
        class:chosen={bar.isPicked}
        x={toPercent(BAR_WIDTH_FRACTION + 0.015)}
        y={y + 14}
      >
        {bar.score.toFixed(2)}
      </text>
      <text class="small measure" x="100%" y={y + 14} text-anchor="end">{bar.note}</text>
    {/each}
    <line
      class="threshold"
      x1={toPercent(BAR_WIDTH_FRACTION / MAX_DRAWN_SCORE)}
      x2={toPercent(BAR_WIDTH_FRACTION / MAX_DRAWN_SCORE)}
      y1="12"
      y2={12 + view.scores.length * BAR_STEP_PX}
    />
    <text
      class="threshold-label"
      x={toPercent(BAR_WIDTH_FRACTION / MAX_DRAWN_SCORE)}
      y="9"
      text-anchor="middle"
    >
      full
    </text>

    {#if view.range}
      <rect
        class="range"
        x={toPercent(view.range.from)}
        y={lanesTop - 7}
        width={toPercent(view.range.to - view.range.from)}
        height={laneY(view.lanes.length) - lanesTop}
        rx="4"
      />
    {/if}
    {#each view.lanes as lane, i (lane.level)}
      {@const y = laneY(i)}
      <text class="lane" x="-12" y={y + 13} text-anchor="end">L{lane.level}</text>
      <text class="small what" x="-12" y={y + 28} text-anchor="end">{lane.label}</text>
      {#if lane.level !== 0}<rect
          class="well"
          width="100%"
          {y}
          height={LANE_HEIGHT_PX}
          rx="3"
        />{/if}
      {#each lane.files as file, row (file.number)}
        {@const fileY = lane.level === 0 ? y + row * ROW_HEIGHT_PX : y}
        {@const high = lane.level === 0 ? ROW_HEIGHT_PX - 2 : LANE_HEIGHT_PX}
        <rect
          data-shared-id="file-{file.number}"
          class="file {file.role}"
          x={toPercent(file.from)}
          width={toPercent(Math.max(0.004, file.to - file.from - 0.002))}
          y={fileY}
          height={high}
          rx="2"
        />
        {#if lane.level !== 0 && file.to - file.from > MIN_LABELLED_WIDTH}
          <text
            data-shared-id="number-{file.number}"
            class="number {file.role}"
            x={toPercent(file.from)}
            dx="5"
            y={fileY + 17}
          >
            #{file.number}
          </text>
        {/if}
      {/each}
      {#if i === 0 && view.pointer !== null && lane.level > 0}
        <SharedElement name="pointer" x={toPercent(view.pointer)} y={y - 1}>
          <path class="pointer" d="M-1 0h2v7h-2zM0 0l-6-9h12z" />
        </SharedElement>
        {@const isOnRight = view.pointer > 0.5}
        <text
          class="pointer-label"
          x={toPercent(view.pointer)}
          dx={isOnRight ? -10 : 10}
          y={y - 6}
          text-anchor={isOnRight ? 'end' : 'start'}
        >
          pointer
        </text>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <ol>
      {#each view.rules as { name, text } (name)}<li><strong>{name}.</strong> {text}</li>{/each}
    </ol>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'picked for compaction'],
        ['calm', 'other SSTable, over its key range'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.bar {
  fill: var(--calm);
}
.bar.chosen {
  fill: var(--active);
  stroke: var(--active-line);
}
.value {
  font: 600 15px var(--mono);
}
.threshold {
  stroke: var(--ink);
  stroke-dasharray: 3 3;
}
.range {
  fill: var(--active-wash);
}
.file {
  fill: var(--calm);
}
.file:is(.seed, .overlapping, .lower, .expanded, .boundary) {
  fill: var(--active);
  stroke: var(--active-line);
}
.file.seed {
  stroke: var(--ink);
  stroke-width: 2;
}
.file:is(.expanded, .boundary) {
  stroke: var(--ink);
  stroke-dasharray: 4 2;
}
.file.grandparent {
  fill: none;
  stroke: var(--active-line);
}
.number {
  font: 600 13px var(--mono);
}
.number:is(.seed, .overlapping, .lower, .expanded, .boundary) {
  fill: var(--on-active);
}
.pointer-label,
.threshold-label {
  font-size: 13px;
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
@container (max-width: 559px) {
  .what,
  .number,
  .measure {
    display: none;
  }
}
</style>
