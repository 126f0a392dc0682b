<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { formatConnection, getConnection } from '../../engine/traversal/connection.ts';
import type { TraversalAction } from '../../engine/traversal/engine.ts';
import { findAllocation, TURN_MESSAGES } from '../../engine/traversal/turn.ts';
import type { Message, TraversalState } from '../../engine/traversal/types.ts';

/** A button for each message of a TURN exchange. Those that have had their effect are ticked. */
const { state, onpress }: { state: TraversalState; onpress: (action: TraversalAction) => void } =
  $props();

const LABELS = ['A allocates', 'A permits B', 'B sends', 'A answers'];
const allocation = $derived(findAllocation(state.net));
const isDone = ({ message }: Message): boolean =>
  message === 'allocate'
    ? allocation !== undefined
    : message === 'permit' && Boolean(allocation?.permissions.length);
const connection = $derived(getConnection(state));
</script>

<div class="by-hand">
  <ButtonRow columns={4}>
    {#each TURN_MESSAGES as message, i (i)}
      <Button onclick={() => onpress({ type: 'send', ...message })}>
        {LABELS[i]}{#if isDone(message)}<span aria-hidden="true">✓</span>{/if}
      </Button>
    {/each}
  </ButtonRow>
  <p>
    Connection: <b class={{ relayed: connection === 'relayed' }} data-connection={connection}>
      {formatConnection(connection, state.config)}
    </b>
  </p>
</div>

<style>
div {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 13em;
  align-items: center;
  gap: 2px 6px;
}
div :global(.button) {
  position: relative;
}
span {
  position: absolute;
  inset: 1px 3px auto auto;
  font-size: 12px;
}
p {
  margin: 0;
  text-align: right;
}
span,
.relayed {
  color: var(--fresh-ink);
}
@container (max-width: 559px) {
  div {
    grid-template-columns: minmax(0, 1fr);
    margin: 0 -6px;
    font-size: 13px;
  }
  p {
    text-align: left;
  }
}
</style>
