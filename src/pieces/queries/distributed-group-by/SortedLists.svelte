<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { formatEntry } from './engine.ts';
import { layOutTotals, RESULT_PLACES } from './merge-layout.ts';
import type { Query } from './model.ts';

/** Each worker's three largest totals, their copies at the coordinator, and the merged result. */
interface Props {
  query: Query;
  /** Distance between two workers, as a fraction of the picture. */
  pitch: number;
}
const { query, pitch }: Props = $props();

describePicture(() => ({
  'Sorted lists': query.workers.flatMap(({ sent }, i) =>
    sent.length > 0 ? `Worker ${i + 1}: ${sent.map(formatEntry).join(', ')}` : [],
  ),
  'Top three': query.merged.map(formatEntry),
}));
</script>

<text class="heading" x="8" y="306">Top three</text>
{#each RESULT_PLACES as { x, y, width, height } (x)}
  <rect class="place" x={toPercent(x)} {y} width={toPercent(width)} {height} rx="3" />
{/each}
{#each layOutTotals(query, pitch) as { id, from, total, isHead, isLatest, x, y, width, height } (id)}
  <g data-shared-id={id} data-from={from} class={{ head: isHead, latest: isLatest }}>
    <rect x={toPercent(x)} {y} width={toPercent(width)} {height} rx="3" />
    <text x={toPercent(x + width / 2)} y={y + height / 2 + 4.5}>{formatEntry(total)}</text>
  </g>
{/each}

<style>
g rect {
  fill: var(--calm);
  stroke: var(--edge);
  stroke-width: 0.75;
}
g text {
  fill: var(--on-calm);
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
.head rect {
  stroke: var(--accent);
  stroke-width: 2.5;
}
.latest rect {
  fill: var(--active);
}
.latest text {
  fill: var(--on-active);
}
.place {
  fill: var(--well);
}
</style>
