<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { NAMES } from '../../engine/wording.ts';
import { getCentre, getSeatBox, toAttributes } from './layout.ts';
import type { Booking } from './view.ts';

/** Four seats, with a booking on top of each seat that is taken. */
interface Props {
  /** Prefix of the shared IDs. */
  name: string;
  box: Box;
  bookings: readonly Booking[];
}
const { name, box, bookings }: Props = $props();
const boxes = $derived([0, 1, 2, 3].map((seat) => getSeatBox(box, seat)));
const baseline = $derived(box.y + box.height - 8);
</script>

{#each boxes as seatBox, seat (seat)}
  <rect class="free" {...toAttributes(seatBox)} rx="4" />
  {#if !bookings.some((booking) => booking.seat === seat)}
    <text class="note centred" x={getCentre(seatBox)} y={box.y + 16}>{seat + 1}</text>
    <text class="note centred" x={getCentre(seatBox)} y={baseline}>free</text>
  {/if}
{/each}
{#each bookings as { key, seat, holder, isPending, isOverwrite } (key)}
  {@const seatBox = boxes[seat]!}
  <g
    class={isPending ? 'pending' : 'confirmed'}
    class:overwrite={isOverwrite}
    data-shared-id="{name} {key}"
    data-booking="{NAMES[holder]} {seat + 1}"
  >
    <rect {...toAttributes(seatBox)} rx="4" />
    <text class="detail centred" x={getCentre(seatBox)} y={box.y + 16}>{seat + 1}</text>
    <text class="title centred" x={getCentre(seatBox)} y={baseline}>{NAMES[holder]}</text>
  </g>
{/each}

<style>
.free {
  fill: var(--paper);
  stroke: var(--edge);
}
g.overwrite.overwrite rect {
  stroke: var(--danger);
  stroke-width: 3;
}
</style>
