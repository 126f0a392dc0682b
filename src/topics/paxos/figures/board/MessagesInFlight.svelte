<script lang="ts">
import Value from '#drawing/Value.svelte';
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { getValueColour } from '../colours.ts';
import type { GameFrame } from './board-view.ts';
import { createInFlightViews } from './in-flight-view.ts';

/** Messages in flight, each a button that delivers it. */
interface Props {
  state: GameState;
  /** All frames of the branch: the list keeps the height that the fullest needs. */
  frames: readonly GameFrame[];
  controller: StageController<typeof gameEngine> | undefined;
}
const { state, frames, controller }: Props = $props();

const COLUMNS = 3;
/** A longer list scrolls. */
const MAX_LINES = 4;

const listInboxes = (gameState: GameState) =>
  gameState.spec.maxBal.map((_, member) => createInFlightViews(gameState, member));
const inboxes = $derived(listInboxes(state));
const messages = $derived(
  inboxes.flatMap((inbox, member) =>
    inbox.messages.map((message) => ({ name: memberName(member), ...message })),
  ),
);
const staleTotal = $derived(inboxes.reduce((sum, { staleCount }) => sum + staleCount, 0));
const lineCount = $derived.by(() => {
  const counts = frames.map((f) => listInboxes(f.state).flatMap((inbox) => inbox.messages).length);
  return Math.min(MAX_LINES, Math.ceil(Math.max(1, ...counts) / COLUMNS));
});
</script>

<section>
  <header>
    <h3>Messages in flight</h3>
    <span>
      {#if staleTotal > 0}{staleTotal} will come too late{:else if messages.length === 0}none{/if}
    </span>
  </header>
  <ul style:--columns={COLUMNS} style:--lines={lineCount}>
    {#each messages as { sharedId, from, to, name, action, text, value, suffix } (sharedId)}
      <li data-shared-id={sharedId} data-from={from} data-to={to}>
        <button
          type="button"
          class="has-content"
          disabled={!controller}
          onclick={() => controller?.act(action)}
        >
          <b>{name}</b>
          <span>{text}</span>
          {#if value !== null}
            <svg
              width="20"
              height="22"
              viewBox="-10 -10 20 22"
              role="img"
              aria-label={valueName(value)}
            >
              <Value colour={getValueColour(value)} size={14} text="" />
            </svg>
          {/if}
          <span>{suffix}</span>
          {#if controller}<span class="visually-hidden">. Press to deliver it.</span>{/if}
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
header {
  display: flex;
  justify-content: space-between;
  margin-bottom: 3px;
}
header span {
  color: var(--soft);
}
ul {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  grid-auto-rows: minmax(var(--control-height), auto);
  align-content: start;
  gap: 3px;
  height: calc(var(--lines) * (var(--control-height) + 3px) - 3px);
  margin: 0;
  padding: 0;
  overflow-y: auto;
  list-style: none;
}
li {
  display: grid;
  margin: 0;
}
button {
  display: flex;
  flex-wrap: wrap;
  align-content: center;
  align-items: center;
  gap: 0 3px;
  padding: 0 5px;
  outline-offset: -2px;
  font-size: 13px;
  font-weight: 400;
  line-height: 1.1;
  text-align: left;
}
button:disabled {
  border-color: var(--rule);
  color: inherit;
}
</style>
