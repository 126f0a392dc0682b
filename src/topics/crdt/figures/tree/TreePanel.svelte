<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { hold } from '#player/motion/hold.svelte.ts';
import { getStructure } from '../../engine/structure.ts';
import { createPanelView, listLabelledEdges, type PanelBox } from './panel-view.ts';
import SideLabel from './SideLabel.svelte';
import { formatId, getNotes, type TreeSource } from './source.ts';
import TreeEdge from './TreeEdge.svelte';
import TreeNode from './TreeNode.svelte';

/** One tree above its text. Each node is directly above its character. */
interface Props {
  /** Prefix of the shared-element IDs. */
  name: string;
  source: TreeSource;
  box: PanelBox;
  /** Number of characters that the reader's traversal has read. */
  readCount?: number | undefined;
  /** Text at the right of the title, such as the replica that is drawn. */
  corner?: string | undefined;
}
const { name, source, box, readCount, corner }: Props = $props();
const { top, span, isNarrow } = $derived(box);
const view = $derived(createPanelView(source, box, readCount));
const { radius, startY, cellY, cellHeight, columnWidth } = $derived(view);
const getHeldMarks = hold(() => new Map(view.nodes.map(({ key, mark }) => [key, mark])));
const notes = $derived(getNotes(source.algorithm));
const isInOrder = $derived(notes.hasSides);
const note = $derived.by(() => {
  if (readCount === undefined) return (source.note ?? notes.rule)[isNarrow ? 1 : 0];
  if (isNarrow) return isInOrder ? 'read L, the node, then R' : 'node, then children';
  return isInOrder
    ? 'In-order traversal: read the left children, the node, then the right children.'
    : 'Preorder traversal: read the node, then its children from left to right.';
});
const PREORDER_HINT = ['Each character becomes a child', 'of the character on its left.'];
const IN_ORDER_HINT = ['Each character becomes a child', 'of one of its two neighbours.'];
const isDense = $derived(isNarrow || box.columns > 12);
const isCut = $derived(span.end - span.first < source.doc.length);
const range = $derived(`${span.first + 1}–${span.end} of ${source.doc.length}`);
/** Length above which nothing is animated, since most steps replace every drawn character. */
const MAX_ANIMATED_LENGTH = 40;
const share = (id: string): string | undefined =>
  source.doc.length > MAX_ANIMATED_LENGTH ? undefined : `${name} ${id}`;
const getCellX = (column: number): string => `${view.left + column * columnWidth + 0.15}%`;

describePicture(() => {
  // The narrow layout is a second drawing of the same tree.
  if (isNarrow) return {};
  const { doc, authors, title = source.algorithm.title } = source;
  const { parents } = getStructure(doc);
  const getName = (index: number) =>
    index < 0 ? 'the start' : `“${doc[index]!.value}”, ID ${formatId(doc[index]!, authors)}`;
  const rows = view.nodes.map(({ index, isDeleted }) => {
    const side = isInOrder ? `${index < parents[index]! ? 'left' : 'right'} ` : '';
    return [
      `${getName(index)}${isDeleted ? ', tombstone' : ''}`,
      authors[doc[index]!.id.replica]!.name,
      `${side}child of ${getName(parents[index]!)}`,
    ];
  });
  const table = [['Character', 'Author', 'Place in the tree'], ...rows];
  const heading = corner ? `${title}, ${corner}` : title;
  const text = view.nodes
    .flatMap(({ index, isDeleted }) => (isDeleted ? [] : doc[index]!.value))
    .join('');
  return {
    [`${heading}, text${isCut ? ` (${range})` : ''}`]: `“${text}”`,
    [heading]: rows.length > 0 && table,
  };
});
</script>

<g data-tree={source.algorithm.id}>
  <rect class="card" y={top} width="100%" height={box.height} rx="4" />
  <text x="8" y={top + 17}>
    <tspan class="title">{source.title ?? source.algorithm.title}</tspan>
    {#if !(isNarrow && (corner || isCut))}<tspan class={['note', { long: !isNarrow }]} dx="6">
        {note}
      </tspan>{/if}
  </text>
  {#if corner}<text class="corner" x="100%" dx="-8" y={top + 17}>{corner}</text>{/if}
  {#if !isNarrow}
    <text class="row" x="8" y={cellY + cellHeight / 2 + 4}>Text</text>
  {/if}
  {#if isCut && !isNarrow}
    <text class="range" x="8" y={cellY - 20}>{span.first + 1}–{span.end}</text>
    <text class="range" x="8" y={cellY - 6}>of {source.doc.length}</text>
  {:else if isCut && !corner}
    <text class="range" x="100%" dx="-8" y={top + 17} text-anchor="end">{range}</text>
  {/if}
  {#each { length: box.columns }, column (column)}
    <rect
      class="slot"
      x={getCellX(column)}
      y={cellY}
      width="{columnWidth - 0.3}%"
      height={cellHeight}
      rx="2"
    />
  {/each}
  <!-- Elements are reused by position, since the exit of a removed one is expensive. -->
  <svg viewBox="0 0 100 {cellY}" height={cellY} preserveAspectRatio="none" overflow="visible">
    {#each view.edges as edge, i (i)}
      <TreeEdge {edge} {isNarrow} id={share(`edge ${edge.key}`)} />
    {/each}
  </svg>
  <rect class="start" x="6" y={startY - 10} width="44" height="20" rx="10" />
  <text class="start-label" x="28" y={startY + 4}>start</text>
  {#if source.doc.length === 0}
    {#each isInOrder ? IN_ORDER_HINT : PREORDER_HINT as line, i (i)}
      <text class="hint" x="56%" y={(startY + cellY) / 2 - 4 + i * 18}>{line}</text>
    {/each}
  {/if}
  {#each view.nodes as node, column (column)}
    {const { key, x, y, author, label, isDeleted, isUnread } = $derived(node)}
    {const mark = $derived(getHeldMarks().get(key) ?? null)}
    {const colour = $derived('abcde'[author])}
    <g style:transform="translate({x}%, {cellY}px)">
      <g data-shared-id={share(`cell ${key}`)}>
        {#if !isDeleted && !isUnread && cellY - y > radius + 24}
          <path class="drop" d="M0 -2V{y + radius + 18 - cellY}" />
        {/if}
        {#if !isUnread}
          <rect
            class={['cell', mark ?? '', { deleted: isDeleted }]}
            style:--own-wash="var(--{colour}-wash)"
            x="{0.15 - columnWidth / 2}%"
            width="{columnWidth - 0.3}%"
            height={cellHeight}
            rx="2"
          />
          {#if !isDeleted}
            <text
              class="character"
              style:--own-ink="var(--{colour}-ink)"
              y={cellHeight / 2 + 5}
              font-size={isNarrow ? 16 : 19}
            >
              {label}
            </text>
          {/if}
        {/if}
      </g>
    </g>
    <g style:transform="translate({x}%, {y}px)">
      <g data-shared-id={share(`node ${key}`)}>
        <g data-node={node.id} data-tombstone={isDeleted || undefined}>
          <TreeNode {label} {author} {radius} {isDeleted} {mark} />
          <text class="id" y={radius + 15}>{node.id}</text>
        </g>
      </g>
    </g>
  {/each}
  {#each listLabelledEdges(view.edges, isDense) as edge, i (i)}
    <g data-shared-id={share(`side ${edge.key}`)}>
      <SideLabel {edge} {isDense} />
    </g>
  {/each}
  {#each view.tags as { side, text, width, x, y, targetX } (side)}
    {#if targetX !== null}
      <line class="pointer" x1="{targetX}%" x2="{targetX}%" y1={cellY + cellHeight} y2={y - 4} />
    {/if}
    <g style:transform="translate({x}%, {y}px)">
      <g data-shared-id={share(`${side} origin`)}>
        <g class="tag">
          <rect x={-width / 2} y="-8" {width} height="16" rx="3" />
          <text y="4">{text}</text>
        </g>
      </g>
    </g>
  {/each}
</g>

<style>
.card {
  fill: var(--card);
}
.title {
  font: 800 16px var(--display);
  letter-spacing: -0.02em;
}
.note,
.hint,
.range {
  font-size: 13px;
  fill: var(--soft);
}
.corner,
.row {
  font-size: 13px;
  font-weight: 700;
}
.corner {
  text-anchor: end;
}
.hint,
.id,
.character,
.start-label,
.tag text {
  text-anchor: middle;
}
.id,
.range {
  font-size: 12px;
}
.start {
  fill: var(--tile);
}
.start-label {
  font-size: 13px;
  font-weight: 700;
  fill: var(--eye);
}
.slot {
  fill: var(--tint);
  opacity: 0.45;
}
.drop {
  stroke: var(--edge);
  stroke-dasharray: 2 3;
}
.cell {
  fill: var(--own-wash);
}
.cell.deleted {
  fill: var(--card);
  stroke: var(--danger);
  stroke-dasharray: 3 2;
}
.cell.current {
  stroke: var(--active-line);
  stroke-width: 2.5;
}
.character {
  font-weight: 700;
  fill: var(--own-ink);
}
.pointer {
  stroke: var(--accent);
  stroke-width: 2;
}
.tag rect {
  fill: var(--accent);
  stroke: var(--accent);
}
.tag text {
  font-size: 12px;
  font-weight: 600;
  fill: var(--on-accent);
}
/* Enlarged text leaves no room for the rule. */
:global([data-min-font]) .long {
  display: none;
}
@container (max-width: 619px) {
  .long {
    font-size: 12px;
  }
}
</style>
