<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import type { SimAction } from '../engine/sim/types.ts';
import { checkRead } from '../games/reads.ts';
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
const read = $derived(checkRead(state));
const isLegal = (action: SimAction) => stage.scenario.engine.refusalReason(state, action) === null;
</script>

<KeyAxisStage isOperated maxHeight={300} panelPlace="below" isPanelBrief>
  {#snippet panel()}
    {#if state.config.keys === 1}
      <p class={['read', { wrong: read.expected !== read.actual }]} data-name="read">
        <b>{read.name}</b>
        <span>expected: <b>{read.expected}</b></span>
        <span class="actual">actual: <b>{read.actual}</b></span>
      </p>
    {/if}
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
.read {
  display: grid;
  grid-template-columns: 1fr 1fr;
  align-items: baseline;
  column-gap: 6px;
  max-width: 330px;
  margin: 0 0 6px;
  font-size: 14px;
  white-space: nowrap;
}
.read > b {
  grid-column: span 2;
}
.actual {
  justify-self: start;
  padding: 1px 4px;
  border-radius: 4px;
}
.wrong .actual {
  background: var(--danger);
  color: var(--on-danger);
}
.moves {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 10px;
}
</style>
