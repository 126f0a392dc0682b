<script lang="ts">
import Letter from '../../../../drawing/Letter.svelte';
import SharedElement from '../../../../drawing/SharedElement.svelte';
import { acrossOf, downOf, shiftOf, type TreePlace } from './places.ts';
import type { TreeRow, TreeRows } from './rows.ts';

/** A tree to be read downwards, its letters on the branches that they hang on. */
interface Props {
  /** Tells its things from those of other trees. */
  name: string | number;
  tree: TreeRows;
  place: TreePlace;
}
const { name, tree, place }: Props = $props();
const x = (depth: number) => `${acrossOf(place, depth, tree)}%`;
const y = (row: number) => downOf(place, row);
const stateOf = ({ letters: [letter] }: TreeRow) =>
  letter!.deleted ? 'deleted' : ((letter!.tone === 'moved' ? 'active' : letter!.tone) ?? 'plain');
</script>

<svg x={x(0)} y={y(-1)} overflow="visible"><circle class="start" r="5" /></svg>
{#each tree.rows as { key, depth, parent }, row (key)}
  {#if parent !== undefined}
    <line class="edge" data-shared-id="{name} down {key}" x1={x(depth - 1)} x2={x(depth - 1)} y1={y(parent)} y2={y(row)} />
    <line class="edge" data-shared-id="{name} across {key}" x1={x(depth - 1)} x2={x(depth)} y1={y(row)} y2={y(row)} />
  {/if}
{/each}
{#each tree.rows as one, row (one.key)}
  {@const { author } = one.letters[0]!}
  <SharedElement name="{name} {one.key}" from="author {author.place}" x={x(one.depth)} y={y(row)}>
    <g transform="translate({shiftOf(place, one)})">
      <Letter text={one.text} author={author.place} height={place.step * 0.8} state={stateOf(one)} />
    </g>
  </SharedElement>
  {#if one.keys && place.step > 17}
    <text class="small mono keys" data-shared-id="{name} keys {one.key}" data-motion-phase="2" x="{acrossOf(place, tree.deepest, tree) + 4}%" y={y(row) + 5}>{one.keys}</text>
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
  @container (max-width: 759px) {
    .keys {
      display: none;
    }
  }
</style>
