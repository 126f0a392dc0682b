<script lang="ts">
import { onMount } from 'svelte';
import type { AnyScenario } from '#core/engine.ts';
import { getBranch } from '#core/timeline.ts';
import type { Player } from '../player.svelte.ts';

interface Props {
  player: Player;
  scenarios: readonly AnyScenario[];
  onscenario: (scenario: AnyScenario) => void;
}
const { player, scenarios, onscenario }: Props = $props();
/** Options are rendered after hydration only, which keeps the HTML of an article small. */
let mounted = $state(false);
onMount(() => {
  mounted = true;
});
const isListed = $derived(mounted && scenarios.some((s) => s.id === player.scenario.id));
/** Option value for a custom configuration. */
const CUSTOM_OPTION = '';
const hasOwnSettings = $derived(
  getBranch(player.timeline, player.branchId).run.config !== undefined,
);
const isCustom = $derived(player.scenario.hasCustomConfig || hasOwnSettings);
const value = $derived(isCustom ? CUSTOM_OPTION : player.scenario.id);

function onchange(event: Event & { currentTarget: HTMLSelectElement }) {
  const chosen = scenarios.find((s) => s.id === event.currentTarget.value);
  if (chosen) onscenario(chosen);
}
</script>

{#if scenarios.length > 1 || (scenarios.length > 0 && player.scenario.hasCustomConfig)}
  <select class="small-controls" aria-label="Preset" {value} {onchange}>
    {#if isCustom}<option value={CUSTOM_OPTION}> Your settings </option>{:else if !isListed}<option
        value={player.scenario.id}
      >
        {player.scenario.title}
      </option>{/if}
    {#each mounted ? scenarios : [] as scenario (scenario.id)}
      <option value={scenario.id}>{scenario.title}</option>
    {/each}
  </select>
{/if}

<style>
select {
  width: var(--menu-width, auto);
  font-size: 14px;
}
</style>
