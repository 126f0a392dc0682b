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
import SketchButtons from '../../kit/SketchButtons.svelte';
import { getCommitted, NAMES, type StorageState, type storageEngine, VALUES } from './engine.ts';
import { layOut, listTargets } from './layout.ts';

const stage = getStage<typeof storageEngine>();
const { frame } = $derived(stage);

const formatPosition = (record: number): string => (record > 0 ? `record ${record}` : 'no record');
const listRows = (state: StorageState): [string, string][] => [
  ['In the cache', state.cache === null ? 'nothing' : `x = ${state.cache}`],
  ['Committed', formatPosition(getCommitted(state))],
  ['At the page server', formatPosition(state.received)],
];

describePicture(() => ({
  'Compute node': frame.state.cache === null ? frame.state.compute : `caches ${frame.state.cache}`,
  'End of each log': frame.state.logs.map((last, i) => `${NAMES[i]}: ${formatPosition(last)}`),
  Branch: frame.state.branch !== null && `reads ${VALUES[frame.state.branch]}`,
}));
</script>

<Stage height={376}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOut(frame.state, frame.action, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(frame.state, layout)} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'write' }, 'Write x'],
        [{ type: 'crash' }, 'Crash node'],
      ]}
    />
    <p class="by-hand">
      Press a record in flight to deliver it, or one in the page server to branch there.
    </p>
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="active" meaning="in flight" />
      <SketchKey paint="data" meaning="logged" />
      <SketchKey paint="done" meaning="committed" />
    </Legend>
  {/snippet}
</Stage>

<style>
p {
  margin: 6px 0;
  color: var(--soft);
}
</style>
