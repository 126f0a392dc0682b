<script lang="ts">
import { onMount } from 'svelte';
import type { Player } from './player.svelte.ts';

const { player }: { player: Player } = $props();
const choices = $derived(player.choices);
let box: HTMLElement;

onMount(() => box.querySelector<HTMLElement>('button')?.focus());
</script>

<div class="what-if" bind:this={box} role="group" aria-label="What if">
  <p>
    {#if choices.length > 0}
      At frame {player.index}, instead of what happens next. The line you leave stays as a tab.
    {:else}
      Nothing else is possible at frame {player.index}.
    {/if}
  </p>
  <div class="choices">
    {#each choices as choice, i (i)}
      <button type="button" onclick={choice.take}>{choice.label}</button>
    {/each}
    <button type="button" class="leave" onclick={() => player.send({ type: 'DISMISS' })}>
      Leave it as it is
    </button>
  </div>
</div>

<style>
.what-if {
  border-top: 1px solid var(--rule);
  background: var(--well);
  padding: 14px 24px 18px;
}
p {
  margin: 0 0 10px;
  color: var(--soft);
  font-size: 14px;
}
.choices {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  max-height: 220px;
  overflow-y: auto;
}
button {
  min-height: 38px;
  padding: 4px 14px;
  border: 1px solid var(--edge);
  border-radius: 19px;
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
