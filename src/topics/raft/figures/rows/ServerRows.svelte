<script lang="ts">
import { range } from 'd3-array';
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import LogCell from './LogCell.svelte';
import type { RowView } from './row-view.ts';
import ServerLabel from './ServerLabel.svelte';

/**
 * One row per server: its state, its log, and an HTML column to the right. A parent sets the width
 * of that column as `--aside-width`, and may set `--row-height`.
 */
interface Props extends StageParts {
  rows: readonly RowView[];
  /** Number of log columns. Of a longer log, the last entries are shown. */
  columns: number;
  /** Server that acts in this step, and the sender of its new entries. */
  acting: number | null;
  sender: number | null;
  selected?: number | undefined;
  asideTitle: string;
  aside: Snippet<[server: number]>;
}
const { rows, columns, acting, sender, selected, asideTitle, aside, ...parts }: Props = $props();

/** Number of leading indexes that are not shown. */
const skipped = $derived(Math.max(0, ...rows.map(({ cells }) => cells.length - columns)));
const columnWidth = $derived(100 / columns);
const getX = (index: number): number => (index - 1 - skipped) * columnWidth;
const rowHeight = $derived(100 / rows.length);

function getWarning({ isPartitioned, truncated = [] }: RowView): string | null {
  if (isPartitioned) return 'partitioned';
  if (truncated.length === 0) return null;
  return `truncated ${truncated.length > 2 ? `${truncated.length} entries` : truncated.join(', ')}`;
}

describePicture(() => ({
  Servers: [
    ['Server', 'Role', 'Term', 'Vote', 'Log', 'Commit index'],
    ...rows.map((row) => [
      row.name,
      [row.role, getWarning(row)].filter(Boolean).join(', '),
      row.term,
      row.vote || 'none',
      row.cells
        .slice(skipped)
        .map(({ index, term, command }) => `index ${index}: ${command}, term ${term}`)
        .join('; ') || 'empty',
      row.applied ? `${row.commit}, ${row.applied}` : row.commit,
    ]),
  ],
}));
</script>

<div class="rows" class:dense={columns > 5} style:--rows={rows.length}>
  <Stage height={64 * rows.length} {...parts}>
    {#snippet picture()}
      <text class="heading server" y="-6">Server</text>
      {#each range(skipped + 1, skipped + columns + 1) as index (index)}
        <text class="index" x="{getX(index) + columnWidth / 2}%" y="-6">
          <tspan>index&nbsp;</tspan>{index}
        </text>
      {/each}
      {#each rows as row, server (server)}
        {@const box = { y: `${server * rowHeight}%`, height: `${rowHeight * 0.95}%` }}
        {@const warning = getWarning(row)}
        <g class="row" class:acting={server === acting} data-name="server-{row.name}">
          <rect class="ground server" {...box} width="170" rx="3" />
          <rect class="ground" {...box} width="100%" />
          {#if server === selected}<rect class="selection server" {...box} rx="3" />{/if}
          <svg y="{(server + 0.475) * rowHeight}%" overflow="visible">
            <g class="server"><g data-shared-id="server {server}"><ServerLabel {row} /></g></g>
            {#each range(columns) as column (column)}
              <rect
                class="slot"
                x="{(column + 0.03) * columnWidth}%"
                y="-27"
                width="{columnWidth * 0.94}%"
                height="38"
                rx="3"
              />
            {/each}
            {#each row.cells.slice(skipped) as cell (cell.id)}
              <LogCell
                {cell}
                x={getX(cell.index)}
                width={columnWidth}
                isCommitted={cell.index <= row.commit}
                name="entry {cell.id} {server}"
                from={server === acting && sender !== null
                  ? `entry ${cell.id} ${sender}`
                  : undefined}
              />
            {/each}
            <rect class="commit" y="12.5" width="{Math.max(0, getX(row.commit + 1))}%" height="3" />
            <text class="note" x="2" y="26">
              commitIndex {row.commit}{row.applied && !warning ? `, ${row.applied}` : ''}
            </text>
            {#if warning}<text class="note warning" x="99%" y="26">{warning}</text>{/if}
          </svg>
        </g>
      {/each}
    {/snippet}
  </Stage>
  <div class="asides">
    <span class="heading">{asideTitle}</span>
    {#each rows as row, server (server)}
      <div
        class="extra"
        class:acting={server === acting}
        role="group"
        aria-label="Server {row.name}"
      >
        {@render aside(server)}
      </div>
    {/each}
  </div>
  {#each rows as row, server (server)}
    {#if row.isPartitioned}<div class="partition" style:--server={server}></div>{/if}
  {/each}
</div>

<style>
.rows {
  --labels: max(126px, 42px + 5.9 * var(--min-font, 0px));
  --header: 20px;
  --row: var(--row-height, 64px);
  position: relative;
  padding-top: var(--header);
}
.rows > :global(.sheet) {
  height: calc(var(--rows) * var(--row)) !important;
  margin: 0 var(--aside-width) 0 var(--labels);
}
.server {
  transform: translateX(calc(-1 * var(--labels)));
}
.heading {
  font-size: 13px;
  font-weight: 700;
}
.rows .index {
  font-size: 12.5px;
  fill: var(--soft);
  text-anchor: middle;
}
.ground {
  fill: var(--well);
}
.acting .ground {
  fill: var(--active-wash);
}
.slot {
  fill: var(--board);
  opacity: 0.6;
}
.selection {
  width: calc(var(--labels) - 3px);
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
.commit {
  fill: var(--ink);
}
.rows .note {
  font-size: 12px;
}
.rows .warning {
  fill: var(--danger-ink);
  font-weight: 700;
  text-anchor: end;
}
.asides {
  position: absolute;
  inset: 0 0 auto auto;
  width: var(--aside-width);
}
.asides .heading {
  display: block;
  height: var(--header);
  padding-left: 12px;
  line-height: 18px;
  white-space: nowrap;
}
.extra {
  display: flow-root;
  height: calc(0.95 * var(--row));
  margin-bottom: calc(0.05 * var(--row));
  border-radius: 0 3px 3px 0;
  background: var(--well);
}
.extra.acting {
  background: var(--active-wash);
}
.partition {
  position: absolute;
  inset: calc(var(--header) + var(--server) * var(--row) - 2px) -3px auto;
  height: calc(0.95 * var(--row) + 5px);
  border: 2px dashed var(--danger);
  border-radius: 5px;
  pointer-events: none;
}
.dense {
  --cell-font: 12px;
}
@container (max-width: 599px) {
  .rows {
    --labels: 108px;
    --cell-font: 12px;
  }
  .dense {
    --term-word: none;
  }
  .dense .index tspan {
    display: none;
  }
}
</style>
