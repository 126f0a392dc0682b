<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawButtons, drawFlow } from './draw.ts';
import { CITIES, type flowEngine, formatWeight, runQuery, SHOWS } from './engine.ts';

const stage = getStage<typeof flowEngine>();
const { state } = $derived(stage.frame);
const oldest = $derived(
  Math.max(
    0,
    state.bookings.findIndex(({ isDeleted }) => !isDeleted),
  ),
);
const rows = $derived(
  CITIES.map((city) => {
    const [stored, actual] = [state.view[city], runQuery(state.bookings)[city]];
    return [city, stored === actual ? `${stored}` : `${stored} (pending)`, `${actual}`] as const;
  }),
);

describePicture(() => ({
  Bookings: state.bookings.map(
    ({ show, isDeleted }, i) => `${i + 1}: ${SHOWS[show]!.title}${isDeleted ? ', deleted' : ''}`,
  ),
  Shows: SHOWS.map(({ title, city }) => `${title} in ${city}`),
  Changes: state.changes.map((change) => `Booking ${change.booking + 1}: ${formatWeight(change)}`),
}));
</script>

<SketchStage
  draw={(canvas) => [drawFlow(canvas, state), drawButtons(canvas, state)]}
  height={384}
  narrowHeight={468}
  keys={[
    { paint: 'data', meaning: 'not read' },
    { paint: 'active', meaning: 'read for this change' },
    { paint: 'done', meaning: '+1: row added' },
    { paint: 'failed', meaning: '−1: row removed' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'book', show: state.bookings.length % SHOWS.length }, 'Book a show'],
        [{ type: 'cancel', booking: oldest }, 'Cancel one'],
      ]}
    />
    <StateTable columns={['view', 'full query']} {rows} />
    <PictureHint>Press a booking to cancel it, or a show to book it.</PictureHint>
  {/snippet}
</SketchStage>
