<script lang="ts">
import Slider from '#drawing/controls/Slider.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type hnswEngine, QUERY_RANGE } from './engine.ts';
import Graph from './Graph.svelte';
import { isMatch, LIMIT, LINKS, POINTS, type Search, type SearchConfig } from './model.ts';

/** The graph, above the list of candidates. */
const stage = getStage<typeof hnswEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, layer, current, candidates, expanded, result } = $derived(frame.state);

const unexplored = $derived(candidates.filter((id) => !expanded.includes(id)).length);
const pitch = $derived(1 / Math.max(8, config.ef));

function getTone(id: number) {
  if (result) return result.includes(id) ? TONES.done : TONES.data;
  return id === current ? TONES.active : TONES.data;
}

const listCounts = (search: Search) =>
  [
    ['Distances computed', `${search.measured.length} of ${POINTS.length}`],
    ['Rows returned', search.result ? `${search.result.length} of ${LIMIT}` : '–'],
  ] as const;

const configure = (change: Partial<SearchConfig>) =>
  controller?.configure?.({ ...config, ...change });

describePicture(() => ({
  Layer: `${layer}, with ${LINKS.filter(({ length }) => length > layer).length} of ${POINTS.length} rows`,
  'Current row': current,
  'Candidates, nearest first': candidates.map(
    (id) =>
      `row ${id}${isMatch(id) ? ', matches the filter' : ''}${result?.includes(id) ? ', returned' : ''}`,
  ),
}));
</script>

<Stage height={358} panelWidth={310}>
  {#snippet picture()}
    <Graph search={frame.state} />
    <text class={['heading', { wrong: result && result.length < LIMIT }]} y="326">
      {result
        ? `Candidates that match the filter: ${candidates.filter(isMatch).length}`
        : `Candidates, nearest first${layer === 0 ? ` (${unexplored} to explore)` : ''}`}
    </text>
    {#each { length: config.ef } as _, i (i)}
      <rect
        class="slot"
        x={toPercent(pitch * i + 0.002)}
        y="333"
        width={toPercent(pitch - 0.005)}
        height="24"
        rx="9"
      />
    {/each}
    {#each candidates as id, i (id)}
      {const { fill, ink } = $derived(getTone(id))}
      <g data-shared-id="candidate {id}">
        <rect
          class={{ match: isMatch(id) }}
          x={toPercent(pitch * i + 0.002)}
          y="333"
          width={toPercent(pitch - 0.005)}
          height="24"
          rx={isMatch(id) ? 0 : 9}
          {fill}
        />
        <text class="id" x={toPercent(pitch * (i + 0.5))} y="349.5" style:fill={ink}>{id}</text>
      </g>
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="by-hand">
      {#each ['x', 'y'] as const as axis (axis)}
        <Slider
          label="Query {axis}"
          min={QUERY_RANGE[axis][0]}
          max={QUERY_RANGE[axis][1]}
          value={config[axis]}
          format={String}
          onchange={(value) => configure({ [axis]: value })}
        />
      {/each}
    </div>
    <StateTable rows={listCounts(frame.state)} previous={listCounts(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'current'],
        ['calm', 'candidate'],
        ['fresh', 'returned'],
        ['danger', 'missed'],
      ]}
    >
      <LegendItem meaning="matches filter">
        <rect class="match" x="-6" y="-6" width="12" height="12" fill="var(--card)" />
      </LegendItem>
      <LegendItem meaning="descent">
        <path d="M0-7V7" stroke="var(--accent)" stroke-width="3" stroke-dasharray="4 2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 4px;
}
rect {
  stroke: var(--edge);
}
.slot {
  fill: none;
  stroke-dasharray: 3 3;
}
.match {
  stroke: var(--ink);
  stroke-width: 2;
}
.id {
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}
</style>
