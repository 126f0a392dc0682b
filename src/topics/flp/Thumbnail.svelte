<script lang="ts">
import Machine from '#drawing/Machine.svelte';

/** Two machines that lean to different values, and one that does not answer. */
const machines = [
  { x: 50, text: '0', gaze: [0.8, 0] },
  { x: 104, text: '?', isSilent: true },
  { x: 158, text: '1', gaze: [-0.8, 0] },
] as const;
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each machines as { x, text, ...machine } (x)}
    <g transform="translate({x} 58)">
      <Machine width={44} {...machine}><text text-anchor="middle" y="8">{text}</text></Machine>
    </g>
  {/each}
</svg>

<style>
text {
  font-size: 24px;
  font-weight: 750;
}
</style>
