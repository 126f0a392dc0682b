<script lang="ts">
import type { ComponentProps } from 'svelte';
import { formatCount } from '#core/format.ts';
import DataCell from './DataCell.svelte';
import { describePicture } from './description.svelte.ts';
import { toPercent } from './percent.ts';
import SharedElement from './SharedElement.svelte';

/**
 * Ordered records in one row, with named pointers and brackets. Horizontal values are fractions of
 * the picture. A pointer or a row of notes needs 20 px beside the cells, and a bracket 26 px.
 */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  /** Prefix of the shared IDs, unique in the picture. */
  name: string;
  left?: number;
  width?: number;
  /** Top of the cells. */
  y: number;
  height?: number;
  cells: readonly (Pick<ComponentProps<typeof DataCell>, 'tone' | 'text' | 'heading'> & {
    /** Word below the cell. */
    readonly note?: string;
    readonly isNoteWrong?: boolean;
  })[];
  /** Number of cells for which there is room. The unused ones are drawn empty. */
  capacity?: number;
  /** Space between two cells. */
  gap?: number;
  pointers?: readonly (Mark & {
    /** Unique in the strip. It labels the pointer, unless there is a `text`. */
    readonly name: string;
    /** Number of cells left of the pointer. */
    readonly at: number;
  })[];
  /** Each covers the cells from index `from` up to, but not including, `to`. */
  brackets?: readonly (Mark & { readonly from: number; readonly to: number })[];
  /** Vertical arrows, which show where its records come from or go to. */
  arrows?: readonly {
    /** Horizontal position, as a fraction of the picture. */
    readonly x: number;
    /** Heights of the tail and the head. */
    readonly from: number;
    readonly to: number;
    readonly text: string;
    /** Whether this step uses the arrow, which makes it bold. */
    readonly isActive?: boolean;
  }[];
}
interface Mark {
  readonly side: 'above' | 'below';
  readonly text?: string;
  /** Distance from the cells in CSS pixels, to leave room for another mark. Default: 0. */
  readonly distance?: number;
  readonly isWrong?: boolean;
}
const {
  title,
  name,
  left = 0,
  width = 1,
  y,
  height = 30,
  cells,
  capacity = cells.length,
  gap = 0.008,
  pointers = [],
  brackets = [],
  arrows = [],
}: Props = $props();

/** Part of the strip at each end in which a bracket's label is not centred, so that it fits. */
const END_ZONE = 0.2;
const pitch = $derived(width / capacity);
const getX = (boundary: number) => left + boundary * pitch;
const getY = ({ side, distance = 0 }: Mark) =>
  side === 'above' ? y - 2 - distance : y + height + 2 + distance;

function placeLabel(from: number, to: number) {
  const middle = (from + to) / 2;
  if (middle < capacity * END_ZONE) return { x: getX(from) + gap / 2, anchor: 'start' };
  if (middle > capacity * (1 - END_ZONE)) return { x: getX(to) - gap / 2, anchor: 'end' };
  return { x: getX(middle), anchor: 'middle' };
}

describePicture((mark) => {
  if (title === null) return {};
  const records = cells.map(({ heading, text, note, tone }) =>
    mark([heading, text, note].filter((part) => part || part === 0).join(', '), tone),
  );
  const marks = [
    ...pointers.map(
      ({ name, text = name, at }) => `${text}, after ${formatCount(Math.floor(at), 'record')}`,
    ),
    ...brackets
      .filter(({ text, from, to }) => text && from < to)
      .map(({ text, from, to }) => `${text}: records ${from + 1} to ${to} of the list`),
  ];
  return { [title]: records, [`${title}, marks`]: marks.length > 0 && marks };
});
</script>

{#each { length: capacity }, i (i)}
  {const { note, isNoteWrong, ...cell }: Props['cells'][number] = $derived(
    cells[i] ?? { tone: 'empty' },
  )}
  <DataCell name="{name} {i}" left={getX(i) + gap / 2} width={pitch - gap} {y} {height} {...cell} />
  {#if note}
    <text
      class={['small log-note', { wrong: isNoteWrong }]}
      x={toPercent(getX(i + 0.5))}
      y={y + height + 16}
      text-anchor="middle"
    >
      {note}
    </text>
  {/if}
{/each}

{#each brackets.filter(({ from, to }) => from < to) as bracket, i (i)}
  {const isAbove = $derived(bracket.side === 'above')}
  {const near = $derived(getY(bracket))}
  {const far = $derived(near + (isAbove ? -6 : 6))}
  {const ends = $derived([getX(bracket.from) + gap / 2, getX(bracket.to) - gap / 2].map(toPercent))}
  {const label = $derived(placeLabel(bracket.from, bracket.to))}
  <g class={['mark', { wrong: bracket.isWrong }]}>
    <line x1={ends[0]} x2={ends[1]} y1={far} y2={far} />
    {#each ends as x, end (end)}<line x1={x} x2={x} y1={near} y2={far} />{/each}
    <text
      data-shared-id="{name} bracket {bracket.text}"
      x={toPercent(label.x)}
      y={far + (isAbove ? -5 : 15)}
      text-anchor={label.anchor}
    >
      {bracket.text}
    </text>
  </g>
{/each}

{#each pointers as pointer (pointer.name)}
  {const isAbove = $derived(pointer.side === 'above')}
  {const isLabelLeft = $derived(pointer.at > capacity / 2)}
  <SharedElement name="{name} {pointer.name}" x={toPercent(getX(pointer.at))} y={getY(pointer)}>
    <g class={['mark', { wrong: pointer.isWrong }]}>
      <path class={{ hollow: isAbove }} d={isAbove ? 'M0 0-5-10H5Z' : 'M0 0-5 10H5Z'} />
      <text
        x={isLabelLeft ? -9 : 9}
        y={isAbove ? -2 : 11}
        text-anchor={isLabelLeft ? 'end' : 'start'}
      >
        {pointer.text ?? pointer.name}
      </text>
    </g>
  </SharedElement>
{/each}

{#each arrows as { x, from, to, text, isActive }, i (i)}
  {const barb = $derived(Math.sign(from - to) * 7)}
  <svg class={['mark arrow', { active: isActive }]} x={toPercent(x)} overflow="visible">
    <path d="M0 {from}V{to}m-5 {barb}L0 {to}l5 {barb}" />
    <text x={x > 0.5 ? -10 : 10} y={(from + to) / 2 + 4} text-anchor={x > 0.5 ? 'end' : 'start'}>
      {text}
    </text>
  </svg>
{/each}

<style>
.mark {
  color: var(--ink);
}
.mark.wrong {
  color: var(--danger-ink);
  font-weight: 700;
}
.mark text {
  fill: currentColor;
  font-size: var(--stage-small);
}
line,
path {
  fill: currentColor;
  stroke: currentColor;
  stroke-width: 1.25;
  stroke-linecap: square;
}
.arrow path {
  fill: none;
  stroke-width: 1.5;
}
.arrow.active {
  font-weight: 700;
}
.arrow.active path {
  stroke-width: 3;
}
.hollow {
  fill: var(--card);
}
text.small.log-note.wrong {
  fill: var(--danger-ink);
  font-weight: 700;
}
@container (max-width: 349px) {
  text.small.log-note {
    font-size: 12px;
    letter-spacing: -0.7px;
  }
}
</style>
