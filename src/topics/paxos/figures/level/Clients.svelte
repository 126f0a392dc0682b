<script lang="ts">
import { hold } from '#player/motion/hold.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { valueName } from '../../engine/game/names.ts';
import Piece from '../board/Piece.svelte';
import { CLIENTS, listToldClients, USER_NAME } from '../clients.ts';

/** The two clients of the article's opening, each with the answer that it has. */
const stage = getStage<typeof gameEngine>();
const getTold = hold(
  () => listToldClients(stage.frame.state),
  () => 'reply',
);
const told = $derived(getTold());
</script>

{#each CLIENTS as value (value)}
  {const isTold = $derived(told.includes(value))}
  <span class={['client', { told: isTold, twice: told.length > 1 }]} data-name="client">
    <span class="phone"><Piece {value} isSmall /></span>
    <span class="visually-hidden">Client {valueName(value)}:</span>
    {isTold ? `gets ${USER_NAME}` : 'waits'}
  </span>
{/each}

<style>
.client {
  display: flex;
  flex: none;
  align-items: center;
  gap: 5px;
  width: calc(31px + 5.7em);
  color: var(--soft);
  white-space: nowrap;
}
.phone {
  display: grid;
  flex: none;
  place-items: center;
  width: 26px;
  height: 32px;
  border: solid var(--tile);
  border-width: 4px 2px;
  border-radius: 6px;
  background: var(--card);
}
.told {
  color: var(--ink);
  font-weight: 750;
}
.twice {
  color: var(--danger-ink);
}
.twice .phone {
  border-color: var(--danger);
}
</style>
