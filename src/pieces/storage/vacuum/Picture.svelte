<script lang="ts">
import { formatCount } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { MAX_PAGES, type vacuumEngine } from './engine.ts';
import Partitions from './Partitions.svelte';
import Released from './Released.svelte';
import { OLD_PAGES } from './retention.ts';
import Scans from './Scans.svelte';
import { describeObstacle, listFreeSpace, listSlots } from './view.ts';

/** The table's file with one column for each page, and below it the free space map. */
const stage = getStage<typeof vacuumEngine>();
const { frame, frames, previous } = $derived(stage);
const { config, table, scans } = $derived(frame.state);

const RETENTION_ACTIONS = {
  batches: [
    [{ type: 'vacuum' }, 'VACUUM'],
    [{ type: 'full' }, 'VACUUM FULL'],
    [{ type: 'expire' }, 'Delete 7 old rows'],
  ],
  partitions: [[{ type: 'drop' }, 'DROP TABLE old_rows']],
} as const;
const actions = $derived([
  [{ type: 'purge' }, `Delete all but ${config.survivor}`],
  [{ type: 'delete' }, 'Delete last row'],
  config.isBloated
    ? ([{ type: 'insert', count: 1 }, 'Insert 1 row'] as const)
    : ([{ type: 'update' }, 'Update first rows'] as const),
  [{ type: 'insert', count: 21 }, 'Insert 21 rows'],
  [{ type: 'vacuum' }, 'VACUUM'],
  [{ type: 'full' }, 'VACUUM FULL'],
  table.hasOpenTransaction
    ? ([{ type: 'end' }, 'End transaction'] as const)
    : ([{ type: 'begin' }, 'Begin transaction'] as const),
] as const);

/** The columns fill the picture at the run's largest frame. */
const columns = $derived(
  Math.min(MAX_PAGES, Math.max(...frames.map(({ state }) => state.table.pages.length))),
);
const hasTransaction = $derived(frames.some(({ state }) => state.table.hasOpenTransaction));
const size = $derived(table.pages.length);
const oldSize = $derived(frame.state.before.pages.length);
const isPartitioned = $derived(config.retention === 'partitions');
/** Number of columns that a dropped partition has left empty. */
const offset = $derived(isPartitioned ? columns - size : 0);
const obstacle = $derived(describeObstacle(frame.state));

describePicture(() => {
  const slots = listSlots(frame.state);
  const pages = listFreeSpace(frame.state)
    .slice(0, size)
    .map((free, page) => {
      const rows = slots.flatMap((row) => row[page] ?? []);
      const dead = rows.filter(({ tone }) => tone === 'dead' || tone === 'b').length;
      return [page + 1, rows.length - dead, dead, free ?? 'unknown'];
    });
  return {
    'Open transaction': table.hasOpenTransaction && 'yes',
    Note: obstacle,
    Partitions: isPartitioned && (offset > 0 ? 'new_rows' : 'old_rows and new_rows'),
    'Pages returned to the operating system': oldSize > size && oldSize - size,
    [`Table file of ${8 * size} kB`]: [
      ['Page', 'Live rows', 'Dead rows', 'Free slots in the free space map'],
      ...pages,
    ],
  };
});
</script>

<Stage height={config.retention === 'batches' ? 320 : 296} panelWidth={320} isPanelBrief>
  {#snippet picture()}
    <text class="lane" y="14">
      {isPartitioned ? 'Table' : 'Table file'}: {formatCount(size, 'page')}, {8 * size} kB{oldSize >
      size
        ? ` (was ${8 * oldSize} kB)`
        : ''}
    </text>
    {#if table.hasOpenTransaction}
      <text class="small is-wide-only" x="100%" y="14" text-anchor="end">
        a transaction is open
      </text>
    {/if}
    {#each { length: columns }, page (page)}
      {const centre = $derived(toPercent((page + 0.5) / columns))}
      <rect
        class={page >= offset && page < offset + size ? 'page' : 'absent'}
        x={toPercent(page / columns + 0.002)}
        y="22"
        width={toPercent(1 / columns - 0.004)}
        height="198"
        rx="4"
      />
      {#if page >= offset && page < offset + size}
        <text class="small" x={centre} y="38" text-anchor="middle">
          <tspan class="is-wide-only">page{' '}</tspan>{(isPartitioned ? page % OLD_PAGES : page) +
            1}
        </text>
      {:else if page >= oldSize}
        <svg x={centre} y="121" overflow="visible">
          <text class="small" transform="rotate(-90)" y="4" text-anchor="middle">
            not in the file
          </text>
        </svg>
      {/if}
    {/each}
    {#if oldSize > size}<g data-shared-id="released">
        <Released state={frame.state} {columns} />
      </g>{/if}
    <Cells
      title={null}
      name="row"
      rows={listSlots(frame.state)}
      columns={columns - offset}
      left={offset / columns}
      y={45}
      rowHeight={25}
      gap={0.018}
      hasHollowSlots
    />
    {#if obstacle}<text class="obstacle" x="100%" y="237">{obstacle}</text>{/if}
    {#if isPartitioned}<Partitions isDropped={offset > 0} y={227} />
    {:else if config.retention}<Scans
        {scans}
        isLastNew={scans.length > previous.state.scans.length}
        {columns}
        y={245}
      />
    {:else}
      <text class="small" y="260">Free space map, updated by VACUUM</text>
      {#each listFreeSpace(frame.state) as free, page (page)}
        <rect
          class="page"
          x={toPercent(page / columns + 0.002)}
          y="268"
          width={toPercent(1 / columns - 0.004)}
          height="24"
          rx="4"
        />
        <text class="small" x={toPercent((page + 0.5) / columns)} y="284" text-anchor="middle">
          {free ?? '?'}<tspan class="is-wide-only">{' '}free</tspan>
        </text>
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves actions={config.retention ? RETENTION_ACTIONS[config.retention] : actions} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'live'],
        ['active', 'new'],
        ['edge', 'dead'],
        ...(hasTransaction ? [['pink', 'dead, but the transaction sees it'] as const] : []),
      ]}
    >
      <LegendItem meaning="free">
        <rect class="free" x="-7" y="-7" width="14" height="14" rx="3" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.page {
  fill: var(--card);
  stroke: var(--edge);
}
.free {
  fill: var(--card);
  stroke: var(--edge);
  stroke-dasharray: 2 3;
}
.absent {
  fill: none;
  stroke: var(--rule);
}
.obstacle {
  fill: var(--danger-ink);
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: end;
}
</style>
