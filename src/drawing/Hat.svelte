<script lang="ts">
/** Hat that marks a leader, with the middle of its brim at the origin. `width` is in CSS pixels. */
const { width }: { width: number } = $props();
</script>

<g class="hat" transform="scale({width / 100})" stroke-width="2.400">
  <path d="M-31-4V-20C-31-47 31-47 31-20V-4z" />
  <rect class="band" x="-31" y="-15" width="62" height="10" />
  <rect x="-50" y="-6" width="100" height="10" rx="5" />
</g>

<style>
.hat {
  fill: var(--active);
  stroke: var(--on-active);
}
.band {
  fill: var(--on-active);
  stroke: none;
}
</style>
