<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStopRefusal } from '../../engine/run/rules.ts';
import type { FlpAction, FlpState } from '../../engine/run/types.ts';
import type { EventOption } from './event-options.ts';

/** The top of each process's card in an article: its step without a message, and its crash. */
interface Props {
  state: FlpState;
  options: readonly EventOption[];
  act: ((action: FlpAction) => void) | undefined;
}
const { state, options, act }: Props = $props();
const emptySteps = $derived(
  options.filter(({ action, hasEffect, next }) => action.message === null && hasEffect && next),
);
</script>

<div class="process-buttons by-hand small-controls">
  {#each state.stopped as _, p (p)}
    {const step = $derived(emptySteps.find(({ action }) => action.p === p))}
    <div role="group" aria-label="p{p}">
      {#if step}
        <Button disabled={!act} onclick={() => act?.(step.action)}>
          {step.tag === 'timeout' ? 'Time out' : 'Start'}
        </Button>
      {/if}
      <Button
        isHarmful
        disabled={!act || getStopRefusal(state, { p }) !== null}
        onclick={() => act?.({ type: 'stop', p })}
      >
        Crash
      </Button>
    </div>
  {/each}
</div>

<style>
.process-buttons {
  display: none;
  gap: 4px;
  font-size: 14px;
  white-space: nowrap;
}
@media screen {
  :global([data-js] .teaching) .process-buttons {
    display: flex;
  }
}
[role='group'] {
  display: flex;
  flex: 1;
  justify-content: end;
  gap: 3px;
  min-width: 0;
  margin-bottom: -3px;
  padding: 3px 3px 6px;
  border-radius: 4px 4px 0 0;
  background: var(--card);
}
@container (max-width: 659px) {
  [role='group'] {
    --control-padding: 4px;
    font-size: 12px;
  }
}
</style>
