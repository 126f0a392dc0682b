<script lang="ts">
import { describePicture } from './description.svelte.ts';
import { TONES, type Tone } from './paints.ts';
import { toPercent } from './percent.ts';

/** Pages or slots in a row or a grid. A phone has room for 12 columns of two characters. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  /** Names of the rows, for screen readers. Default: their numbers. */
  rowNames?: readonly string[];
  /** Prefix of the shared IDs, unique in the picture. */
  name: string;
  /** Rows of cells. A `null` cell is an empty slot, and a row may end early. */
  rows: readonly (readonly (Cell | null)[])[];
  /** Number of columns for which there is room. Default: the length of the first row. */
  columns?: number;
  /** Labels above the columns, which take 20 px above `y`. */
  headings?: readonly (string | number)[];
  y: number;
  /** Distance from one row to the next, in CSS pixels. A cell with a note needs 40. */
  rowHeight: number;
  /** Edges of the grid, as fractions of the picture's width. */
  left?: number;
  right?: number;
  /** Space between two columns, as a fraction of the picture's width. */
  gap?: number;
  /** Whether an empty slot is only an outline, so that it cannot be mistaken for a full one. */
  hasHollowSlots?: boolean;
}
interface Cell {
  /** A `dashed` cell has only an outline. A `dead` cell is dark grey, since it still takes space. */
  readonly tone: Tone | 'dashed' | 'dead';
  /** Whether the text is struck through. */
  readonly isStruck?: boolean;
  readonly text?: string | number;
  /** Second line, below the text. */
  readonly note?: string;
  /** ID of content that moves between slots. Default: the slot's position. */
  readonly id?: string | number;
}
const {
  title,
  rowNames,
  name,
  rows,
  columns = rows[0]?.length ?? 1,
  headings = [],
  y,
  rowHeight,
  left = 0,
  right = 1,
  gap = 0.008,
  hasHollowSlots = false,
}: Props = $props();

const ROW_GAP_PX = 4;
const COLOURS = { ...TONES, dead: { fill: 'var(--edge)', ink: 'var(--card)' } };
const pitch = $derived((right - left) / columns);
const width = $derived(toPercent(pitch - gap));
const height = $derived(rowHeight - ROW_GAP_PX);
const getCentre = (column: number) => toPercent(left + (column + 0.5) * pitch);

const slots = $derived(
  rows.flatMap((cells, row) =>
    cells.map((cell, column) => ({
      cell,
      id: `${name} ${cell?.id ?? `${row},${column}`}`,
      centre: getCentre(column),
      x: toPercent(left + column * pitch + gap / 2),
      top: y + row * rowHeight,
    })),
  ),
);

const formatCell = ({ text, note, isStruck }: Cell): string =>
  [text, note, isStruck && 'struck out'].filter((part) => part || part === 0).join(', ');
describePicture((mark) => {
  if (title === null) return {};
  const texts = rows.map((cells) =>
    cells.map((cell) => (cell ? mark(formatCell(cell), cell.tone) : 'empty')),
  );
  if (texts.length === 1 && !rowNames)
    return {
      [title]: texts[0]!.map((text, i) => (i < headings.length ? `${headings[i]}: ${text}` : text)),
    };
  const names = Array.from({ length: columns }, (_, i) => headings[i] ?? i + 1);
  const named = texts.map((cells, row) => [
    rowNames?.[row] ?? row + 1,
    ...names.map((_, i) => cells[i] ?? 'empty'),
  ]);
  return { [title]: [['Row', ...names], ...named.filter((_, row) => rows[row]!.length > 0)] };
});
</script>

{#each headings as heading, column (column)}
  <text class="small" x={getCentre(column)} y={y - 7}>{heading}</text>
{/each}
{#each slots as { x, top }, i (i)}<rect
    class={hasHollowSlots ? 'hollow' : 'well slot'}
    {x}
    y={top}
    {width}
    {height}
    rx="3"
  />{/each}
{#each slots as { cell, id, centre, x, top } (id)}
  {#if cell}
    {const colours = $derived(cell.tone === 'dashed' ? undefined : COLOURS[cell.tone])}
    {const middle = $derived(top + height / 2)}
    <g data-shared-id={id} style:--cell-ink={colours?.ink ?? 'var(--soft)'}>
      <rect
        class={['cell', { dashed: !colours }]}
        {x}
        y={top}
        {width}
        {height}
        rx="3"
        fill={colours?.fill ?? 'var(--card)'}
      />
      <text
        class={['value', { bold: colours, struck: cell.isStruck }]}
        x={centre}
        y={middle + (cell.note ? -3 : 4.5)}
      >
        {cell.text}
      </text>
      {#if cell.note}<text class="value" x={centre} y={middle + 13}>{cell.note}</text>{/if}
    </g>
  {/if}
{/each}

<style>
text {
  text-anchor: middle;
}
.value {
  fill: var(--cell-ink);
  font-size: var(--stage-small);
}
.bold {
  font-weight: 700;
}
.slot {
  stroke: var(--rule);
  stroke-width: 0.75;
}
.struck {
  text-decoration: line-through;
}
.hollow {
  fill: none;
  stroke: var(--edge);
  stroke-width: 0.75;
  stroke-dasharray: 2 3;
}
.cell {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.dashed {
  stroke-width: 1;
  stroke-dasharray: 3 2;
}
@container (min-width: 560px) {
  .value.bold {
    font-size: var(--stage-label);
  }
}
</style>
