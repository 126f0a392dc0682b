<script lang="ts">
import { toPercent } from './percent.ts';
import Tile from './Tile.svelte';
import { placeTile, type TileChoices } from './tile-grid.ts';

/** One labelled tile per run, with a blue outline around the selected one. */
const { choices }: { choices: TileChoices } = $props();
</script>

{#each choices.tiles as { text, tone, isFilled, isSelected }, index (index)}
  {const { left, width, top, height } = $derived(placeTile(choices, index))}
  <svg x={toPercent(left)} y={top} width={toPercent(width)} {height} overflow="visible">
    <Tile width="100%" {height} {tone} {isFilled} />
    {#if isSelected}<rect class="chosen" y="-1" width="100%" height={height + 1} rx="5" />{/if}
    <text class={[`is-${tone}`, { filled: isFilled }]} x="50%" y="16">{text}</text>
  </svg>
{/each}

<style>
text {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
text.filled.is-good {
  fill: var(--on-fresh);
}
text.filled.is-bad {
  fill: var(--on-danger);
}
.chosen {
  fill: none;
  stroke: var(--accent);
  stroke-width: 4;
}
</style>
