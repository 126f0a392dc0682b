<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  CAPACITIES,
  countWritten,
  finishSort,
  INPUT,
  MERGE_ORDERS,
  ROW_COUNT,
  sortEngine,
} from './engine.ts';
import { BUFFER_WIDTH, findLane, layOutBuffers, layOutLanes } from './layout.ts';

/** Rows as bars, which move down through the lanes from the input to the output. */
const stage = getStage<typeof sortEngine>();
const { frame, previous } = $derived(stage);
const { config } = $derived(frame.state);
const lanes = $derived(layOutLanes(frame.state));
const previousLanes = $derived(layOutLanes(previous.state));
const buffers = $derived(layOutBuffers(frame.state));
const isDone = $derived(frame.state.output.length > 0);

const [LANE_PITCH, LABEL_HEIGHT, LANE_HEIGHT] = [72, 20, 48];
const MEMORY_LANE = 1;
const MENUS = {
  mergeOrder: ['A merge', MERGE_ORDERS.map((runs) => [runs, `reads up to ${runs} runs`] as const)],
} as const;

const getTop = (lane: number) => lane * LANE_PITCH + LABEL_HEIGHT;

function getBar(lane: number, key: number, position = lanes[lane]!.keys.indexOf(key)) {
  const height = 3 + (key / ROW_COUNT) * (LANE_HEIGHT - 6);
  return {
    x: toPercent((position + 0.15) / ROW_COUNT),
    y: getTop(lane) + LANE_HEIGHT - height - 1,
    width: toPercent(0.7 / ROW_COUNT),
    height,
  };
}

const bars = $derived(
  CAPACITIES.map((capacity) => ({
    name: `${capacity} rows fit`,
    value: isDone ? countWritten(finishSort(sortEngine.init({ ...config, capacity }, 1))) : 0,
    isCurrent: capacity === config.capacity,
  })),
);

describePicture(() => ({
  'Where the rows are': [
    ['Place', 'Keys, in order'],
    ...lanes.map(({ name, keys }, lane) => [
      name,
      keys.filter((key) => findLane(lanes, key) === lane).join(', ') || 'none',
    ]),
  ],
  'Merge buffers':
    buffers.length > 0 &&
    buffers.map(({ label, key }) => `${label}: ${key === undefined ? 'empty' : `key ${key}`}`),
}));
</script>

<Stage height={358} panelWidth={310}>
  {#snippet picture()}
    {#each lanes as { name, note, capacity = ROW_COUNT, boxes, keys }, lane (name)}
      {const y = $derived(getTop(lane))}
      <text class="lane" y={y - 5}>{name}</text>
      <text class="small" x="100%" y={y - 5} text-anchor="end">{note}</text>
      <rect class="well" {y} width={toPercent(capacity / ROW_COUNT)} height={LANE_HEIGHT} rx="3" />
      {#each boxes as { start, length } (start)}
        <rect
          class="box"
          x={toPercent(start / ROW_COUNT)}
          {y}
          width={toPercent(length / ROW_COUNT)}
          height={LANE_HEIGHT}
          rx="3"
        />
      {/each}
      {#each keys.filter((key) => findLane(lanes, key) > lane) as key (key)}
        <rect class="passed" {...getBar(lane, key)} />
      {/each}
    {/each}
    {#each buffers as { key, label, start, isSmallest } (label)}
      {const [x, y] = $derived([toPercent(start / ROW_COUNT), getTop(MEMORY_LANE)])}
      <rect
        class={['box', { smallest: isSmallest }]}
        {x}
        {y}
        width={toPercent((BUFFER_WIDTH - 0.2) / ROW_COUNT)}
        height={LANE_HEIGHT}
        rx="3"
      />
      <text class="run" {x} dx="4" y={y + 15}>
        <tspan class="is-wide-only">{'buffer of '}</tspan>{label}
      </text>
      <text class="run" {x} dx="4" y={y + 38} font-weight="700">
        {key === undefined ? 'empty' : `key ${key}`}
      </text>
      {#if key !== undefined}
        <rect class="row" {...getBar(MEMORY_LANE, key, start + BUFFER_WIDTH - 1.4)} />
      {/if}
    {/each}
    {#each INPUT as key (key)}
      {const lane = $derived(findLane(lanes, key))}
      <rect
        class={['row', { moved: lane !== findLane(previousLanes, key) }]}
        data-shared-id="row {key}"
        data-stagger={lanes[lane]!.keys.indexOf(key) / ROW_COUNT}
        {...getBar(lane, key)}
      />
    {/each}
    {#each lanes as { name, boxes }, lane (name)}
      {#each boxes as { start, label } (start)}
        <text class="run" x={toPercent(start / ROW_COUNT)} dx="2" y={getTop(lane) + 12}>
          {label}
        </text>
      {/each}
    {/each}
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Rows written to disk by the whole sort"
      {bars}
      format={(rows) => (isDone ? String(rows) : '?')}
      isCompact
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'row'],
        ['active', 'just moved'],
      ]}
    >
      <LegendItem meaning="already read" width={10}>
        <rect class="passed" x="-4" y="-7" width="8" height="14" />
      </LegendItem>
      <LegendItem meaning="smallest key">
        <rect class="box smallest" x="-7" y="-6" width="14" height="12" rx="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.box {
  fill: var(--card);
  stroke: var(--edge);
}
.smallest {
  stroke: var(--accent);
  stroke-width: 2.5;
}
.row {
  fill: var(--calm);
  stroke: var(--calm-line);
  stroke-width: 0.75;
}
.moved {
  fill: var(--active);
  stroke: var(--active-line);
}
.passed {
  fill: none;
  stroke: var(--edge);
  stroke-width: 0.75;
  stroke-opacity: 0.6;
}
.run {
  font-size: 12px;
}
</style>
