<script lang="ts">
import { formatCount } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { countOldGarbage, type HeapState, type heapEngine } from './engine.ts';
import { countPages, PAGE_SLOTS, splitIntoPages } from './model.ts';
import Pages from './Pages.svelte';

/** The pages of the slab allocator, and those of the garbage collector. */
const stage = getStage<typeof heapEngine>();
const { frame, previous } = $derived(stage);
const { slabs, generations, live } = $derived(frame.state);
const before = $derived(previous.state);

const ACTIONS = [
  [{ type: 'allocate' }, 'Allocate 16 objects'],
  [{ type: 'free' }, 'Free temporary objects'],
  [{ type: 'minor' }, 'Run minor GC'],
  [{ type: 'major' }, 'Run major GC'],
] as const;
const MENUS = {
  every: [
    'Keep',
    ([4, 8, 16] as const).map((every) => [every, `every ${every}th object`] as const),
  ],
  lifetime: [
    'Free others',
    [
      ['burst', 'at the end'],
      ['young', 'immediately'],
    ],
  ],
} as const;
const PLACES = {
  wide: {
    slabs: { left: 0, right: 0.475, y: 44, rowHeight: 38 },
    nursery: { left: 0.525, right: 1, y: 44, rowHeight: 28 },
    old: { left: 0.525, right: 1, y: 124, rowHeight: 28 },
  },
  narrow: {
    slabs: { left: 0, right: 1, y: 21, rowHeight: 18 },
    nursery: { left: 0, right: 1, y: 226, rowHeight: 18 },
    old: { left: 0, right: 1, y: 280, rowHeight: 18 },
  },
};

const slabResult = $derived.by(() => {
  const pages = countPages(slabs);
  const isWrong = pages > Math.ceil(live.length / PAGE_SLOTS);
  const text = `${formatCount(live.length, 'live object')} in ${formatCount(pages, 'page')}`;
  return { isWrong, text: isWrong ? `✕ Fragmented: ${text}` : text };
});
const oldResult = $derived.by(() => {
  const garbage = countOldGarbage(frame.state);
  const pages = formatCount(countPages(generations.old), 'page');
  const objects =
    garbage > 0
      ? `✕ ${garbage} dead objects remain`
      : formatCount(generations.old.length, 'promoted object');
  return { isWrong: garbage > 0, text: `${objects} in ${pages}` };
});

const listRows = (state: HeapState) =>
  [
    [
      'Pages in use',
      `${countPages(state.slabs)}`,
      `${countPages(state.generations.old)} + nursery`,
    ],
    ['Minor GC copied', '–', `${state.generations.copies}`],
    ['Major GC moved', '–', `${state.generations.moves}`],
  ] as const;

const describePages = (name: string, slots: typeof slabs) =>
  splitIntoPages(slots).flatMap((page, i) => {
    const objects = page.filter((object) => object !== null);
    const liveCount = objects.filter((object) => live.includes(object)).length;
    return objects.length > 0 ? [[`${name} ${i + 1}`, liveCount, objects.length - liveCount]] : [];
  });
describePicture(() => ({
  'Slab allocator': slabResult.text,
  'Old generation': oldResult.text,
  'Pages in use': [
    ['Page', 'Live objects', 'Dead objects'],
    ...describePages('slab', slabs),
    ...describePages('nursery page', generations.nursery),
    ...describePages('old page', generations.old),
  ],
}));
</script>

{#snippet result(
  { text, isWrong }: typeof slabResult,
  { left, y, rowHeight }: typeof PLACES.wide.old,
)}
  <text class={['heap-result', { wrong: isWrong }]} x={toPercent(left)} y={y + 8 * rowHeight + 12}>
    {text}
  </text>
{/snippet}

<Stage height={368} narrowHeight={440} panelWidth={280}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        {const places = $derived(PLACES[layout])}
        {const x = $derived(toPercent(places.old.left))}
        {const shared = $derived({ state: frame.state, name: `${layout} collected` })}
        {#if layout === 'wide'}
          <text class="lane" y={places.slabs.y - 26}>Slab allocator</text>
          <text class="small" y={places.slabs.y - 8}>
            Each row is one slab, which fills one page
          </text>
        {:else}
          <text class="lane" y={places.slabs.y - 8}>Slab allocator</text>
          <text class="small" x="100%" y={places.slabs.y - 8} text-anchor="end">
            Each row: 1 slab, 1 page
          </text>
        {/if}
        <Pages
          {...shared}
          name="{layout} slab"
          slots={slabs}
          before={before.slabs}
          capacity={8}
          {...places.slabs}
        />
        {@render result(slabResult, places.slabs)}
        <text class="lane" {x} y={places.nursery.y - 26}>Generational garbage collector</text>
        <text class="small" {x} y={places.nursery.y - 8}>Nursery, for new objects</text>
        <Pages
          {...shared}
          slots={generations.nursery}
          before={before.generations.nursery}
          capacity={2}
          isReserved
          {...places.nursery}
        />
        <text class="small" {x} y={places.old.y - 7}>Old generation</text>
        <Pages
          {...shared}
          slots={generations.old}
          before={before.generations.old}
          capacity={8}
          {...places.old}
        />
        {@render result(oldResult, places.old)}
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <StateTable
      columns={['Slabs', 'Collector']}
      rows={listRows(frame.state)}
      previous={listRows(before)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      outlines={[['dashed', 'free slot']]}
      colours={[
        ['pink', 'long-lived'],
        ['calm', 'temporary'],
        ['edge', 'dead'],
        ['active', 'changed'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.heap-result {
  font-size: var(--stage-small);
  font-weight: 700;
}
</style>
