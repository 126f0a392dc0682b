<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { COLUMN_COUNT, FIRST_DELETE_COLUMN, type FileColumn, POSITIONS } from './layout.ts';

/** Files of one table under a heading, with the positions of their rows at the left. */
interface Props {
  name: string;
  summary: string;
  y: number;
  files: readonly FileColumn[];
  hasDeleteFiles?: boolean;
}
const { name, summary, y, files, hasDeleteFiles = false }: Props = $props();

const [LEFT, GAP, ROW_HEIGHT] = [0.035, 0.005, 15.5];
const PITCH = (1 - LEFT) / COLUMN_COUNT;
const top = $derived(y + 37);
const getX = (column: number) => toPercent(LEFT + column * PITCH);
const width = toPercent(PITCH - GAP);

describePicture(() => ({
  [`${name} table: ${summary}`]: files.map(
    ({ name, cells, isTouched }) =>
      `${name ? `file ${name}` : 'replaced file'}${isTouched ? ', used in this step' : ''}: ${cells.map(({ text }) => text).join(' ')}`,
  ),
}));
</script>

<text class="lane" y={y + 14}>{name}</text>
<text class="summary" x="100%" y={y + 14} text-anchor="end">{summary}</text>
{#each POSITIONS as position (position)}
  <text class="small" y={top + (position + 1) * ROW_HEIGHT - 3.5}>{position}</text>
{/each}
{#if hasDeleteFiles}
  <rect
    class="well"
    x={getX(FIRST_DELETE_COLUMN - 0.04)}
    y={y + 19}
    width={toPercent((COLUMN_COUNT - FIRST_DELETE_COLUMN) * PITCH)}
    height={18 + POSITIONS.length * ROW_HEIGHT}
    rx="3"
  />
  <text class="small centred" x={getX(FIRST_DELETE_COLUMN + 1.96)} y={top - 4}>delete files</text>
{/if}
{#each files as { column, name: fileName, isTouched, cells } (column)}
  {const [x, centre] = $derived([getX(column), getX(column + 0.46)])}
  <text class="small centred" x={centre} y={top - 4}>{fileName}</text>
  <g data-shared-id="{name} {column}">
    {#each cells as { text, kind }, position (position)}
      {const cellTop = $derived(top + position * ROW_HEIGHT)}
      <g class="cell is-{kind}">
        <rect {x} y={cellTop} {width} height={ROW_HEIGHT} />
        <text class="centred" x={centre} y={cellTop + 12}>{text}</text>
      </g>
    {/each}
    <rect
      class={['outline', { touched: isTouched }]}
      {x}
      y={top}
      {width}
      height={cells.length * ROW_HEIGHT}
    />
  </g>
{/each}

<style>
.centred {
  text-anchor: middle;
}
.summary {
  font-size: var(--stage-small);
  font-weight: 700;
}
.cell rect {
  fill: var(--cell-fill, var(--card));
}
.cell text {
  fill: var(--cell-ink, var(--ink));
  font-size: 12px;
}
.is-stored {
  --cell-fill: var(--calm);
  --cell-ink: var(--on-calm);
}
.is-updated {
  --cell-fill: var(--fresh);
  --cell-ink: var(--on-fresh);
  font-weight: 700;
}
.is-copied {
  --cell-fill: var(--active);
  --cell-ink: var(--on-active);
}
.is-deleted {
  --cell-fill: var(--danger);
  --cell-ink: var(--on-danger);
}
.is-deleted text {
  text-decoration: line-through;
}
.is-replaced {
  --cell-fill: transparent;
  --cell-ink: var(--soft);
}
.outline {
  fill: none;
  stroke: var(--edge);
  stroke-width: 0.75;
}
.touched {
  stroke: var(--ink);
  stroke-width: 2.5;
}
@container (max-width: 559px) {
  .touched {
    stroke-width: 1.5;
  }
}
</style>
