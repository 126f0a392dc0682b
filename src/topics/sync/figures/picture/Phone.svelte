<script lang="ts">
import type { ClientId, SyncEvent, SyncState } from '../../engine/types.ts';
import { NAMES } from '../../engine/wording.ts';
import CardList from './CardList.svelte';
import { getCentre, getRight, type Layout, percent, toAttributes } from './layout.ts';
import Pill from './Pill.svelte';
import RebaseNotes from './RebaseNotes.svelte';
import SeatRow from './SeatRow.svelte';
import { COLOUR_CLASSES, findFocus, listPhoneCards, listScreenBookings } from './view.ts';

/** A phone: its seats, above the list of confirmed and pending changes that produces them. */
interface Props {
  sync: SyncState;
  event: SyncEvent | undefined;
  id: ClientId;
  layout: Layout;
}
const { sync, event, id, layout }: Props = $props();

const { frame, seats, bookButton, list } = $derived(layout.phones[id]);
const { isOnline } = $derived(sync.clients[id]);
const rebase = $derived(event?.kind === 'rebase' && event.client === id ? event : undefined);
const isWide = $derived(layout.name === 'wide');
const name = $derived(`${layout.name} ${id}`);
/** Middle of the row with the name and the switch. */
const titleY = $derived(isWide ? 34 : 20);
</script>

<g data-place={NAMES[id]} class={{ offline: !isOnline }}>
  <rect class="case" {...toAttributes(frame)} rx={isWide ? 20 : 14} />
  {#if isWide}
    <svg x={getCentre(frame)} y="9" overflow="visible">
      <rect class="speaker" x="-20" width="40" height="5" rx="2.5" />
    </svg>
  {/if}
  <svg class={COLOUR_CLASSES[id]} x={percent(list.x)} y={titleY} overflow="visible">
    {#if isWide}
      <g class="person">
        <path d="M0 13V9q0-9 10-9t10 9v4z" />
        <circle cx="10" cy="-7" r="6.5" />
      </g>
    {/if}
    <text class="name holder" x={isWide ? 25 : 0} y="5.5">{NAMES[id]}</text>
  </svg>
  <svg x={getRight(list)} y={titleY} overflow="visible">
    <rect class="track" x="-32" y="-8.5" width="32" height="17" rx="8.5" />
    <circle class="knob" cx={isOnline ? -8.5 : -23.5} r="6.5" />
    {#if isWide}
      <text class="note status" x="-36" y="4" text-anchor="end">
        {isOnline ? 'online' : 'offline'}
      </text>
    {/if}
  </svg>
  <SeatRow name="{name} seat" box={seats} bookings={listScreenBookings(sync, id)} />
  <Pill box={bookButton} text={isWide ? 'Book any seat' : 'Any seat'} />
  {#if isWide}
    <text class="note" x={percent(list.x)} y={list.y - 7}>
      {sync.protocol.ordersByClock ? 'Changes' : 'Changes, in order'}
    </text>
  {/if}
  <CardList
    name="{name} list"
    box={list}
    cards={listPhoneCards(sync, id)}
    source="{layout.name} log"
    focus={rebase && findFocus(sync, rebase)}
  />
  {#if isWide && rebase}<RebaseNotes {sync} event={rebase} {layout} />{/if}
</g>

<style>
.case {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 4;
}
.speaker {
  fill: var(--ink);
}
.person {
  fill: var(--wash);
  stroke: var(--line);
  stroke-width: 1.5;
}
.track {
  fill: var(--accent);
}
.knob {
  fill: var(--card);
}
.offline .track {
  fill: var(--danger);
}
g.offline text.status {
  fill: var(--danger-ink);
  font-weight: 700;
}
</style>
