<script lang="ts">
import Machine from '../../drawing/Machine.svelte';

/** Two machines that lean to different values, and one that does not answer. */
const machines = [
  { x: 50, says: '0', gaze: [0.8, 0] },
  { x: 104, says: '?', isSilent: true },
  { x: 158, says: '1', gaze: [-0.8, 0] },
] as const;
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each machines as { x, says, ...machine } (x)}
    <g transform="translate({x} 58)">
      <Machine width={44} {...machine}><text text-anchor="middle" y="8">{says}</text></Machine>
    </g>
  {/each}
</svg>

<style>
  text {
    font-size: 24px;
    font-weight: 750;
  }
</style>
