<script lang="ts">
import { NAMES } from '../../engine/wording.ts';
import type { Booking } from '../picture/view.ts';

/** Four small seats, for a row of a panel. */
const { bookings }: { bookings: readonly Booking[] } = $props();
</script>

<span class="seats">
  {#each [0, 1, 2, 3] as seat (seat)}
    {const booking = $derived(bookings.find((each) => each.seat === seat))}
    <span
      class={{
        taken: booking,
        ben: booking?.holder === 1,
        predicted: booking?.isPending,
        overwrite: booking?.isOverwrite,
      }}
    >
      {booking ? NAMES[booking.holder] : seat + 1}
    </span>
  {/each}
</span>

<style>
.seats {
  display: flex;
  flex: none;
  gap: 2px;
  font-size: 13px;
}
.seats > span {
  width: 2.4em;
  border: 1px solid var(--edge);
  border-radius: 3px;
  color: var(--soft);
  line-height: 19px;
  text-align: center;
  white-space: nowrap;
}
.seats > .taken {
  --colour: var(--blue);
  background: var(--colour);
  color: var(--on-value);
  font-weight: 700;
}
.seats > .ben {
  --colour: var(--pink);
}
.seats > .predicted {
  border: 1px dashed var(--ink);
  background: color-mix(in oklab, var(--colour) 30%, var(--card));
  color: var(--ink);
}
.seats > .overwrite {
  border-color: var(--danger);
  box-shadow: 0 0 0 1px var(--danger);
}
</style>
