<script lang="ts">
import type { StageController } from '#player/stage.ts';
import { formatServer } from '../../engine/format.ts';
import type { NetworkAction } from '../../engine/network/actions.ts';
import { networkEngine } from '../../engine/network/engine.ts';
import { listDeliverable } from '../../engine/network/state.ts';
import type { NetworkState } from '../../engine/network/types.ts';

import { suggestAction } from './hint.ts';

/** Choice of a server, its actions, Deliver all, and a hint. A refused action explains itself. */
interface Props {
  network: NetworkState;
  selected: number;
  onselect: (server: number) => void;
  controller: StageController<typeof networkEngine>;
}
const { network, selected, onselect, controller }: Props = $props();

const { isCrashed, isPartitioned } = $derived(network.hosts[selected]!);
const commands = $derived([
  ['timeout', 'Time out'],
  ['write', 'Client request'],
  ['heartbeat', 'Heartbeat'],
  isCrashed ? (['restart', 'Restart'] as const) : (['crash', 'Crash'] as const),
  isPartitioned ? (['reconnect', 'Reconnect'] as const) : (['partition', 'Partition'] as const),
] as const);

/** Delivers messages, including the replies that they cause, until none can arrive. */
function deliverAll(): void {
  const deliveries: NetworkAction[] = [];
  let state = network;
  for (let [next] = listDeliverable(state); next; [next] = listDeliverable(state)) {
    const action = { type: 'deliver', id: next.id } as const;
    deliveries.push(action);
    state = networkEngine.step(state, action).state;
  }
  controller.actInTurn(deliveries);
}
</script>

<div class="toolbar by-hand">
  <div class="servers" role="group" aria-label="Selected server">
    <span>Server</span>
    {#each network.hosts as _, server (server)}
      <button
        type="button"
        class="button"
        aria-pressed={server === selected}
        onclick={() => onselect(server)}
      >
        {formatServer(server)}
      </button>
    {/each}
  </div>
  <div class="commands">
    {#each commands as [type, label], i (i)}
      {@const action = { type, server: selected }}
      <button
        type="button"
        class="button"
        class:harms={type === 'crash' || type === 'partition'}
        class:refused={networkEngine.refusalReason(network, action) !== null}
        onclick={() => {
          onselect(selected);
          controller.act(action);
        }}
      >
        {label}
      </button>
    {/each}
  </div>
  <button
    type="button"
    class="button all"
    disabled={listDeliverable(network).length === 0}
    onclick={deliverAll}
  >
    Deliver all
  </button>
  <p data-name="hint">{suggestAction(network)}</p>
</div>

<style>
.toolbar,
.servers,
.commands {
  display: flex;
  align-items: center;
  gap: 4px;
}
.toolbar {
  flex-wrap: wrap;
  gap: 4px 8px;
  margin-top: 5px;
  font-size: 13.5px;
}
.servers {
  gap: 2px;
}
.servers span {
  margin-right: 2px;
  font-weight: 700;
}
.button {
  min-width: 28px;
  min-height: 36px;
  padding: 0 7px;
}
.servers .button {
  padding: 0;
}
[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--on-accent);
}
.harms {
  color: var(--danger-ink);
}
.refused,
.button:disabled {
  border-style: dashed;
  background: none;
  color: var(--soft);
}
p {
  order: 2;
  flex-basis: 100%;
  margin: -2px 0 0;
  color: var(--soft);
  font-size: 13px;
  line-height: 1.25;
}
.all {
  margin-left: auto;
}
.all:enabled {
  border-color: var(--active-line);
  background: var(--active);
  color: var(--on-active);
}
@media (pointer: coarse) {
  .button {
    min-width: 44px;
    min-height: 44px;
  }
}
@container (max-width: 639px) {
  .toolbar {
    gap: 4px 2px;
    font-size: 12.5px;
  }
  .servers {
    gap: 0;
  }
  .commands {
    order: 1;
    flex-basis: 100%;
    gap: 2px;
  }
  .button {
    padding: 0 3px;
  }
  p {
    height: 2.5em;
    font-size: 12px;
  }
  .commands .button {
    flex: auto;
  }
}
@media (pointer: fine) {
  @container (max-width: 479px) {
    :global([data-viewing]) .button {
      min-height: 27px;
    }
  }
}
</style>
