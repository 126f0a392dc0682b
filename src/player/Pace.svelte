<script lang="ts">
import { SPEEDS } from './machine.ts';
import type { Player } from './player.svelte.ts';

/** How fast a run is played, and how far a step goes. */
const { player }: { player: Player } = $props();
const grains = $derived(player.scenario.engine.stepSizes);

function nextSpeed() {
  const at = SPEEDS.indexOf(player.speed as (typeof SPEEDS)[number]);
  player.send({ type: 'SPEED', speed: SPEEDS[(at + 1) % SPEEDS.length]! });
}
</script>

<button type="button" class="button" aria-label="Speed {player.speed} times; press for the next" onclick={nextSpeed}>
  {player.speed}×
</button>
{#if grains.length > 1}
  <select class="button" aria-label="Step by" value={player.grain} onchange={(e) => player.setGrain(Number(e.currentTarget.value))}>
    {#each grains as grain, i (grain.id)}<option value={i}>{grain.label}</option>{/each}
  </select>
{/if}

<style>
  .button {
    min-width: 50px;
    max-width: 132px;
    padding: 0 4px;
    font-size: 17px;
    font-variant-numeric: tabular-nums;
  }
</style>
