<script lang="ts">
import { formatCount } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawTree } from './draw.ts';
import { LEAF_SIZES, listStaleKeys, type TreeState, type treeEngine } from './engine.ts';
import { formatEntry, KEY_COUNT, KEY_NAMES, nameRange } from './tree.ts';

/** The Merkle trees of two replicas, drawn as one, and the cost of comparing them. */
const stage = getStage<typeof treeEngine>();
const { frame, previous } = $derived(stage);
const { config, compared, unequal, suspects, atA, atB, repair } = $derived(frame.state);
const leaves = $derived(KEY_COUNT / config.keysPerLeaf);

const listCosts = (tree: TreeState): [string, string][] => [
  ['Hashes compared', `${tree.repair?.comparisons ?? tree.compared.length} of ${2 * leaves - 1}`],
  ['Keys sent', `${tree.repair?.keys.length ?? 0} of ${KEY_COUNT}`],
];
const bars = $derived(
  [leaves, 2 ** 10, 2 ** 20].map((count) => ({
    name: formatCount(count, 'leaf', 'leaves'),
    value: 1 + 2 * Math.log2(count),
    isCurrent: count === leaves,
  })),
);

describePicture(() => ({
  'Merkle tree': `${leaves} leaves over the keys a to p`,
  'Compared hashes': compared
    .map((node) => `${nameRange(node)}: ${unequal.includes(node) ? 'unequal' : 'equal'}`)
    .join('; '),
  'Stale keys': listStaleKeys(frame.state)
    .map((key) => `${formatEntry(atA, key)} at A, ${formatEntry(atB, key)} at B`)
    .join('; '),
  'Keys that could be stale': suspects.map((key) => KEY_NAMES[key]).join(', '),
}));
</script>

{#snippet costs()}
  <p class="by-hand">Press one of A’s keys to make a write that B misses.</p>
  <ConfigMenus
    menus={{
      keysPerLeaf: [
        'A leaf has',
        LEAF_SIZES.map((size) => [size, formatCount(size, 'key')] as const),
      ],
    }}
  />
  <StateTable rows={listCosts(frame.state)} previous={listCosts(previous.state)} />
  <CompareBars
    title="Hashes compared for one stale key"
    {bars}
    format={String}
    isPending={!repair}
  />
{/snippet}

<SketchStage
  draw={(canvas) => drawTree(canvas, frame.state, previous.state)}
  height={376}
  narrowHeight={440}
  keys={[
    !config.isGame && { paint: 'soft', isDashed: true, meaning: 'not compared' },
    { paint: 'good', meaning: 'equal' },
    { paint: 'bad', meaning: 'differs' },
    { paint: 'active', meaning: config.isGame ? 'could be stale' : 'new' },
  ]}
  panel={config.isGame ? undefined : costs}
/>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
