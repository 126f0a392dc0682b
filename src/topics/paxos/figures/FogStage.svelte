<script lang="ts">
import type { StageProps } from '../../../player/stage.ts';
import { memberName } from '../engine/game/names.ts';
import type { GameAction, MessageName } from '../engine/game/types.ts';
import type { GameFrame } from './board-view.ts';
import { fogView, truthOf } from './fog-view.ts';
import MessageTable from './MessageTable.svelte';
import { messagesView } from './messages-view.ts';
import Tools from './Tools.svelte';
import type { MessageView } from './table-view.ts';

/** Each message travels by itself, and each machine knows only what has reached it. */
const { frame, scenario, controller }: StageProps = $props();
const shown = $derived(frame as GameFrame);
/** Through whose eyes the reader looks; a machine that is not on this board sees nothing. */
let chosen = $state<number | null>(null);
const eyes = $derived(
  chosen !== null && chosen < shown.state.config.board.acceptors ? chosen : null,
);
const TOOLS = ['deliver', 'hold', 'copy', 'lose'] as const;
let tool = $state<(typeof TOOLS)[number]>('deliver');
const knows = $derived(eyes === null ? [] : fogView(shown, eyes, undefined).knows);

function carry({ message, held }: MessageView): void {
  const type = { deliver: 'deliver', hold: 'hold', copy: 'duplicate', lose: 'drop' } as const;
  const action: GameAction = {
    type: held && tool === 'hold' ? 'release' : type[tool],
    ...(message as MessageName),
  };
  controller?.act(action);
}
</script>

<MessageTable
  label={scenario.engine.caption(frame.state, frame.events)}
  rows={messagesView(shown, eyes)}
  carry={controller ? tool : null}
  onmessage={carry}
  onmachine={controller && (({ member }) => (chosen = chosen === member ? null : member))}
  picked={eyes}
>
  {#snippet panel()}
    <div class="row">
      {#if controller}<Tools tools={TOOLS} bind:tool label="What to do with a message that you press" />{/if}
      <div class="known">
        {#if eyes === null}
          <p>{truthOf(shown.state, null)}{#if controller}&ensp;Press a machine to see what it knows.{/if}</p>
        {:else}
          <h3>What {memberName(eyes)} knows</h3>
          <p>{knows.join(' ')} {truthOf(shown.state, eyes)}</p>
        {/if}
      </div>
    </div>
  {/snippet}
</MessageTable>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 10px 28px;
  }
  /* Room for what most machines know. */
  .known {
    flex: 1 1 300px;
    min-height: 72px;
  }
  .known p {
    margin: 8px 0 0;
  }
</style>
