<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { memberName } from '../engine/game/names.ts';
import type { GameAction, MessageKey } from '../engine/game/types.ts';
import BoardLegend from './BoardLegend.svelte';
import { createLocalView, describeGlobalOutcome } from './fog/local-view.ts';
import { createMessageRows } from './fog/messages-view.ts';
import MessageTable from './table/MessageTable.svelte';
import Tools from './table/Tools.svelte';
import type { MessageView } from './table/table-view.ts';

/** Figure with per-message delivery, optionally limited to one member's local view. */
const { frame, controller }: StageProps<typeof gameEngine> = $props();
/** Member whose local view is displayed; ignored if the model has no such member. */
let selectedMember = $state<number | null>(null);
const observer = $derived(
  selectedMember !== null && selectedMember < frame.state.config.board.acceptors
    ? selectedMember
    : null,
);
const TOOLS = ['deliver', 'hold', 'copy', 'lose'] as const;
let tool = $state<(typeof TOOLS)[number]>('deliver');
const MESSAGE_KINDS = { '1a': 'prepare', '1b': 'promise', '2a': 'accept', '2b': 'accepted' };
const knowledge = $derived(
  observer === null ? [] : createLocalView(frame, observer, undefined).summary,
);

function applyTool({ message, isHeld }: MessageView<MessageKey>): void {
  const type = { deliver: 'deliver', hold: 'hold', copy: 'duplicate', lose: 'drop' } as const;
  const action: GameAction = {
    type: isHeld && tool === 'hold' ? 'release' : type[tool],
    ...message,
  };
  controller?.act(action);
}
</script>

<MessageTable
  rows={createMessageRows(frame, observer)}
  messageAction={controller ? tool : null}
  onmessage={applyTool}
  onmachine={controller &&
    (({ member }) => (selectedMember = selectedMember === member ? null : member))}
  selectedMember={observer}
>
  {#snippet panel()}
    <div class="row">
      {#if controller}<Tools
          tools={TOOLS}
          bind:tool
          label="What to do with a message that you press"
        />{/if}
      <div class="known">
        {#if observer === null}
          <p>
            {describeGlobalOutcome(frame.state, null)}{#if controller}&ensp;Press a machine to see
              what it knows.{/if}
          </p>
        {:else}
          <h3>What {memberName(observer)} knows</h3>
          <p>{knowledge.join(' ')} {describeGlobalOutcome(frame.state, observer)}</p>
        {/if}
      </div>
    </div>
  {/snippet}
  {#snippet legend()}
    <BoardLegend marks={['leader', 'vote', 'promise', 'closed', 'unknown', 'chosen']}>
      {#each Object.entries(MESSAGE_KINDS) as [kind, name] (kind)}<li>
          <b>{kind}</b>
          {name}
        </li>{/each}
    </BoardLegend>
  {/snippet}
</MessageTable>

<style>
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: start;
  gap: 10px 28px;
}
/* Reserves room for a typical local summary. */
.known {
  flex: 1 1 300px;
  min-height: 4lh;
}
.known p {
  margin: 0;
}
</style>
