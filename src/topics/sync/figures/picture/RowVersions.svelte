<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { Box } from '#drawing/sketch/boxes.ts';
import { listLostBookings } from '../../engine/lost-bookings.ts';
import { getHolder } from '../../engine/seats.ts';
import { getTable, listStoredChanges } from '../../engine/state.ts';
import type { SyncState } from '../../engine/types.ts';
import { listSeats } from './describe-phones.ts';
import { getCentre, getRight, getSeatBox, type Layout, percent, toAttributes } from './layout.ts';
import { COLOUR_CLASSES, listBookings } from './view.ts';

/** The latest versions of the row, and the copies of its document in the write-ahead log. */
const { sync, layout }: { sync: SyncState; layout: Layout } = $props();

const ROW_PITCH_PX = 25;
const WAL_PLACES = 2;

const { seats, log } = $derived(layout.server);
const live = $derived(sync.log.length);
const versions = $derived(Array.from({ length: live + 1 }, (_, version) => version));
const shown = $derived(versions.slice(-Math.floor((log.height + 2) / ROW_PITCH_PX)));
const dropped = $derived(listLostBookings(sync).filter(({ winner }) => !winner));
const walY = $derived(seats.y + seats.height + (layout.name === 'wide' ? 17 : 11));

const listLostSeats = (version: number): readonly number[] =>
  dropped
    .filter(({ loser }) => listStoredChanges(sync, version).includes(loser))
    .map(({ seat }) => seat);

describePicture(() => ({
  'Row versions': versions.map(
    (version) =>
      `${version}, ${version === live ? 'live' : 'dead'}: ${listSeats(listBookings(sync, listStoredChanges(sync, version)))}`,
  ),
}));
</script>

{#snippet drawDocument(box: Box, version: number, lostSeats: readonly number[] = [])}
  {#each [...getTable(sync, version)] as value, seat (seat)}
    {const cell = $derived(getSeatBox(box, seat))}
    {const holder = $derived(getHolder(value))}
    <g
      class={[
        holder !== null && COLOUR_CLASSES[holder],
        lostSeats.includes(seat) ? 'lost' : holder === null ? 'free' : 'confirmed',
      ]}
    >
      <rect class="shape" {...toAttributes(cell)} rx="2" />
      {#if holder !== null}
        <text class="title centred" x={getCentre(cell)} y={box.y + box.height / 2 + 4.5}>
          {value}
        </text>
      {/if}
    </g>
  {/each}
{/snippet}

<text class="title" x={percent(seats.x + 0.3)} y={walY}>WAL</text>
<text class="note" x={getRight(seats)} y={walY} text-anchor="end">
  {live === 0 ? 'no UPDATE yet' : `${live} whole ${live === 1 ? 'copy' : 'copies'}`}
</text>
{#each versions.slice(1).slice(-WAL_PLACES) as version, i (version)}
  <g data-shared-id="{layout.name} wal {version}" data-from="{layout.name} log">
    {@render drawDocument(
      { x: seats.x + seats.width * 0.53 * i, y: walY + 4, width: seats.width * 0.47, height: 16 },
      version,
    )}
  </g>
{/each}

<text class="title" x={percent(log.x)} y={log.y - 5}>Row versions</text>
<rect class="tray" {...toAttributes(log)} rx="4" data-shared-id="{layout.name} log" />
{#each shown as version, i (version)}
  {const y = $derived(log.y + 2 + ROW_PITCH_PX * i)}
  <g data-shared-id="{layout.name} row {version}" data-from="{layout.name} row {version - 1}">
    <text class={version === live ? 'title' : 'note'} x={percent(log.x)} dx="5" y={y + 15}>
      v{version}
      {version === live ? 'live' : 'dead'}
    </text>
    {@render drawDocument(
      { x: log.x + log.width * 0.44, y, width: log.width * 0.54, height: 21 },
      version,
      listLostSeats(version),
    )}
  </g>
{/each}

<style>
.tray {
  fill: var(--ink);
  fill-opacity: 0.06;
}
.free rect {
  fill: var(--paper);
  stroke: var(--edge);
}
</style>
