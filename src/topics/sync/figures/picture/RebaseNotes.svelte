<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { listReruns, type UpdateEvent } from '../../engine/rebase.ts';
import type { SyncState } from '../../engine/types.ts';
import { layOutCards } from './card-rows.ts';
import { getRight, getSeatBox, type Layout, percent } from './layout.ts';
import { COLOUR_CLASSES, findFocus, listPhoneCards } from './view.ts';

/** Points out the entry that a rebase has put first, the change that it has rerun, and a moved seat. */
interface Props {
  sync: SyncState;
  event: UpdateEvent;
  layout: Layout;
}
const { sync, event, layout }: Props = $props();

const { client } = $derived(event);
const { seats, list, down } = $derived(layout.phones[client]);
const focus = $derived(findFocus(sync, event));
const { rows } = $derived(layOutCards(listPhoneCards(sync, client), list, focus));
const entry = $derived(
  rows.findLast(
    ({ card, index }) =>
      card.tone !== 'pending' && index >= event.formerCursor && card.author !== client,
  ),
);
const rerun = $derived(rows.find(({ index }) => index === focus));
const move = $derived(listReruns(sync, event)[0]);
/** A queue of several messages reaches down to the list. */
const hasRoom = $derived(sync.clients[client].down.length < 2);
const edge = $derived(client === 0 ? percent(down.x) : getRight(down));
const direction = $derived(client === 0 ? 1 : -1);
const getMiddle = (seat: number): number => {
  const { x, width } = getSeatBox(seats, seat);
  return x + width / 2;
};
</script>

{#snippet note(author: 0 | 1, { y, height }: Box, text: string)}
  <g class={COLOUR_CLASSES[author]}>
    <svg x={edge} y={y + height / 2} overflow="visible">
      <path class="tip" d="M0 0l9-5v10z" transform="scale({direction} 1)" />
      <text class="title holder" x={12 * direction} y="4.5" text-anchor={client ? 'end' : 'start'}>
        {text}
      </text>
    </svg>
  </g>
{/snippet}

{#if hasRoom && entry}{@render note(entry.card.author, entry.box, 'goes first')}{/if}
{#if hasRoom && rerun}
  {@render note(client, rerun.box, sync.config.sends === 'intent' ? 'runs again' : 'reapplied')}
{/if}
{#if move?.formerSeat !== undefined && move.seat !== undefined}
  {const [from, to] = $derived([getMiddle(move.formerSeat), getMiddle(move.seat)])}
  {const span = $derived({
    x: Math.min(from, to),
    y: seats.y - 17,
    width: Math.abs(to - from),
    height: 14,
  })}
  <g class={COLOUR_CLASSES[client]}>
    <svg
      x={percent(span.x)}
      y={span.y}
      width={percent(span.width)}
      height={span.height}
      viewBox="0 0 10 10"
      preserveAspectRatio="none"
      overflow="visible"
    >
      <path
        class="arc"
        d={from < to ? 'M0 10C0-2 10-2 10 6' : 'M10 10C10-2 0-2 0 6'}
        vector-effect="non-scaling-stroke"
      />
    </svg>
    <svg x={percent(to)} y={seats.y} overflow="visible"><path class="tip" d="M0-1l-5-8h10z" /></svg>
    {#if Math.max(move.formerSeat, move.seat) < 2}
      <text class="title holder" x={getRight(span)} dx="10" y={seats.y - 6}>moved</text>
    {/if}
  </g>
{/if}

<style>
.tip {
  fill: var(--line);
}
.arc {
  fill: none;
  stroke: var(--line);
  stroke-width: 2;
}
</style>
