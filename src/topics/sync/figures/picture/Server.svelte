<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import type { Box } from '#drawing/sketch/boxes.ts';
import { listHeads } from '../../engine/seats.ts';
import { getLastId, listStoredChanges } from '../../engine/state.ts';
import { hasRow, SYSTEM_TABLE } from '../../engine/systems.ts';
import { CLIENT_IDS, type SeatRange, type SyncEvent, type SyncState } from '../../engine/types.ts';
import { formatChangeNumber, NAMES } from '../../engine/wording.ts';
import CardList from './CardList.svelte';
import ConvexStages from './ConvexStages.svelte';
import { getCentre, getRight, getSeatBox, type Layout, percent, toAttributes } from './layout.ts';
import RowVersions from './RowVersions.svelte';
import SeatRow from './SeatRow.svelte';
import { listBookings, listLogCards } from './view.ts';

/** The server's seats and log, and the state that is particular to the system. */
interface Props {
  sync: SyncState;
  /** Event of the latest step; absent in the first frame. */
  event: SyncEvent | undefined;
  layout: Layout;
}
const { sync, event, layout }: Props = $props();

const { frame, seats, log, stages } = $derived(layout.server);
const left = $derived(percent(seats.x + 0.3));
const isWide = $derived(layout.name === 'wide');
const notesY = $derived(seats.y + seats.height);
/** Distance between the two lines under the seats. */
const pitch = $derived(isWide ? 19 : 15.5);
const systemName = $derived(
  hasRow(sync.config) ? 'PostgreSQL' : SYSTEM_TABLE[sync.config.system].name,
);
const isRunning = $derived(sync.clients.some(({ running }) => running));

function describeServer(state: SyncState): readonly [heading: string, value: string] {
  switch (state.config.system) {
    case 'replicache': {
      const lastIds = CLIENT_IDS.filter((id) => getLastId(state, id) > 0).map((id) =>
        formatChangeNumber(id, getLastId(state, id)),
      );
      return ['Last change applied', lastIds.join(', ') || 'none'];
    }
    case 'convex':
      return ['Running mutations', 'none'];
    case 'electric': {
      const names = NAMES.filter((_, id) => state.clients[id]!.isWatching);
      return ['Long polls held open', names.join(', ') || 'none'];
    }
    case 'livestore':
      return ['Next push must start', `with event e${state.log.length + 1}`];
    case 'automerge':
      return ['For each seat, the', 'highest counter wins'];
    case 'simpleton':
      return ['Latest changes', listHeads(state.log).join(', ') || 'none'];
  }
}

/** Places the label of a read set inside its bar, or beside the bar of a single seat. */
function placeLabel(bar: Box, [first, last]: SeatRange): Record<string, string | number> {
  if (first < last) return { x: getCentre(bar), 'text-anchor': 'middle' };
  return first < 2
    ? { x: getRight(bar), dx: 4 }
    : { x: percent(bar.x), dx: -4, 'text-anchor': 'end' };
}
const [heading, value] = $derived(describeServer(sync));
</script>

<g data-place="server">
  <rect class="well" {...toAttributes(frame)} rx="8" />
  <svg x={left} y={frame.y} overflow="visible">
    {#if isWide}
      <g transform="translate(15 32)"><Machine width={30} isHeadOnly /></g>
      <text class="name" x="38" y="30">Server</text>
      <text class="note" x="38" y="46">{systemName}</text>
    {:else}
      <g transform="translate(9 11)"><Machine width={18} isHeadOnly /></g>
      <text class="name" x="23" y="16">Server</text>
      <text class="note" x="76" y="16">{systemName}</text>
    {/if}
  </svg>
  <SeatRow
    name="{layout.name} server seat"
    box={seats}
    bookings={listBookings(sync, listStoredChanges(sync))}
  />
  {#if stages}
    <ConvexStages {sync} {event} {layout} {stages} {pitch} />
  {:else if !hasRow(sync.config)}
    {#if !isRunning}
      <text class="note" x={left} y={notesY + pitch - 1}>{heading}</text>
      <text class="detail" x={left} y={notesY + 2 * pitch - 3}>{value}</text>
    {/if}
    {#each sync.clients as { running }, id (id)}
      {#if running}
        {const y = $derived(notesY + 3 + pitch * id)}
        {const range = $derived(getSeatBox({ ...seats, y, height: pitch - 1 }, ...running.readSet))}
        <g data-shared-id="{layout.name} read set {id}">
          <rect class="read-set" {...toAttributes(range)} rx="3" />
          <text class="detail" {...placeLabel(range, running.readSet)} y={y + pitch / 2 + 4}>
            {NAMES[id]} read
          </text>
        </g>
      {/if}
    {/each}
  {/if}
  {#if hasRow(sync.config)}
    <RowVersions {sync} {layout} />
  {:else}
    <text class="note" x={percent(log.x)} y={log.y - 7}>Log</text>
    <text class="note" x={getRight(log)} y={log.y - 7} text-anchor="end">
      version {sync.log.length}
    </text>
    <CardList name="{layout.name} log" box={log} cards={listLogCards(sync)} />
  {/if}
</g>

<style>
.read-set {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-width: 1.5;
}
</style>
