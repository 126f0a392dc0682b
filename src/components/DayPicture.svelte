<script lang="ts">
import Machine from '../drawing/Machine.svelte';
import Value from '../drawing/Value.svelte';

/** Illustration of the daily game: a leader with three values to choose from. */
</script>

<svg viewBox="8 -3 236 80" aria-hidden="true">
  <g transform="translate(38 44)"><Machine isHeadOnly width={56} isLeader gaze={[1, 0]} /></g>
  <g transform="translate(100 44)"><Value colour="blue" size={40} state="open" text="?" /></g>
  {#each ['green', 'blue', 'red'] as const as colour, i (colour)}
    <g transform="translate({152 + 38 * i} 44)"><Value {colour} size={28} /></g>
  {/each}
</svg>
