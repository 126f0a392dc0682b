<script lang="ts">
import Machine from '#drawing/Machine.svelte';

/** A server with a queue whose oldest tries have been abandoned. */
const TRIES = [1, 2, 1, 3, 2];
const ABANDONED_COUNT = 3;
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  <g transform="translate(30 60)"><Machine width={46} gaze={[0.8, 0]} /></g>
  {#each TRIES as number, i (i)}
    <g class:abandoned={i < ABANDONED_COUNT} transform="translate({62 + i * 29} 48)">
      <rect width="24" height="28" rx="4" />
      <text x="12" y="20">{number}</text>
    </g>
  {/each}
</svg>

<style>
rect {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 2;
}
text {
  fill: var(--ink);
  font: 700 15px var(--sans);
  text-anchor: middle;
}
.abandoned rect {
  fill: none;
  stroke: var(--danger);
  stroke-dasharray: 4 3;
}
.abandoned text {
  fill: var(--danger-ink);
}
</style>
