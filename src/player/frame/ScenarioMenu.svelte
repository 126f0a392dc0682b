<script lang="ts">
import { onMount } from 'svelte';
import type { AnyScenario } from '#core/engine.ts';
import { getBranch } from '#core/timeline.ts';
import type { Player } from '../player.svelte.ts';

interface Props {
  player: Player;
  scenarios: readonly AnyScenario[];
  onscenario: (scenario: AnyScenario) => void;
  /** Whether a custom configuration is a typed run. */
  isTyped?: boolean;
}
const { player, scenarios, onscenario, isTyped = false }: Props = $props();
/** Options are rendered after hydration only, which keeps the HTML of an article small. */
let mounted = $state(false);
onMount(() => {
  mounted = true;
});
const listed = $derived(mounted ? scenarios : []);
const isListed = $derived(listed.some((s) => s.id === player.scenario.id));
const cited = $derived(listed.filter((s) => s.citation));
/** Option value for a custom configuration. */
const CUSTOM_OPTION = '';
const hasOwnSettings = $derived(
  getBranch(player.timeline, player.branchId).run.config !== undefined,
);
const { isGiven } = $derived(player.branch);
const isCustom = $derived(isGiven || player.scenario.hasCustomConfig || hasOwnSettings);
const value = $derived(isCustom ? CUSTOM_OPTION : player.scenario.id);

function onchange(event: Event & { currentTarget: HTMLSelectElement }) {
  const chosen = scenarios.find((s) => s.id === event.currentTarget.value);
  if (chosen) onscenario(chosen);
}
</script>

{#if scenarios.length > 1 || (scenarios.length > 0 && player.scenario.hasCustomConfig)}
  <select class="small-controls" aria-label="Preset" {value} {onchange}>
    {#if isCustom}<option value={CUSTOM_OPTION}>
        {isGiven ? 'This run' : isTyped ? 'Your run' : 'Your settings'}
      </option>{:else if !isListed}<option value={player.scenario.id}>
        {player.scenario.title}
      </option>{/if}
    {#each listed.filter((s) => !s.citation) as { id, title } (id)}
      <option value={id}>{title}</option>
    {/each}
    {#if cited.length > 0}
      <optgroup label="Well-known cases">
        {#each cited as { id, title, citation } (id)}
          <option value={id}>{title} ({citation})</option>
        {/each}
      </optgroup>
    {/if}
  </select>
{/if}

<style>
select {
  width: var(--menu-width, auto);
  font-size: 14px;
}
</style>
