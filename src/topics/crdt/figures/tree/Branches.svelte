<script lang="ts">
import Letter from '#drawing/Letter.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import { getNodeX, getRowY, getTileOffset, type TreeLayout } from './layout.ts';
import type { TreeRow, TreeRows } from './rows.ts';

/** Drawing of a tree as an indented outline, in text order from top to bottom. */
interface Props {
  /** Prefix of the shared-element IDs. */
  name: string | number;
  tree: TreeRows;
  layout: TreeLayout;
}
const { name, tree, layout }: Props = $props();
const x = (depth: number) => `${getNodeX(layout, depth, tree)}%`;
const y = (row: number) => getRowY(layout, row);
const showSortKeys = $derived(layout.rowHeight > 17 && tree.rows.some(({ sortKeys }) => sortKeys));
const sortKeysX = $derived(`${getNodeX(layout, tree.maxDepth, tree) + 1.5}%`);
const getLetterState = ({ letters: [letter] }: TreeRow) =>
  letter!.deleted ? 'deleted' : ((letter!.tone === 'moved' ? 'active' : letter!.tone) ?? 'plain');
</script>

<svg x={x(0)} y={y(-1)} overflow="visible"><circle class="start" r="5" /></svg>
{#if showSortKeys}<text class="small mono keys" x={sortKeysX} dx="14" y={y(-1) + 5}>
    {tree.sortKeyHeading}
  </text>{/if}
{#each tree.rows as { key, depth, parent }, row (key)}
  {#if parent !== undefined}
    <line
      class="edge"
      data-shared-id="{name} down {key}"
      x1={x(depth - 1)}
      x2={x(depth - 1)}
      y1={y(parent)}
      y2={y(row)}
    />
    <line
      class="edge"
      data-shared-id="{name} across {key}"
      x1={x(depth - 1)}
      x2={x(depth)}
      y1={y(row)}
      y2={y(row)}
    />
  {/if}
{/each}
{#each tree.rows as one, row (one.key)}
  {@const { author } = one.letters[0]!}
  <SharedElement name="{name} {one.key}" from="author {author.index}" x={x(one.depth)} y={y(row)}>
    <g transform="translate({getTileOffset(layout, one)})">
      <Letter
        text={one.text}
        author={author.index}
        height={layout.rowHeight * 0.8}
        state={getLetterState(one)}
      />
    </g>
  </SharedElement>
  {#if showSortKeys && one.sortKeys}
    <text
      class="small mono keys"
      data-shared-id="{name} keys {one.key}"
      data-motion-phase="2"
      x={sortKeysX}
      dx="14"
      y={y(row) + 5}
    >
      {one.sortKeys}
    </text>
  {/if}
{/each}

<style>
.start {
  fill: var(--edge);
}
.edge {
  stroke: var(--edge);
  stroke-width: 2.5;
}
.keys {
  white-space: pre;
}
</style>
