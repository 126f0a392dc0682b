<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchButtons from '../../kit/SketchButtons.svelte';
import { CITIES, type flowEngine, formatWeight, runQuery, SHOWS } from './engine.ts';
import { layOutFlow, listTargets } from './layout.ts';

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

<Stage height={384} narrowHeight={468}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutFlow(state, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(state, layout)} />
  {/snippet}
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
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="not read" />
      <SketchKey paint="active" meaning="read for this change" />
      <SketchKey paint="done" meaning="+1: row added" />
      <SketchKey paint="failed" meaning="−1: row removed" />
    </Legend>
  {/snippet}
</Stage>
