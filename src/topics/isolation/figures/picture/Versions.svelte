<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { getTxnName } from '../../engine/captions.ts';
import {
  getTxnInk,
  getVersionHeight,
  HEADING_HEIGHT,
  type Layout,
  TABLE_HEADER_HEIGHT,
} from './layout.ts';
import TxnChip from './TxnChip.svelte';
import type { VersionsView, VersionView } from './versions-view.ts';
import { truncate } from './wrap-sql.ts';

/** Table of all row versions, with their writers and locks and the transactions that see them. */
const { view, layout, top }: { view: VersionsView; layout: Layout; top: number } = $props();
const isWide = $derived(layout === 'wide');
const rowHeight = $derived(getVersionHeight(view, layout));
const headerY = $derived(top + HEADING_HEIGHT);
const getRowY = (index: number) => headerY + TABLE_HEADER_HEIGHT + index * rowHeight;
/** Left edges of the columns. */
const COLUMNS = {
  wide: { key: '1.5%', value: '16%', writer: '31%', lock: '57%', readers: '86%' },
  wideWithCells: { key: '1.5%', value: '16%', writer: '46%', lock: '65%', readers: '87%' },
  narrow: { key: '2%', value: '20%', writer: '36%', lock: '69%', readers: '80.5%' },
} as const;
const x = $derived(COLUMNS[isWide && !view.columns ? 'wideWithCells' : layout]);

function formatWriter({ writer, isCommitted }: VersionView): string {
  if (writer === null) return 'initial data';
  return `${getTxnName(writer)}, ${isCommitted ? 'committed' : 'uncommitted'}`;
}

function formatLock({ holders, waiters }: VersionView): string {
  const names = holders.map(getTxnName);
  if (!isWide || names.length === 0) return names.length > 1 ? 'both' : names.join();
  if (names.length > 1) return `shared by ${names.join(', ')}`;
  return [`held by ${names}`, ...waiters.map((txn) => `${getTxnName(txn)} waits`)].join(', ');
}

describePicture(() => ({
  [`${view.title}, with every row version`]: [
    ['Row', 'Value', 'Written by', 'Row lock', 'Visible to'],
    ...view.versions.map((version) => [
      view.versions.find(({ rowKey }) => rowKey === version.rowKey)!.name,
      version.value,
      formatWriter(version),
      formatLock(version) || 'none',
      version.readers.map(getTxnName).join(', ') || 'no open transaction',
    ]),
  ],
}));
</script>

<text class="bold" y={top + 16}>
  {truncate(view.title, isWide ? 44 : 40)}{#if isWide && view.title.length < 20}<tspan dx="5">
      with every row version
    </tspan>{/if}
</text>
<rect class="card" y={headerY} width="100%" height={getRowY(view.capacity) - headerY} rx="4" />
<g class="columns" transform="translate(0 {headerY + 15})">
  <text x={x.key}>{view.columns?.[0] ?? 'Row'}</text>
  <text x={x.value}>{view.columns?.[1]}</text>
  <text x={x.writer} dx={isWide ? 0 : 4}>Written by</text>
  <text x={x.lock}>{isWide ? 'Row lock' : 'Lock'}</text>
  <text x={x.readers}>Visible to</text>
</g>
{#each view.versions as version, index (`${version.rowKey} ${version.id}`)}
  {const { id, rowKey, name, value, writer, isNew } = $derived(version)}
  <SharedElement name="{layout} version {rowKey} {id}" x={0} y={getRowY(index)}>
    <g
      class={['version', { obsolete: version.isObsolete }]}
      style:--own={writer === null ? 'var(--ink)' : getTxnInk(writer)}
    >
      <rect class={['band', { current: isNew }]} width="100%" height={rowHeight} />
      {#if name}<line class="rule" x2="100%" />{/if}
      {#if view.columns}
        <text class="key" x={x.key} y="16">{truncate(name, 9)}</text>
        <text class="value" x={x.value} y="16">{truncate(value, 7)}</text>
      {:else}
        <text class="value" x={x.key} y="16">
          {truncate(name ? `${name}: ${value}` : value, isWide ? 66 : 36)}
        </text>
      {/if}
      <text class="writer" x={x.writer} dx={isWide ? 0 : 4} y={rowHeight - 6}>
        {formatWriter(version)}
      </text>
      <text x={x.lock} dx={isWide ? 0 : 4} y={rowHeight - 6}>{formatLock(version)}</text>
    </g>
  </SharedElement>
{:else}
  <text class="empty" x={x.key} y={getRowY(0) + 16}>no rows</text>
{/each}
{#each view.versions.flatMap( ({ rowKey, readers }, index) => readers.map( (txn) => ({ rowKey, txn, index }) ) ) as { rowKey, txn, index } (`${txn} ${rowKey}`)}
  <SharedElement name="{layout} sees {txn} {rowKey}" x={x.readers} y={getRowY(index + 1) - 19.5}>
    <g transform="translate({(txn % 2) * 27})"><TxnChip {txn} /></g>
  </SharedElement>
{/each}

<style>
text {
  font-size: 13.5px;
}
.key {
  font-weight: 700;
}
tspan {
  fill: var(--soft);
  font-weight: 400;
}
.card {
  fill: var(--card);
}
.columns text,
.empty {
  fill: var(--soft);
  font-weight: 600;
}
.band {
  fill: transparent;
}
.current {
  fill: var(--active-wash);
}
.value {
  font-family: var(--mono);
  font-weight: 600;
}
.value,
.writer {
  fill: var(--own);
}
.obsolete .value,
.obsolete .writer {
  fill: var(--soft);
  font-weight: 400;
  text-decoration: line-through;
}
@container (max-width: 679px) {
  text {
    font-size: 12px;
  }
}
@container (max-width: 339px) {
  text {
    letter-spacing: -0.4px;
  }
}
</style>
