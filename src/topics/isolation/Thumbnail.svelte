<script lang="ts">
/** Twenty orders of two transactions, of which the first and the last are right. */
const tiles = Array.from({ length: 20 }, (_, i) => ({
  x: 14 + (i % 5) * 37,
  y: 14 + Math.floor(i / 5) * 23,
  right: i === 0 || i === 19,
}));
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each tiles as { x, y, right } (`${x} ${y}`)}
    <rect class="side" {x} y={y + 2} width="32" height="18" rx="2" />
    <rect class:right {x} {y} width="32" height="18" rx="2" />
  {/each}
</svg>

<style>
rect {
  fill: var(--danger);
}
.side {
  fill: var(--edge);
}
.right {
  fill: var(--fresh);
}
</style>
