<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { NAMES } from '../../engine/wording.ts';
import Chair from './Chair.svelte';
import { getCentre, getSeatBox, toAttributes } from './layout.ts';
import { type Booking, COLOUR_CLASSES } from './view.ts';

/** Four seats. A seat that is taken has its holder's colour, and their name below it. */
interface Props {
  /** Prefix of the shared IDs. */
  name: string;
  box: Box;
  bookings: readonly Booking[];
}
const { name, box, bookings }: Props = $props();

const NAME_HEIGHT_PX = 17;
const boxes = $derived([0, 1, 2, 3].map((seat) => getSeatBox(box, seat)));
const chairHeight = $derived(box.height - NAME_HEIGHT_PX);
</script>

{#snippet chair(seat: number, textClass: string)}
  <g class="shape"><Chair {...toAttributes({ ...boxes[seat]!, height: chairHeight })} /></g>
  <text class="{textClass} centred" x={getCentre(boxes[seat]!)} y={box.y + chairHeight * 0.3 + 5}>
    {seat + 1}
  </text>
{/snippet}

{#each boxes as _, seat (seat)}
  <g class={['free', { taken: bookings.some((booking) => booking.seat === seat) }]}>
    {@render chair(seat, 'note')}
  </g>
{/each}
{#each bookings as { key, seat, holder, isPending, isOverwrite } (key)}
  {const seatBox = $derived(boxes[seat]!)}
  <g
    class={[COLOUR_CLASSES[holder], isPending ? 'pending' : 'confirmed']}
    data-shared-id="{name} {key}"
    data-booking="{NAMES[holder]} {seat + 1}"
  >
    {#if isOverwrite}
      <rect
        class="overwrite"
        {...toAttributes({ ...seatBox, y: box.y - 3, height: box.height + 3 })}
        rx="4"
      />
    {/if}
    {@render chair(seat, 'title')}
    <text class="title centred holder" x={getCentre(seatBox)} y={box.y + box.height - 4}>
      {NAMES[holder]}
    </text>
  </g>
{/each}

<style>
.free .shape {
  fill: var(--card);
  stroke: var(--edge);
}
/* An outline stays below a booking, so that no gap appears while the booking arrives. */
.taken .shape {
  stroke-opacity: 0.25;
}
.taken text {
  display: none;
}
.overwrite {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2.5;
}
</style>
