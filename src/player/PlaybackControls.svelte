<script lang="ts">
import { SPEEDS } from './machine.ts';
import type { Player } from './player.svelte.ts';

/** Controls of playback speed and step size. */
const { player }: { player: Player } = $props();
const stepSizes = $derived(player.scenario.engine.stepSizes);

function cycleSpeed() {
  const at = SPEEDS.indexOf(player.speed as (typeof SPEEDS)[number]);
  player.send({ type: 'SPEED', speed: SPEEDS[(at + 1) % SPEEDS.length]! });
}
</script>

<button
  type="button"
  class="button"
  aria-label="Speed {player.speed} times; press for the next"
  onclick={cycleSpeed}
>
  {player.speed}×
</button>
{#if stepSizes.length > 1}
  <select
    class="button"
    aria-label="Step by"
    value={player.stepSize}
    onchange={(e) => player.setStepSize(Number(e.currentTarget.value))}
  >
    {#each stepSizes as stepSize, i (stepSize.id)}<option value={i}>{stepSize.label}</option>{/each}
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
