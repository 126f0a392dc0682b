<script lang="ts">
import { onMount } from 'svelte';
import type { Player } from '../player.svelte.ts';

const { player }: { player: Player } = $props();
const choices = $derived(player.choices);
let box: HTMLElement;

onMount(() => box.querySelector<HTMLElement>('button')?.focus());
</script>

<div class="anchor">
  <div class="what-if" bind:this={box} role="group" aria-label="What if">
    <p>
      {#if choices.length > 0}
        Choose what happens after frame {player.index}. The current run stays open in a tab.
      {:else}
        Nothing else is possible at frame {player.index}.
      {/if}
    </p>
    <div class="choices">
      {#each choices as choice, i (i)}
        <button type="button" onclick={choice.take}>{choice.label}</button>
      {/each}
      <button type="button" class="leave" onclick={() => player.send({ type: 'DISMISS' })}>
        Cancel
      </button>
    </div>
  </div>
</div>

<style>
/* The menu opens upwards over the caption, so that the figure keeps its height. */
.anchor {
  position: relative;
}
.what-if {
  position: absolute;
  inset: auto 0 0;
  z-index: 3;
  border-top: 1px solid var(--rule);
  background: var(--well);
  padding: 10px var(--inset) 6px;
}
p {
  margin: 0 0 8px;
  color: var(--soft);
  font-size: 14px;
}
.choices {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  max-height: 156px;
  overflow-y: auto;
}
button {
  min-height: 38px;
  padding: 4px 14px;
  border: 1px solid var(--edge);
  border-radius: 6px;
  background: var(--card);
  font-size: 14px;
  cursor: pointer;
}
button:hover {
  border-color: var(--accent);
  color: var(--accent);
}
.leave {
  border-color: transparent;
  background: none;
  color: var(--soft);
}
@media (pointer: coarse) {
  button {
    min-height: 44px;
  }
}
</style>
