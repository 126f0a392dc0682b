<script lang="ts">
import { onMount } from 'svelte';
import type { Player } from '../player.svelte.ts';
import { groupChoices } from './choice-groups.ts';
import { listChoices } from './choices.ts';

const { player, oncancel }: { player: Player; oncancel: () => void } = $props();
const choices = $derived(listChoices(player));
let box: HTMLElement;

onMount(() => box.querySelector<HTMLElement>('button')?.focus());
</script>

<div class="anchor">
  <div
    class="what-if small-controls"
    bind:this={box}
    role="group"
    aria-label="What if"
    data-arrows=""
  >
    <p>
      {#if choices.length > 0}
        Choose what happens after frame {player.index}. The current run stays open in a tab.
      {:else}
        Nothing else is possible at frame {player.index}.
      {/if}
    </p>
    <div class="choices">
      {#each groupChoices(choices) as group, row (row)}
        <div class="row">
          {#each group as choice, i (i)}
            <button type="button" class="button" onclick={choice.take}>{choice.label}</button>
          {/each}
        </div>
      {/each}
    </div>
    <button type="button" class="button as-text leave" onclick={oncancel}> Cancel </button>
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
  margin: 0 80px 6px 0;
  color: var(--soft);
  font-size: 14px;
}
.choices {
  max-height: 204px;
  margin-inline: -4px;
  padding-inline: 4px;
  overflow-y: auto;
}
.row {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  padding-block: 5px;
}
.row + .row {
  border-top: 1px solid var(--rule);
}
button {
  padding: 4px 14px;
  font-size: 14px;
  white-space: normal;
}
.leave {
  position: absolute;
  top: 0;
  right: 8px;
}
</style>
