<script lang="ts">
import Tile from '#drawing/Tile.svelte';

/** Number of charges after each of six cuts. */
const CHARGES = [1, 2, 2, 2, 2, 2];
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each CHARGES as count, i (i)}
    <g
      class:bad={count > 1}
      transform="translate({24 + Math.floor(i / 2) * 58} {16 + (i % 2) * 46})"
    >
      <Tile width={44} height={41} tone={count > 1 ? 'bad' : 'good'} isFilled />
      <text x="22" y="26">{count}</text>
    </g>
  {/each}
</svg>

<style>
text {
  fill: var(--on-fresh);
  font: 800 22px var(--sans);
  text-anchor: middle;
}
.bad text {
  fill: var(--on-danger);
}
</style>
