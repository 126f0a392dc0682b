<script lang="ts">
import { sum } from 'd3-array';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { type RaceState, STORE_TITLES } from '../engine/race/engine.ts';
import { formatDecimalBytes } from '../engine/space-growth/engine.ts';
import { layOutBands, layOutSlices, listTables } from './levels-view.ts';

/** The tables of two stores side by side, level by level, with the parts that the step has written. */
const { state, y, height }: { state: RaceState; y: number; height: number } = $props();
const { race, userBytes } = $derived(state);

const WIDTH = 0.48;
const HEADING_PX = 24;
const { bands, pixelsPerByte } = $derived(layOutBands(race, height - HEADING_PX));
const getLeft = (lane: number): number => lane * (1 - WIDTH);

describePicture(() => ({
  Levels: [
    ['Strategy', ...bands.map((_, level) => `L${level}`)],
    ...race.lanes.map((lane) => {
      const tables = listTables(lane, race.stops ?? [], userBytes);
      const sizes = bands.map((_, i) =>
        sum(tables, ({ level, bytes }) => (level === i ? bytes : 0)),
      );
      return [STORE_TITLES[lane.store], ...sizes.map(formatDecimalBytes)];
    }),
  ],
}));
</script>

{#each bands as band, level (level)}
  <text class="lane" x="-12" y={y + HEADING_PX + band.y + band.height / 2 + 5} text-anchor="end">
    L{level}
  </text>
{/each}
{#each race.lanes as lane, i (lane.store)}
  <text class="heading" x={toPercent(getLeft(i))} y={y + 16}>
    {lane.store === 'jungle' ? 'Jungle: B-trees' : 'Leveled: SSTables'}
  </text>
  {#each bands as band, level (level)}
    <rect
      class="well"
      x={toPercent(getLeft(i))}
      y={y + HEADING_PX + band.y}
      width={toPercent(WIDTH)}
      height={band.height}
      rx="3"
    />
  {/each}
  {#each layOutSlices(lane, state, pixelsPerByte) as slice (slice.id)}
    {const band = $derived(bands[slice.level]!)}
    <rect
      class={['slice', { new: slice.isNew }]}
      data-shared-id={slice.id}
      data-from={slice.sourceId}
      x={toPercent(getLeft(i) + WIDTH * (slice.x + 0.006))}
      y={y + HEADING_PX + band.y + band.height - slice.top}
      width={toPercent(WIDTH * Math.max(0.004, slice.width - 0.012))}
      height={slice.height}
    />
  {/each}
{/each}

<style>
.slice {
  fill: var(--calm);
  stroke: var(--calm-line);
  stroke-width: 0.75;
}
.new {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
