<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { formatSeat } from '../engine/wording.ts';
import { type gameEngine, MAX_BEN_BOOKINGS } from '../games/rules.ts';
import PhonesPicture from './picture/PhonesPicture.svelte';

/** The phones with a network that the player operates, and the player's progress. */
const stage = getStage<typeof gameEngine>();
const { frame, frames, controller } = $derived(stage);
const { shownSeats, clients } = $derived(frame.state);
</script>

<p>
  <span>Ada’s phone has shown <b>{shownSeats.map(formatSeat).join(', ')}</b></span>
  <span>Ben’s bookings left: <b>{MAX_BEN_BOOKINGS - clients[1].editCount}</b></span>
</p>
<PhonesPicture history={frames.slice(0, frame.index + 1)} act={controller?.act} />

<style>
p {
  display: grid;
  margin: 0 0 6px;
  font-size: 14px;
}
@container (min-width: 620px) {
  p {
    grid-template-columns: 1fr auto;
  }
}
</style>
