<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { hold } from '#player/motion/hold.svelte.ts';
import { getCompactionJob } from '../../engine/sim/background.ts';
import { isInRange } from '../../engine/sim/range-scan.ts';
import type { SimFrame } from '../sim-view.ts';
import EntryCell from './EntryCell.svelte';
import KeyAxis from './KeyAxis.svelte';
import LookupLine from './LookupLine.svelte';
import { isShown, type Layout, type PlacedCell } from './layout.ts';
import {
  findCopy,
  findHitX,
  getCurrentKey,
  listArrows,
  listCursors,
  listScanCursors,
  toPathX,
} from './marks.ts';
import PickBand from './PickBand.svelte';
import type { PickView } from './pick.ts';
import StoreRow from './StoreRow.svelte';
import { findScan } from './scan.ts';
import type { ZoomLink } from './zoom.ts';

/** Draws one layout of a store. An SSTable moves as a whole, and other entries one by one. */
interface Props {
  frame: SimFrame;
  layout: Layout;
  pick: PickView | null;
  /** Prefix of the shared IDs, which keeps those of two layouts apart. */
  prefix: string;
  hasDots: boolean;
  selectedKey: number | null;
  links: readonly ZoomLink[];
}
const { frame, layout, pick, prefix, hasDots, selectedKey, links }: Props = $props();
const { rows, boxHeight, unit, height, top, bottom, axisY, zoom, isBare } = $derived(layout);

const axis = $derived(layout.columns);
const columns = $derived(
  axis.map((column) => ({ ...column, x: (column.left + column.right) / 2 })),
);
const shownColumns = $derived(columns.filter(isShown));
const currentKey = $derived(getCurrentKey(frame));
const currentColumn = $derived(shownColumns.find(({ key }) => key === currentKey));
const read = $derived(frame.events.find((event) => event.kind === 'read')?.trace);
const getHeldRead = hold(() => read);
/** An entry is marked as found when the lookup's line has reached it. */
const awaitLookup = (each: PlacedCell): PlacedCell =>
  each.tone === 'found' && read && getHeldRead() !== read ? { ...each, tone: 'calm' } : each;
const job = $derived(getCompactionJob(frame.state));
const mergedSeq = $derived(
  frame.events.some((event) => event.kind === 'merged' && event.entries === 1)
    ? (job?.last?.entry.seq ?? null)
    : null,
);
const arrows = $derived(listArrows(layout));
const copy = $derived(findCopy(layout));
const scanned = $derived.by(() => {
  const scan = findScan(frame);
  return scan ? shownColumns.filter(({ key }) => isInRange(scan, key)) : [];
});

const config = $derived(frame.state.config);
const cell = $derived({
  config,
  width: rows.at(-1)!.cellWidth,
  height: boxHeight - 6,
  hasDots,
  isBare,
});
/** A box that is the same object as in the last frame is not drawn again. */
const boxRows = $derived(
  new Map(rows.flatMap((row) => row.boxes.map((box) => [box, row] as const))),
);
const boxes = $derived([...boxRows.keys()]);
const tables = $derived(boxes.filter(({ id, left, right }) => id && left < 0.99 && right > 0.01));
/** An SSTable is marked or dimmed when the lookup's line, or the step's entry, has arrived. */
const getHeldTones = hold(() => new Map(tables.map(({ id, tone }) => [id, tone])));
const looseCells = $derived(
  [...boxRows].flatMap(([{ id, cells }, row]) =>
    id
      ? []
      : cells.filter(isShown).map((each) => ({ each, row, name: `${row.kind}-${each.entry.seq}` })),
  ),
);
/** An SSTable that continues outside the window is cut off, and has no edge there. */
const OVERHANG = 0.03;
const gap = $derived(unit * 0.02);
const LINK_X = { start: '0', middle: '50%', end: '100%' };
</script>

{#snippet stretched(paths: readonly (readonly [name: string, d: string])[])}
  <svg viewBox="0 0 1000 {height}" preserveAspectRatio="none" {height} overflow="visible">
    {#each paths as [name, d] (name)}<path
        class={name}
        data-part={name.endsWith('earlier') ? 'arrows' : undefined}
        {d}
        vector-effect="non-scaling-stroke"
      />{/each}
  </svg>
{/snippet}

{@render stretched([
  ['grid', shownColumns.map(({ x }) => `M${toPathX(x)} ${top - 4}V${bottom}`).join('')],
])}
{#each rows as row (row.id)}<StoreRow {row} {layout} {prefix} />{/each}
{#if scanned.length > 0}
  {const [left, right] = $derived([
    Math.max(0, scanned[0]!.left),
    Math.min(1, scanned.at(-1)!.right),
  ])}
  <rect
    class="range"
    x={toPercent(left)}
    width={toPercent(right - left)}
    y={top - 3}
    height={bottom - top + 6}
    rx="4"
  />
{/if}
{#if currentColumn && !read}
  <rect
    class="column"
    data-shared-id="{prefix}column"
    data-part="column"
    x={toPercent(currentColumn.left)}
    width={toPercent(currentColumn.right - currentColumn.left)}
    y={axisY + 1}
    height={bottom - axisY + 2}
    rx="4"
  />
{/if}
<KeyAxis {layout} marked={[selectedKey, read ? currentKey : null]} />
{#if pick}<PickBand {layout} {pick} {prefix} />{/if}
{#each [...boxRows].filter(([{ id, tone }]) => !id && tone === 'next') as [{ left, right }, row] (row.id)}
  <svg y={row.y - 2} height={boxHeight + 4}>
    <rect
      class="table next"
      x={toPercent(left + gap)}
      y="2"
      width={toPercent(right - left - 2 * gap)}
      height={boxHeight}
      rx="5"
    />
  </svg>
{/each}

{#each tables as box (box.id)}
  {const { id, from, left, right, cells } = $derived(box)}
  {const tone = $derived(getHeldTones().get(id) ?? box.tone)}
  {const row = $derived(boxRows.get(box))}
  {const place = $derived(row?.name[1] ?? '')}
  {const [start, end] = $derived([
    Math.max(-OVERHANG, left + gap),
    Math.min(1 + OVERHANG, right - gap),
  ])}
  <SharedElement name={prefix + id} from={from && prefix + from} x={0} y={row?.y ?? 0}>
    <g class={{ unread: tone === 'unread' }} data-part="{place}, {tone}, {place} {tone}">
      <svg y="-2" height={boxHeight + 4} overflow={typeof zoom === 'number' ? 'hidden' : 'visible'}>
        <rect
          class="table {tone}"
          x={toPercent(start)}
          y="2"
          width={toPercent(end - start)}
          height={boxHeight}
          rx="5"
        />
      </svg>
      {#each cells as each (each.entry.seq)}
        {#if isShown(each) && each !== copy?.cell}<EntryCell
            cell={awaitLookup(each)}
            x={each.x}
            {place}
            {...cell}
          />{/if}
      {/each}
    </g>
  </SharedElement>
{/each}
{#each links as { side, text } (side)}
  <text class="link" x={LINK_X[side]} y={height - 4} text-anchor={side}>{text}</text>
{/each}
{#each looseCells as { each, row, name } (name)}
  {const isLogged = $derived(row.kind === 'wal')}
  <SharedElement
    name={prefix + name}
    from={isLogged ? undefined : `${prefix}wal-${each.entry.seq}`}
    x={toPercent(each.x)}
    y={row.y}
  >
    <EntryCell
      cell={awaitLookup(each)}
      {...cell}
      place={row.name[1]}
      width={row.cellWidth}
      isNamed={isLogged}
      isBare={cell.isBare && !isLogged}
    />
  </SharedElement>
{/each}

{@render stretched(
  [false, true].flatMap((isCurrent) => {
    const own = arrows.filter((arrow) => arrow.isCurrent === isCurrent);
    const name = isCurrent ? 'current' : 'earlier';
    return [
      [`arrow ${name}`, own.map(({ line }) => line).join('')],
      [`head ${name}`, own.map(({ head }) => head).join('')],
    ] as const;
  }),
)}
{#each job ? listCursors(layout, job, mergedSeq) : listScanCursors(layout) as { id, x, y, isCurrent } (id)}
  <SharedElement name="{prefix}cursor-{id}" x={toPercent(x)} {y}>
    <path class={['cursor', { taken: isCurrent }]} data-part="cursors" d="M0 0l6.5 9h-13z" />
  </SharedElement>
{/each}
{#each copy ? [copy] : [] as { cell: each, row, from } (each.entry.seq)}
  <SharedElement
    name="{prefix}copy-{each.entry.seq}"
    from={prefix + from}
    x={toPercent(each.x)}
    y={row.y}
  >
    <EntryCell cell={job ? { ...each, tone: 'output' } : each} place={row.name[1]} {...cell} />
  </SharedElement>
{/each}
{#if read && currentColumn}
  <LookupLine
    {layout}
    {read}
    x={findHitX(layout) ?? currentColumn.left + unit / 2}
    name="{prefix}get-{frame.index}"
  />
{/if}

<style>
.grid {
  stroke: var(--rule);
  stroke-opacity: 0.7;
}
.column {
  fill: var(--active);
  fill-opacity: 0.3;
}
.range {
  fill: var(--accent);
  fill-opacity: 0.08;
  stroke: var(--accent);
  stroke-dasharray: 4 3;
}
.link {
  fill: var(--accent);
  font-size: 13px;
  font-weight: 650;
}
.table {
  fill: var(--card);
  stroke: var(--calm-line);
  stroke-width: 1.5;
}
.table:is(.input, .checked) {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.table.next {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-dasharray: 5 3;
}
.table:is(.output, .open) {
  stroke: var(--fresh);
  stroke-width: 2;
}
.table.result {
  fill: none;
  stroke: none;
}
.table.open {
  stroke-dasharray: 5 3;
}
g.unread {
  opacity: 0.5;
}
.earlier {
  --colour: var(--fresh);
}
.current {
  --colour: var(--ink);
}
.arrow {
  fill: none;
  stroke: var(--colour);
  stroke-width: 1.2;
}
.arrow.current {
  stroke-width: 2;
}
.head {
  fill: var(--colour);
}
.cursor {
  fill: var(--ink);
}
.cursor.taken {
  fill: var(--active);
  stroke: var(--ink);
  stroke-width: 1.5;
}
</style>
