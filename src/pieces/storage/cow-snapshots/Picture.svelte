<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatBlocks, nameSnapshot, type snapshotEngine } from './engine.ts';
import { countExclusive, countHeld, DISK_SIZE, LETTERS, listUsed } from './model.ts';
import { listDiskCells, listMapCells } from './view.ts';

/** The block maps of the volume and its snapshots, and below them the disk's blocks. */
const stage = getStage<typeof snapshotEngine>();
const { frame } = $derived(stage);
const { store } = $derived(frame.state);

const [MAP_TOP, ROW_HEIGHT] = [42, 31];
const MENUS = {
  changed: [
    'Step 4 writes',
    [
      [2, 'parts A and B'],
      [5, 'parts A to E'],
      [7, 'parts A to G'],
    ],
  ],
} as const;
const ACTIONS = [
  [{ type: 'snapshot' }, 'Take snapshot'],
  [{ type: 'write', first: 0, last: 0 }, 'Write A'],
  [{ type: 'write', first: 7, last: 7 }, 'Write H'],
  ...[0, 1, 2].map(
    (snapshot) => [{ type: 'delete', snapshot }, `Delete ${nameSnapshot(snapshot)}`] as const,
  ),
] as const;

const sizes = $derived(store.snapshots.map((map) => map && countExclusive(store, map)));
const sizeSum = $derived(sizes.reduce((sum: number, size) => sum + (size ?? 0), 0));
const uncounted = $derived(countHeld(store) - sizeSum);
const rows = $derived([
  ['Sum of “freed if deleted”', formatBlocks(sizeSum)],
  ['Deleting all would free', formatBlocks(countHeld(store))],
] as const);

describePicture(() => ({
  ...Object.fromEntries(
    sizes.map((size, i) => [
      `Deleting ${nameSnapshot(i)} frees`,
      size !== null && formatBlocks(size),
    ]),
  ),
}));
</script>

<Stage height={304} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">Block maps of parts A to H</text>
    <text class="small" x="100%" y={MAP_TOP - 21} text-anchor="end">freed if</text>
    <text class="small" x="100%" y={MAP_TOP - 7} text-anchor="end">deleted</text>
    <text class="name" y={MAP_TOP + 18}>Volume</text>
    {#each sizes as size, i (i)}
      {const y = $derived(MAP_TOP + 18 + (i + 1) * ROW_HEIGHT)}
      <text class={size === null ? 'small' : 'name'} {y}>
        <tspan class="is-wide-only">Snapshot{' '}</tspan>{nameSnapshot(i)}
      </text>
      {#if size !== null}
        <text class="name size" x="100%" {y}>
          {size}<tspan class="is-wide-only">{' '}{size === 1 ? 'block' : 'blocks'}</tspan>
        </text>
      {/if}
    {/each}
    <Cells
      title="Block maps"
      rowNames={['Volume', ...sizes.map((_, i) => `Snapshot ${nameSnapshot(i)}`)]}
      name="map"
      rows={[store.volume, ...store.snapshots].map((map) => listMapCells(frame.state, map))}
      headings={LETTERS}
      y={MAP_TOP}
      rowHeight={ROW_HEIGHT}
      left={0.18}
      right={0.84}
      hasHollowSlots
    />
    {#if uncounted > 0}
      <text class="name note" x="100%" y="181"> Deleting one snapshot frees no pink block </text>
    {/if}
    <text class="lane" y="206">Disk: {listUsed(store).length} of {DISK_SIZE} used</text>
    <text class="small" x="100%" y="206" text-anchor="end">×: reference count</text>
    <Cells
      title="Blocks on disk, with their reference counts"
      name="disk"
      rows={listDiskCells(frame.state)}
      y={214}
      rowHeight={47}
      hasHollowSlots
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
    <StateTable {rows} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'in the volume'],
        ['active', 'just written'],
        ['fresh', 'old, in one snapshot'],
        ['pink', 'old, in several'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.name {
  font-size: var(--stage-small);
  font-weight: 700;
}
.note {
  text-anchor: end;
}
.size {
  fill: var(--fresh-ink);
  text-anchor: end;
}
</style>
