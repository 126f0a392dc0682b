<script lang="ts">
import type { Player } from '../player.svelte.ts';

/** Menu of the engine's step sizes; empty if it has only one. */
const { player }: { player: Player } = $props();
const stepSizes = $derived(player.scenario.engine.stepSizes);
</script>

{#if stepSizes.length > 1}
  <label class="step-by">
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
select {
  min-height: var(--control-height, 32px);
  padding: 0 4px;
  border: 1px solid var(--edge);
  border-radius: 6px;
  background: var(--card);
  color: var(--ink);
}
@media (pointer: coarse) {
  select {
    min-height: 44px;
  }
}
</style>
