<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../../kit/PictureHint.svelte';
import { describeError, NODES, type Shift } from '../clocks.ts';
import { drawRuns, drawSliders, HEIGHT } from './draw.ts';
import { hybridEngine } from './engine.ts';
import { type ClockEvent, formatStamp, stampEvents } from './model.ts';

/** Two physical clocks as rulers, with the hybrid timestamp of each event. */
const stage = getStage<typeof hybridEngine>();
const { frame } = $derived(stage);
let draft = $state.raw<Shift | null>(null);
const shown = $derived(draft ? hybridEngine.step(frame.state, draft).state : frame.state);

const COMMITS = NODES.map(
  (name, node) => [{ type: 'commit', node, delay: 1 }, `Commit on ${name}`] as const,
);
const describeRun = (events: readonly ClockEvent[]): string =>
  stampEvents(events, shown.errors)
    .map(({ name, node, stamp }) => `${name} on ${NODES[node]}: ${formatStamp(stamp)}`)
    .join('; ');

describePicture(() => ({
  Timestamps: describeRun(shown.events) || 'none yet',
  'Earlier run': describeRun(shown.earlier),
}));
</script>

<SketchStage
  draw={(canvas) => [drawRuns(canvas, shown), drawSliders(canvas, frame.state)]}
  bind:draft
  height={HEIGHT}
  keys={[
    { paint: 'a', meaning: 'A’s clock (ms)' },
    { paint: 'b', meaning: 'B’s clock (ms)' },
    { paint: 'failed', meaning: 'later, but lower' },
  ]}
>
  {#snippet panel()}
    <Moves
      actions={[
        ...COMMITS,
        [{ type: 'send' }, 'Send A → B'],
        [{ type: 'restart' }, 'Start a new run'],
      ]}
      columns={2}
    />
    <PictureHint>
      A timestamp is the greatest time seen, and a counter for ties. Drag a ruler to change its
      clock’s error.
    </PictureHint>
    <StateTable
      rows={shown.errors.map(
        (error, node) => [`${NODES[node]}’s clock`, describeError(error)] as const,
      )}
    />
  {/snippet}
</SketchStage>
