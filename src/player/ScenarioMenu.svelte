<script lang="ts">
import { onMount } from 'svelte';
import type { AnyScenario } from '../lab/engine.ts';
import type { Player } from './player.svelte.ts';

interface Props {
  player: Player;
  scenarios: readonly AnyScenario[];
  onscenario: (scenario: AnyScenario) => void;
}
const { player, scenarios, onscenario }: Props = $props();
/** Until the page runs nobody can choose, and a page holds many such menus. */
let mounted = $state(false);
onMount(() => {
  mounted = true;
});
const known = $derived(mounted && scenarios.some((s) => s.id === player.scenario.id));
/** The value of the option for what a reader has brought or set: it is none of the scenarios. */
const OWN = '';
const value = $derived(player.scenario.hasCustomConfig ? OWN : player.scenario.id);

function onchange(event: Event & { currentTarget: HTMLSelectElement }) {
  const chosen = scenarios.find((s) => s.id === event.currentTarget.value);
  if (chosen) onscenario(chosen);
}
</script>

{#if scenarios.length > 1 || !known}
  <select aria-label="Scenario" {value} {onchange}>
    {#if player.scenario.hasCustomConfig}<option value={OWN}>Yours</option>{:else if !known}<option value={player.scenario.id}>{player.scenario.title}</option>{/if}
    {#each mounted ? scenarios : [] as scenario (scenario.id)}
      <option value={scenario.id}>{scenario.title}</option>
    {/each}
  </select>
{/if}

<style>
  select {
    min-height: 36px;
    max-width: min(340px, 32cqw);
    padding: 4px 8px;
    border: 1px solid var(--rule);
    border-radius: 8px;
    background: var(--card);
    font-size: 14px;
    font-weight: 500;
  }
  @media (pointer: coarse) {
    select {
      min-height: 44px;
    }
  }
</style>
