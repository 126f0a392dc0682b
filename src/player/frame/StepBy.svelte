<script lang="ts">
import type { Player } from '../player.svelte.ts';

/** Menu of the engine's step sizes; empty if it has only one. */
const { player }: { player: Player } = $props();
const stepSizes = $derived(player.scenario.engine.stepSizes);
</script>

{#if stepSizes.length > 1}
  <label class="step-by small-controls">
    Step by
    <select
      value={player.stepSize}
      onchange={(e) => player.setStepSize(Number(e.currentTarget.value))}
    >
      {#each stepSizes as { id, label }, i (id)}<option value={i}>{label}</option>{/each}
    </select>
  </label>
{/if}

<style>
label {
  display: flex;
  align-items: center;
  gap: 8px;
  font-size: 14px;
  color: var(--soft);
  white-space: nowrap;
}
/* The bar would cover a part of an outer ring. */
select {
  outline-offset: -2px;
}
</style>
