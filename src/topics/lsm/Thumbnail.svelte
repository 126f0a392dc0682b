<script lang="ts">
import Cells from '#drawing/thumbnail/Cells.svelte';
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';

/** The article's running store: compaction makes the disk write six times as much as the service. */
const COLUMNS = 11;
/** Columns of the files that a compaction is rewriting. */
const isCompacted = (column: number): boolean => column >= 5 && column <= 7;
const LEVELS = [
  { name: 'L1', y: 68, rows: 1 },
  { name: 'L2', y: 86, rows: 4 },
] as const;
</script>

<Thumbnail>
  <text class="soft" x="49" y="24" text-anchor="end">service</text>
  <Cells x={54} y={10} labels={['1×']} width={23} tone="plain" />
  <text class="soft" x="49" y="49" text-anchor="end">disk</text>
  <Cells x={54} y={35} labels={['6×']} width={138} tone="active" />
  {#each LEVELS as { name, y, rows } (name)}
    <text class="soft" x="24" y={y + 5 + 5.5 * rows} text-anchor="end">{name}</text>
    {#each { length: COLUMNS }, column}
      {const x = $derived(29 + 15 * column)}
      <g class={{ compacted: isCompacted(column) }}>
        <rect {x} {y} width="13" height={2 + 11 * rows} rx="3" />
        <path d="M{x + 6.5} {y + 6.5}v{11 * rows - 10}" />
      </g>
    {/each}
  {/each}
</Thumbnail>

<style>
rect {
  fill: var(--card);
  stroke: var(--hairline);
}
/* Each dash is an entry. */
path {
  stroke: var(--calm-line);
  stroke-dasharray: 0.01 10.99;
  stroke-linecap: round;
  stroke-width: 7.5;
}
.compacted rect {
  fill: var(--active);
  stroke: var(--active-line);
}
.compacted path {
  stroke: var(--active-line);
}
</style>
