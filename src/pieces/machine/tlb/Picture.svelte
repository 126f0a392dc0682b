<script lang="ts">
import { formatCount } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import CodeListing from '#drawing/CodeListing.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  countReads,
  getWalk,
  LETTERS,
  listLoads,
  type TlbState,
  type tlbEngine,
} from './engine.ts';
import {
  countMisses,
  getAddress,
  getFrame,
  type Load,
  PASSES,
  runLoads,
  TLB_ENTRIES,
  toHex,
} from './model.ts';
import Walk from './Walk.svelte';

/** The page-table walk of the latest load, above the TLB and the results of all loads. */
const stage = getStage<typeof tlbEngine>();
const { frame, previous } = $derived(stage);
const { config, depth } = $derived(frame.state);
const loads = $derived(listLoads(frame.state));
const { block } = $derived(getWalk(frame.state));

const MENUS = {
  blocks: ['Loop over', [3, 4, 5, 6].map((count) => [count, `${count} values`] as const)],
  size: [
    'Page size',
    [
      ['small', '4 KiB'],
      ['huge', '2 MiB (huge)'],
    ],
  ],
} as const;
const PLACES = {
  wide: {
    tlb: { width: 0.48, y: 240, headingY: 259, linesY: 266, lineHeight: 23 },
    loads: { left: 0.51, titleY: 240, y: 250, rowHeight: 44 },
  },
  narrow: {
    tlb: { width: 1, y: 240, headingY: 256, linesY: 261, lineHeight: 18 },
    loads: { left: 0, titleY: 366, y: 373, rowHeight: 23 },
  },
};
const range = (length: number) => Array.from({ length }, (_, i) => i);

const entries = $derived.by(() => {
  const latest = depth === null ? loads.at(-1) : undefined;
  const formatEntry = ({ page, block }: Load['tlb'][number]) =>
    `${toHex(page)} → ${toHex(getFrame(block, config.size))}`;
  const lines = range(TLB_ENTRIES).map((i) => {
    const entry = latest?.tlb[i];
    if (!entry) return { text: 'empty', tone: 'waiting' } as const;
    const name = config.size === 'huge' ? 'all' : LETTERS[entry.block]!;
    if (i > 0) return { text: formatEntry(entry), result: name, tone: 'plain' } as const;
    const result = `${name}, ${latest!.isMiss ? 'new' : 'hit'}`;
    return { text: formatEntry(entry), result, tone: 'active' } as const;
  });
  const evicted = latest?.evicted;
  if (!evicted) return lines;
  const result = `${LETTERS[evicted.block]}, evicted`;
  return [...lines, { text: formatEntry(evicted), result, tone: 'wrong' } as const];
});

function getLoadCell(index: number, layout: keyof typeof PLACES) {
  const load = loads[index];
  if (!load) return { tone: 'dashed', text: LETTERS[index % config.blocks]! } as const;
  const result = load.isMiss ? 'lost' : 'done';
  const tone = index === loads.length - 1 ? 'active' : result;
  const letter = LETTERS[load.block]!;
  if (layout === 'narrow') return { tone, text: `${letter} ${load.isMiss ? '✕' : '✓'}` } as const;
  return { tone, text: letter, note: load.isMiss ? 'miss' : 'hit' } as const;
}

const listRows = (state: TlbState) =>
  [
    [
      'TLB misses',
      `${countMisses(listLoads(state))} in ${formatCount(state.history.length, 'load')}`,
    ],
    ['Page-table reads', `${countReads(state)}`],
  ] as const;

const passes = $derived(Math.floor(loads.length / config.blocks));
const bars = $derived(
  (
    [
      ['With 4 pages', 4, 'small'],
      ['With 5 pages', 5, 'small'],
      ['With one huge page', config.blocks, 'huge'],
    ] as const
  ).map(([name, count, size]) => ({
    name,
    value: countMisses(
      runLoads(
        range(passes * count).map((i) => i % count),
        size,
      ),
    ),
    isCurrent: count === config.blocks && size === config.size,
  })),
);

describePicture(() => ({
  'Loads so far':
    loads.map(({ block, isMiss }) => `${LETTERS[block]} ${isMiss ? 'miss' : 'hit'}`).join(', ') ||
    'none',
}));
</script>

<Stage height={384} narrowHeight={440} panelWidth={280}>
  {#snippet picture()}
    <text class="lane" y="14">
      {LETTERS[block]}’s virtual address <tspan class="mono">{toHex(getAddress(block))}</tspan>
    </text>
    <text class="small is-wide-only" x="100%" y="14" text-anchor="end">
      Each page table has 512 entries
    </text>
    <line class="wire is-wide-only" x2="100%" y1="217" y2="217" />
    <TwoLayouts>
      {#snippet children(layout)}
        {const { tlb, loads: grid } = $derived(PLACES[layout])}
        <Walk state={frame.state} {layout} />
        <text class="small" y={tlb.y}>
          <tspan class="title">TLB</tspan> 4 entries, most recently used first
        </text>
        <text class="small" x="7" y={tlb.headingY}>virtual page → frame</text>
        <text class="small" x={toPercent(tlb.width)} dx="-7" y={tlb.headingY} text-anchor="end">
          for value
        </text>
        <g class="entries">
          <CodeListing
            title="TLB, from virtual page to frame"
            name="{layout} entry line"
            left={0}
            width={tlb.width}
            y={tlb.linesY}
            lineHeight={tlb.lineHeight}
            lines={entries}
            capacity={TLB_ENTRIES}
          />
        </g>
        <text class="small" x={toPercent(grid.left)} y={grid.titleY}>
          <tspan class="title">Loads</tspan>
          {layout === 'wide' ? 'of values that lie 4 KiB apart' : '4 KiB apart (✓ hit, ✕ miss)'}
        </text>
        {#each range(PASSES) as pass (pass)}
          <text
            class="small"
            x={toPercent(grid.left)}
            y={grid.y + grid.rowHeight * (pass + 0.5) + 2}
          >
            pass {pass + 1}
          </text>
        {/each}
        <Cells
          title={null}
          name="{layout} load"
          rows={range(PASSES).map((pass) =>
            range(config.blocks).map((i) => getLoadCell(pass * config.blocks + i, layout)),
          )}
          left={grid.left + 0.17 * (1 - grid.left)}
          y={grid.y}
          rowHeight={grid.rowHeight}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={config.blocks === 4 ? 4 : 3}
      actions={range(config.blocks).map(
        (i) => [{ type: 'load', block: i }, `Load ${LETTERS[i]}`] as const,
      )}
    />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
    <CompareBars
      title="Three loops: misses after {formatCount(passes, 'pass', 'passes')}"
      {bars}
      max={15}
      format={String}
    />
  {/snippet}
</Stage>

<style>
.title {
  fill: var(--ink);
  font-size: var(--stage-label);
  font-weight: 700;
}
.entries {
  --stage-label: var(--stage-small);
}
</style>
