<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import type { SimAction } from '../engine/sim/types.ts';
import KeyAxisStage from './store/KeyAxisStage.svelte';

const stage = getStage<typeof simEngine>();
const state = $derived(stage.frame.state);

const put: SimAction = {
  type: 'operate',
  operation: { kind: 'put', key: 0, bytes: 4, count: 0 },
};
const remove: SimAction = {
  type: 'operate',
  operation: { kind: 'delete', key: 0, bytes: 0, count: 0 },
};
const MOVES: readonly (readonly [name: string, label: string, action: SimAction])[] = [
  ['write', 'Put key a', put],
  ['delete', 'Delete key a', remove],
  ['flush', 'Flush the memtable', { type: 'rotate' }],
  ['merge', 'Run a whole compaction', { type: 'compact' }],
  ['snapshot', 'Take a snapshot', { type: 'snapshot' }],
  ['crash', 'Crash the process', { type: 'crash' }],
];
const { rules } = $derived(state.config);
/** Snapshots and crashes are offered only if the disabled rule concerns them. */
const offeredMoves = $derived(
  MOVES.filter(
    ([name]) =>
      (name !== 'snapshot' || rules.ignoreSnapshots) && (name !== 'crash' || rules.skipLog),
  ),
);
const isLegal = (action: SimAction) => stage.scenario.engine.refusalReason(state, action) === null;
</script>

<KeyAxisStage isOperated maxHeight={300} panelPlace="below" isPanelBrief>
  {#snippet panel()}
    <div class="moves">
      {#each offeredMoves as [name, label, action] (name)}
        <Button
          data-name={name}
          disabled={!stage.controller || !isLegal(action)}
          onclick={() => stage.controller?.act(action)}
        >
          {label}
        </Button>
      {/each}
    </div>
  {/snippet}
</KeyAxisStage>

<style>
.moves {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 10px;
}
</style>
