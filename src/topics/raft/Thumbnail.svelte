<script lang="ts">
import Machine from '#drawing/Machine.svelte';

/** Five servers: three hold one entry, and another holds a newer one. */
const machines = [
  { x: 24, look: 0.8, tone: 'blue' },
  { x: 64, look: 0.8, tone: 'blue' },
  { x: 104, look: 0.8, tone: 'blue' },
  { x: 144, look: -0.8, tone: null },
  { x: 184, look: -0.8, tone: 'green' },
] as const;
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  <path d="M24 94v8h160v-8" />
  {#each machines as { x, look, tone } (x)}
    <g transform="translate({x} 63)">
      <Machine width={33} gaze={[look, 0]} isLeader={x === 24} />
      {#if tone}<rect
          class={tone}
          x="-12"
          y="11"
          width="24"
          height="11"
          rx={tone === 'blue' ? 5.5 : 1}
        />{/if}
    </g>
  {/each}
</svg>

<style>
path {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2;
}
.blue {
  fill: var(--blue);
}
.green {
  fill: var(--green);
}
</style>
