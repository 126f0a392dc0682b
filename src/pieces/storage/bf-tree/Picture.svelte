<script lang="ts">
import { formatInteger } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { TreeState, treeEngine } from './engine.ts';
import { type Cache, countDiskWrites, PAGE_SIZE } from './model.ts';
import Tree from './Tree.svelte';

/** A B-tree that caches whole pages, above a Bf-Tree with the same memory. */
const stage = getStage<typeof treeEngine>();
const { frame, previous } = $derived(stage);
const { pages, miniPages, before } = $derived(frame.state);

const MENUS = {
  total: [
    'Whole run',
    [
      [72, '72 records'],
      [144, '144 records'],
    ],
  ],
} as const;
const ACTIONS = [
  [{ type: 'insert', count: 1 }, 'Insert 1 record'],
  [{ type: 'insert', count: 8 }, 'Insert 8 records'],
  [{ type: 'flush' }, 'Write all to disk'],
] as const;

/** Counts the bytes of the records that have reached the disk. */
const countSavedBytes = (cache: Cache, inserts: number): number =>
  100 * cache.entries.reduce((rest, { records }) => rest - records, inserts);

function formatAmplification(cache: Cache, inserts: number): string {
  const saved = countSavedBytes(cache, inserts);
  return saved ? ((countDiskWrites(cache) * PAGE_SIZE) / saved).toFixed(0) : '–';
}

function listRows({ pages, miniPages, inserts }: TreeState) {
  const list = (format: (cache: Cache) => string) => [pages, miniPages].map(format);
  return [
    ['Record bytes on disk', ...list((cache) => formatInteger(countSavedBytes(cache, inserts)))],
    ['Bytes written', ...list((cache) => formatInteger(countDiskWrites(cache) * PAGE_SIZE))],
    ['Write amplification', ...list((cache) => formatAmplification(cache, inserts))],
  ] as const;
}
</script>

<Stage height={304} panelWidth={320}>
  {#snippet picture()}
    <Tree name="B-tree" unit="whole pages" cache={pages} before={before.pages} y={0} />
    <line class="rule" x2="100%" y1="152" y2="152" />
    <Tree name="Bf-Tree" unit="mini-pages" cache={miniPages} before={before.miniPages} y={160} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
    <StateTable
      columns={['B-tree', 'Bf-Tree']}
      rows={listRows(frame.state)}
      previous={listRows(previous.state)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'new record'],
        ['pink', 'earlier record'],
        ['calm', 'rest of the page'],
        ['fresh', 'just written'],
      ]}
    />
  {/snippet}
</Stage>
