<script lang="ts">
import { formatCount } from '#core/format.ts';
import Questions from './Questions.svelte';
import StopList from './StopList.svelte';
import type { SharedRun } from './shared-run.svelte.ts';

/** One line about the stops or questions, which unfolds into their checklist. */
interface Props {
  run: SharedRun;
  /** Whether the destination has no stops, and opens at one frame. */
  isSingle?: boolean;
  onstatus: (message: string) => void;
}
const { run, isSingle = false, onstatus }: Props = $props();
const { selection, stops } = $derived(run);
const isOpen = $derived(isSingle ? selection.isAsking : selection.isListOpen);
</script>

{#snippet asking()}
  <label class="tick">
    <input
      type="checkbox"
      checked={selection.isAsking}
      onchange={({ currentTarget }) => run.setAsking(currentTarget.checked)}
    />
    Ask a question first
  </label>
{/snippet}

<div class="stops">
  <div class="summary">
    <p>
      {#if isSingle && !selection.isAsking}
        Opens at <b>frame {run.index}</b>
      {:else}
        <b>{formatCount(stops.length, selection.isAsking ? 'question' : 'stop')}</b>,
        {stops.length > 1 ? `from frame ${stops[0]} to` : 'at frame'}
        {stops.at(-1)}
      {/if}
    </p>
    {#if !isSingle}
      <button
        type="button"
        class="button as-text"
        aria-expanded={isOpen}
        onclick={() => (selection.isListOpen = !isOpen)}
      >
        {isOpen ? 'Done' : 'Change'}
      </button>
    {:else if run.fitsInLink}
      {@render asking()}
    {/if}
  </div>
  {#if isOpen}
    {#if !isSingle && run.fitsInLink}{@render asking()}{/if}
    <StopList {run} />
    {#key run}
      {#if selection.isAsking}<Questions {run} {onstatus} />{/if}
    {/key}
  {/if}
</div>

<style>
.stops {
  margin-bottom: 10px;
  border-block: 1px solid var(--rule);
}
.summary {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  min-height: var(--control-height);
}
.button {
  padding: 0 0 0 12px;
}
</style>
