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
import PictureHint from '../../../kit/PictureHint.svelte';
import SketchHandles from '../../../kit/SketchHandles.svelte';
import { describeError, NODES, type Shift, toShift } from '../clocks.ts';
import { hybridEngine } from './engine.ts';
import { HEIGHT, layOutRuns, listHandles } from './layout.ts';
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

<Stage height={HEIGHT}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutRuns(shown, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchHandles
      listHandles={(layout) => listHandles(frame.state, layout)}
      toAction={toShift}
      bind:draft
    />
  {/snippet}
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
  {#snippet legend()}
    <Legend>
      <SketchKey paint="a" meaning="A’s clock (ms)" />
      <SketchKey paint="b" meaning="B’s clock (ms)" />
      <SketchKey paint="failed" meaning="later, but lower" />
    </Legend>
  {/snippet}
</Stage>
