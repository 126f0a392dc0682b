<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawCommits } from './draw.ts';
import { type DsqlState, type dsqlEngine, NAMES } from './engine.ts';

const stage = getStage<typeof dsqlEngine>();
const { frame } = $derived(stage);

const STATUSES = {
  idle: { name: 'idle', button: 'Read at' },
  read: { name: 'has read x', button: 'Write at' },
  written: { name: 'ready to commit', button: 'Commit at' },
  refused: { name: 'rejected', button: 'Retry at' },
  committed: { name: 'committed', button: 'Commit at' },
};

const listRows = ({ nodes }: DsqlState): [string, string][] =>
  nodes.map(({ status }, i) => [`Node ${NAMES[i]}`, STATUSES[status].name]);

describePicture(() => ({
  Journal: frame.state.journal.map((value, version) => `version ${version}: x = ${value}`),
  Transactions: frame.state.nodes.map(({ status }, i) => `${NAMES[i]}: ${STATUSES[status].name}`),
}));
</script>

<SketchStage
  draw={(canvas) => drawCommits(canvas, frame.state, frame.action)}
  height={330}
  keys={[
    { paint: 'active', meaning: 'not committed' },
    { paint: 'done', meaning: 'committed' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={frame.state.nodes.map(
        ({ status }, node) =>
          [{ type: 'advance', node }, `${STATUSES[status].button} ${NAMES[node]}`] as const,
      )}
    />
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
  {/snippet}
</SketchStage>
