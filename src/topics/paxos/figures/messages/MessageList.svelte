<script lang="ts">
import type { Snippet } from 'svelte';
import Panel from '#drawing/Panel.svelte';
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import {
  describeEffect,
  getDeliveryAction,
  getNetworkAction,
  isDeliveryOf,
  listAllDeliveries,
  type MessageView,
  sortMessages,
} from './message-view.ts';

/** Messages in flight, each with the effect of its delivery and its buttons. A long list scrolls. */
interface Props {
  state: GameState;
  messages: readonly MessageView[];
  /** Action of the next frame. */
  nextAction: GameAction | null | undefined;
  controller: StageController<typeof gameEngine> | undefined;
  emptyText: string;
  /** Further controls of the header. */
  tools?: Snippet;
}
const { state, messages, nextAction, controller, emptyText, tools }: Props = $props();
const sorted = $derived(sortMessages(messages, nextAction));
const canDeliver = $derived(messages.some(({ isHeld, isBlocked }) => !isHeld && !isBlocked));

function act(...actions: readonly GameAction[]): void {
  controller?.actInTurn(actions);
}
</script>

<div class="message-list">
  <Panel>
    <header>
      <h3>{messages.length || 'No'} {messages.length === 1 ? 'message' : 'messages'} in flight</h3>
      <span class="effect">If delivered</span>
      {#if controller}
        <span class="buttons">
          {@render tools?.()}
          <button
            type="button"
            data-name="deliver-all"
            disabled={!canDeliver}
            onclick={() => act(...listAllDeliveries(state))}
          >
            Deliver all
          </button>
        </span>
      {/if}
    </header>
    <!-- The list updates in place, like a panel beside the picture. The pills show the motion. -->
    <ul aria-label="Messages in flight" data-shared-id="message list">
      {#each sorted as message (message.id)}
        {@const { id, text, route, copies, isHeld } = message}
        {@const name = id.replaceAll(' ', '_')}
        <li class:new={message.isNew} data-message={name}>
          <b class="route">{route}</b>
          <code>{text}{copies > 1 ? ` ×${copies}` : ''}</code>
          <span class="effect">{describeEffect(state, message)}</span>
          {#if controller}
            <span class="buttons" role="group" aria-label="{text}, {route}">
              <button
                type="button"
                class:next={isDeliveryOf(nextAction, message)}
                disabled={message.isBlocked && !isHeld}
                onclick={() => act(getDeliveryAction(state, message))}
              >
                {isHeld ? 'Release' : 'Deliver'}
              </button>
              <button type="button" onclick={() => act(getNetworkAction('drop', message))}>
                Drop
              </button>
              <button type="button" onclick={() => act(getNetworkAction('duplicate', message))}>
                Duplicate
              </button>
            </span>
          {/if}
        </li>
      {:else}
        <li class="empty">{emptyText}</li>
      {/each}
    </ul>
  </Panel>
</div>

<style>
.message-list {
  --row-height: 27px;
  --visible-rows: 5;
  contain: layout;
  margin-top: 4px;
}
.message-list :global(.panel) {
  padding: 2px 0;
}
/* The messages are in the picture too. */
:global([data-view='slide']) .message-list,
:global([data-min-font]) .message-list {
  display: none;
}
header,
li {
  display: grid;
  grid-template-columns: 66px 164px minmax(0, 1fr) auto;
  align-items: center;
  gap: 0 6px;
  height: var(--row-height, 27px);
  margin: 0;
  padding: 0 8px 0 12px;
  font-size: 14px;
  line-height: 1.1;
}
h3 {
  grid-column: span 2;
}
header .effect {
  font-size: 13px;
  font-weight: 650;
  color: var(--soft);
}
ul {
  contain: strict;
  height: calc(var(--visible-rows) * var(--row-height));
  margin: 0;
  padding: 0;
  overflow-y: auto;
  list-style: none;
  scrollbar-width: thin;
}
li {
  border-top: 1px solid color-mix(in oklab, var(--rule) 60%, transparent);
}
.new {
  background: var(--active-wash);
}
li.empty {
  display: grid;
  grid-template-columns: auto;
  height: 100%;
  font-size: 15px;
  line-height: 1.35;
  color: var(--soft);
  text-align: center;
}
.route,
li code {
  white-space: nowrap;
}
li code {
  padding: 0;
  background: none;
  font: 650 13px var(--mono);
  letter-spacing: -0.03em;
}
.buttons {
  display: flex;
  gap: 4px;
}
.buttons > :global(*) {
  min-height: calc(var(--row-height, 27px) - 3px);
  padding: 0 8px;
  font-size: 13px;
  outline-offset: -2px;
}
button:disabled {
  border-style: dashed;
  background: none;
  font-weight: 400;
}
.next {
  border-color: var(--tile);
  background: var(--tile);
  color: var(--eye);
}
@media (pointer: coarse) {
  .message-list {
    --row-height: 47px;
    --visible-rows: 2.18;
  }
}
@container (max-width: 659px) {
  header,
  ul {
    --row-height: 47px;
  }
  ul {
    --visible-rows: 2.18;
  }
  li {
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-content: center;
    padding: 0 4px 0 8px;
  }
  header {
    grid-template-columns: minmax(0, 1fr) auto;
    padding: 0 4px 0 8px;
  }
  h3 {
    grid-column: 1;
  }
  header .effect {
    display: none;
  }
  li code {
    grid-area: 1 / 1 / 2 / 3;
    align-self: end;
  }
  li :is(.route, .effect) {
    grid-row: 2;
    align-self: start;
    font-size: 13px;
    font-weight: 400;
  }
  li .buttons {
    grid-area: 1 / 3 / 3;
  }
}
/* Beside a view, the picture has to fit a laptop's window. */
@media (pointer: fine) {
  @container (max-width: 479px) {
    :global([data-viewing]) :is(header, ul) {
      --row-height: 35px;
    }
    :global([data-viewing]) li.empty {
      font-size: 14px;
    }
  }
}
@container (max-width: 479px) {
  li .effect {
    display: none;
  }
  .buttons > :global(*) {
    min-width: 44px;
    padding: 0 5px;
  }
}
@container (max-width: 339px) {
  li code {
    font-size: 12px;
    white-space: normal;
  }
}
/* A teaching figure needs the room for its state. */
@container (max-width: 559px) {
  :global(.teaching) header {
    display: none;
  }
}
</style>
