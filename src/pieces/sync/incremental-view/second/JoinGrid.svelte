<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getId, getMatchId, listBlocks, PARTS } from './block-view.ts';
import { SHOWS, type ViewState } from './engine.ts';
import type { Match, Row, Table } from './join.ts';

/** The join as a grid, with a row per booking and a column per show, in four blocks. */
const { now, changedPairs }: { now: ViewState; changedPairs: readonly Match[] } = $props();

const COLUMNS = { old: { left: 0.27, width: 0.4 }, changes: { left: 0.685, width: 0.315 } };
const ROWS = { old: { top: 68, height: 132 }, changes: { top: 205, height: 66 } };
const LABEL_HEIGHT = 21;
const ROW_HEIGHT = 22;

function placeColumn(part: keyof Table, show: Row) {
  const width = COLUMNS[part].width / now.shows[part].length;
  return {
    left: COLUMNS[part].left + now.shows[part].indexOf(show) * width + 0.003,
    width: width - 0.006,
  };
}
const placeRow = (part: keyof Table, booking: Row) => ({
  y: ROWS[part].top + LABEL_HEIGHT + now.bookings[part].indexOf(booking) * ROW_HEIGHT,
  height: ROW_HEIGHT - 2,
});
function getSign(part: keyof Table, { weight }: Row): string {
  if (part === 'old') return '';
  return weight > 0 ? '+' : '−';
}

describePicture(() =>
  Object.fromEntries(
    PARTS.flatMap((part) => {
      const name = part === 'old' ? 'Old' : 'Changed';
      return [
        [
          `${name} shows`,
          now.shows[part].map((row) => `${getSign(part, row)}${SHOWS[row.show]} in ${row.value}`),
        ],
        [
          `${name} bookings`,
          now.bookings[part].map(
            (row) => `${getSign(part, row)}#${row.value} for ${SHOWS[row.show]}`,
          ),
        ],
      ];
    }),
  ),
);
</script>

<g class="join">
  {#each PARTS as part (part)}
    {const { left, width } = $derived(COLUMNS[part])}
    {const tone = $derived(part === 'old' ? 'data' : 'plain')}
    <text class="small" x={toPercent(left + width / 2)} y="13" text-anchor="middle">
      {part === 'old' ? 'Old' : 'Changed'} shows
    </text>
    {#if part === 'old'}
      <text class="small" y={ROWS.old.top + 15}>Old bookings</text>
    {:else}
      <text class="small" y={ROWS.changes.top + 5}>
        Changed <tspan x="0" dy="13">bookings</tspan>
      </text>
    {/if}
    {#each now.shows[part] as show (getId(show))}
      <DataCell
        name="show {getId(show)}"
        {...placeColumn(part, show)}
        y={20}
        height={42}
        {tone}
        heading="{getSign(part, show)}{SHOWS[show.show]}"
        text={show.value}
      />
    {:else}
      <DataCell name="no shows" {left} {width} y={20} height={42} tone="empty" text="none" />
    {/each}
    {#each now.bookings[part] as booking (getId(booking))}
      <DataCell
        name="booking {getId(booking)}"
        left={0.002}
        width={0.253}
        {...placeRow(part, booking)}
        {tone}
        text="{getSign(part, booking)} #{booking.value} {SHOWS[booking.show]}"
      />
    {/each}
  {/each}
  {#each listBlocks(now, changedPairs) as { block, name, isOld, isActive, matches } (block.join())}
    {const [rows, columns] = $derived(block)}
    {const { left, width } = $derived(COLUMNS[columns])}
    <rect
      class={['block', { 'is-old': isOld, 'is-active': isActive }]}
      x={toPercent(left)}
      y={ROWS[rows].top}
      width={toPercent(width)}
      height={ROWS[rows].height}
      rx="4"
    />
    <text
      class="small"
      x={toPercent(left + width / 2)}
      y={ROWS[rows].top + 15}
      text-anchor="middle"
    >
      {name}
    </text>
    {#each now.bookings[rows] as booking (getId(booking))}
      {const y = $derived(placeRow(rows, booking).y + (ROW_HEIGHT - 2) / 2)}
      <line class="rule" x1={toPercent(left)} x2={toPercent(left + width)} y1={y} y2={y} />
    {/each}
    {#each matches as match (getMatchId(match))}
      <DataCell
        name="match {getMatchId(match)}"
        {...placeColumn(columns, match.show)}
        {...placeRow(rows, match.booking)}
        tone={match.tone}
        text={match.text}
      />
    {/each}
  {/each}
</g>

<style>
.block {
  fill: var(--card);
}
.block.is-old {
  fill: var(--well);
}
.block.is-active {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
@container (max-width: 559px) {
  .join {
    --stage-label: 13px;
  }
}
</style>
