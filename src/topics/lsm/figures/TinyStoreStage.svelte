<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import type { SimAction } from '../engine/sim/types.ts';
import WriteStage from './WriteStage.svelte';

const props: StageProps<typeof simEngine> = $props();
const state = $derived(props.frame.state);

/** Log, two memtables, and as many tables as a game fills. */
const LANES = 6;
const put: SimAction = {
  type: 'operate',
  operation: { kind: 'put', key: 0, bytes: 4, count: 0 },
};
const remove: SimAction = {
  type: 'operate',
  operation: { kind: 'delete', key: 0, bytes: 0, count: 0 },
};
const MOVES: readonly (readonly [name: string, label: string, action: SimAction])[] = [
  ['write', 'Write the key', put],
  ['delete', 'Delete it', remove],
  ['flush', 'Write the memtable to disk', { type: 'rotate' }],
  ['merge', 'Merge', { type: 'compact' }],
  ['snapshot', 'Take a snapshot', { type: 'snapshot' }],
  ['crash', 'Pull the plug', { type: 'crash' }],
];
const { rules } = $derived(state.config);
/** Snapshots and crashes are offered only if the disabled rule concerns them. */
const offeredMoves = $derived(
  MOVES.filter(
    ([name]) =>
      (name !== 'snapshot' || rules.ignoreSnapshots) && (name !== 'crash' || rules.skipLog),
  ),
);
const isLegal = (action: SimAction) => props.scenario.engine.refusalReason(state, action) === null;
</script>

<WriteStage {...props} minLanes={LANES}>
  {#snippet moves()}
    <div class="moves">
      {#each offeredMoves as [name, label, action] (name)}
        <button
          type="button"
          class="button"
          data-name={name}
          disabled={!props.controller || !isLegal(action)}
          onclick={() => props.controller?.act(action)}
        >
          {label}
        </button>
      {/each}
    </div>
  {/snippet}
</WriteStage>

<style>
.moves {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 10px;
}
</style>
