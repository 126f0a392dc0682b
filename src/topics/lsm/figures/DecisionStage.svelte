<script lang="ts">
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { decisionView } from './decision-view.ts';
import type { SimFrame } from './sim-view.ts';

const { frame, frames, scenario }: StageProps = $props();
const view = $derived(decisionView(frame as SimFrame, frames as readonly SimFrame[]));

const BAR = 25;
/** Scores are drawn up to here; a longer bar is cut and its number says the rest. */
const FULL = 1.6;
/** What a bar may take of the width; its number and its measure stand behind it. */
const SCORES = 0.66;
const LANE = 26;
const ROW = 14;
const lanesTop = $derived(30 + view.scores.length * BAR);
/** Room for a level 0 with four files, and two levels under it. */
const ROOM = 4 * ROW + 2 * (LANE + 20) + 26;
const heights = $derived(
  view.lanes.map(({ level, files }) => (level === 0 ? Math.max(LANE, files.length * ROW) : LANE)),
);
const laneY = (i: number) =>
  lanesTop + heights.slice(0, i).reduce((sum, high) => sum + high + 18, 0);
/** Shares of the width from which on a file has room for its number. */
const NAMED = 0.075;
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={lanesTop + ROOM} hasLaneNames>
  {#snippet picture()}
    {#each view.scores as bar, i (bar.level)}
      {@const y = 16 + i * BAR}
      <text class="lane" x="-12" y={y + 13} text-anchor="end">level {bar.level}</text>
      <rect class="well" width={toPercent(SCORES)} {y} height="18" rx="3" />
      <rect data-shared-id="score {bar.level}" class="bar" class:chosen={bar.chosen} width={toPercent((Math.min(FULL, bar.score) / FULL) * SCORES)} {y} height="18" rx="3" />
      <text class="value" class:chosen={bar.chosen} x={toPercent(SCORES + 0.015)} y={y + 14}>{bar.score.toFixed(2)}</text>
      <text class="small measure" x="100%" y={y + 14} text-anchor="end">{bar.note}</text>
    {/each}
    <line class="threshold" x1={toPercent(SCORES / FULL)} x2={toPercent(SCORES / FULL)} y1="12" y2={12 + view.scores.length * BAR} />
    <text class="small" x={toPercent(SCORES / FULL)} y="9" text-anchor="middle">full</text>

    {#if view.range}
      <rect class="range" x={toPercent(view.range.from)} y={lanesTop - 7} width={toPercent(view.range.to - view.range.from)} height={laneY(view.lanes.length) - lanesTop} rx="4" />
    {/if}
    {#each view.lanes as lane, i (lane.level)}
      {@const y = laneY(i)}
      <text class="lane" x="-12" y={y + 13} text-anchor="end">level {lane.level}</text>
      <text class="small what" x="-12" y={y + 28} text-anchor="end">{lane.what}</text>
      {#if lane.level !== 0}<rect class="well" width="100%" {y} height={LANE} rx="3" />{/if}
      {#each lane.files as file, row (file.number)}
        {@const fileY = lane.level === 0 ? y + row * ROW : y}
        {@const high = lane.level === 0 ? ROW - 2 : LANE}
        <rect data-shared-id="file-{file.number}" class="file {file.role}" x={toPercent(file.from)} width={toPercent(Math.max(0.004, file.to - file.from - 0.002))} y={fileY} height={high} rx="2" />
        {#if lane.level !== 0 && file.to - file.from > NAMED}
          <text data-shared-id="number-{file.number}" class="number detail {file.role}" x={toPercent(file.from)} dx="5" y={fileY + 17}>#{file.number}</text>
        {/if}
      {/each}
      {#if i === 0 && view.pointer !== null && lane.level > 0}
        <SharedElement name="pointer" x={toPercent(view.pointer)} y={y - 1}><path class="pointer" d="M-1 0h2v{LANE + 4}h-2zM0 0l-6-9h12z" /></SharedElement>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <ol>
      {#each view.rules as { name, said } (name)}<li><strong>{name}.</strong> {said}</li>{/each}
    </ol>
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
  .pointer {
    fill: var(--accent);
  }
  ol {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 6px 40px;
    margin: 0;
    padding-left: 1.2em;
  }
  @container (max-width: 559px) {
    .what,
    .number,
    .measure {
      display: none;
    }
    ol {
      grid-template-columns: 1fr;
    }
  }
</style>
