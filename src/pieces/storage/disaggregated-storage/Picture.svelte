<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawStorage } from './draw.ts';
import { getCommitted, NAMES, type StorageState, type storageEngine, VALUES } from './engine.ts';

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

<SketchStage
  draw={(canvas) => drawStorage(canvas, frame.state, frame.action)}
  height={376}
  keys={[
    { paint: 'active', meaning: 'in flight' },
    { paint: 'data', meaning: 'logged' },
    { paint: 'done', meaning: 'committed' },
  ]}
>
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
</SketchStage>

<style>
p {
  margin: 6px 0;
  color: var(--soft);
}
</style>
