<script lang="ts">
import { hold } from '#player/motion/hold.svelte.ts';
import { getAuthorStyle } from '../tree/authors.ts';
import type { Row } from './rows.ts';

/** One run: the label of its edge and its node, or a chain of its characters with their IDs. */
interface Props {
  row: Row;
  /** Names by which an article marks this run. */
  part: string;
  /** Shared-element IDs of this node, and of the one that it is a copy of. */
  id: string;
  from?: string | undefined;
  /** Point of a step, from 0 to 1, at which the copy starts to move. */
  stagger?: number | undefined;
}
const { row, part, id, from, stagger }: Props = $props();
const { text, cells, author, label } = $derived(row);
const getHeldRow = hold(() => row);
const isSide = $derived(/^[LR]$/.test(label));
const hiddenCount = $derived(row.end - row.first - (cells?.length ?? 0));
</script>

<div
  class={['run', { open: cells, crowded: cells && cells.length * cells.at(-1)!.id.length > 10 }]}
  style={author === null ? undefined : getAuthorStyle(author)}
  data-shared-id={id}
  data-from={from}
  data-stagger={stagger}
  data-tombstone={row.isDeleted || undefined}
>
  <span class="stem">
    <b class={isSide ? 'side-name' : 'id'}>
      {#if label && (isSide || !cells)}<span data-part-of={part}>{label}</span>{/if}
    </b>
  </span>
  {#if cells}
    {#each cells as { value, id: name }, i (i)}
      {const mark = $derived(getHeldRow().cells?.find((cell) => cell.id === name)?.mark)}
      <span class="cell" data-part={part}>
        <span class={['node', mark ?? '', { deleted: row.isDeleted }]}>{value}</span>
        <b class="id">{name}</b>
      </span>
    {/each}
    {#if hiddenCount > 0}<span class="cell more">+{hiddenCount}</span>{/if}
  {:else}
    <span class="backing">
      <span
        data-part={part}
        class={['node', getHeldRow().mark ?? '', { fold: author === null, deleted: row.isDeleted }]}
      >
        {#if text.body}<span class="body">
            <span>{text.body}</span>
          </span>{/if}{#if text.last}<span class="last">{text.last}</span>{/if}
      </span>
    </span>
    {#if author !== null && row.runCount > 1}<span class="run-count">{row.runCount} runs</span>{/if}
  {/if}
</div>

<style>
.run {
  position: relative;
  z-index: 1;
  display: flex;
  align-items: center;
  min-width: 0;
  height: 100%;
  font-size: max(var(--node-font, 15px), var(--min-font, 0px), var(--large-font, 0px));
  line-height: 1.2;
}
.stem {
  flex: none;
  width: var(--stem, 40px);
  padding-left: 4px;
  line-height: 0;
  text-align: center;
}
b {
  padding: 0 1px;
  background: var(--ground, var(--card));
  color: var(--own-ink);
  font: 700 max(12px, 0.85 * var(--large-font, 0px)) / 1 var(--sans);
}
b:empty {
  display: none;
}
.node,
.backing {
  display: flex;
  min-width: min(var(--node-size, 26px), var(--row-height, 26px) - 2px);
  height: min(var(--node-size, 26px), 100% - 2px);
}
/* It hides the edges behind a node that recedes. */
.backing {
  border-radius: var(--corner);
  background: var(--ground, var(--card));
}
.backing > .node {
  height: 100%;
}
.node {
  align-items: center;
  justify-content: center;
  padding: 0 var(--node-padding, 7px);
  border: 1.5px solid var(--own);
  border-radius: var(--corner);
  background: var(--own-wash);
  color: var(--own-ink);
  font-weight: 550;
}
/* Words that do not fit wrap to further lines, which are hidden. */
.body {
  height: 1.2em;
  margin-right: -6px;
  padding-right: 6px;
  overflow: hidden;
}
.body > span {
  position: relative;
  display: block;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
/* The ellipsis is as high as the hidden lines. */
.body > span::after {
  content: '…';
  position: absolute;
  top: 0;
  right: -3px;
  height: calc(100% - 1.2em - 1px);
  overflow: hidden;
  background: var(--own-wash);
}
.deleted .body > span::after {
  background: var(--card);
}
.last {
  white-space: pre;
}
.deleted {
  border-style: dashed;
  background: var(--card);
  color: var(--soft);
}
.deleted:not(.fold) {
  text-decoration: line-through;
}
.fold {
  border: 1.5px dashed var(--edge);
  border-radius: 6px;
  background: var(--card);
  color: var(--soft);
  font-size: 13px;
}
.current {
  outline: 3px solid var(--active);
}
.compared {
  outline: 2px dashed var(--active-line);
  outline-offset: 1px;
}
.origin {
  outline: 2px solid var(--accent);
  outline-offset: 1px;
}
.open {
  align-items: start;
}
.open .stem {
  display: grid;
  place-items: center;
  width: min(var(--stem, 40px), 16cqw);
  height: 50%;
}
.cell {
  position: relative;
  display: grid;
  flex: 0 1 54px;
  grid-template: 50% 50% / min(var(--node-size, 26px), 100%);
  place-items: center;
  min-width: 0;
  width: 54px;
  height: 100%;
  background: var(--row-shade, none);
  isolation: isolate;
}
.cell:not(:last-child)::before {
  content: '';
  position: absolute;
  z-index: -1;
  top: calc(25% - 0.75px);
  left: 13px;
  width: calc(100% - 12px);
  height: 1.5px;
  background: var(--edge);
}
.cell .node {
  width: 100%;
  min-width: 0;
  padding: 0;
  font-weight: 700;
}
.cell b {
  align-self: start;
}
.run-count {
  margin-left: 5px;
  color: var(--soft);
  font-size: 12px;
  text-decoration-line: underline;
  text-decoration-style: dotted;
  white-space: nowrap;
}
/* The IDs are consecutive, so the first and the last are enough where all would overlap. */
@container (width < 300px) {
  .crowded .cell + .cell:has(+ .cell:not(.more)) .id {
    visibility: hidden;
  }
}
.more {
  justify-items: start;
  font-size: 13px;
}
</style>
