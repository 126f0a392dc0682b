<script lang="ts">
import { toPercent } from '#drawing/percent.ts';

/** An arrow from each flag in memory to the core that loads it, past the store buffers. */
interface Props {
  /** The load of this step, if there is one. */
  load: { readonly core: number; readonly value: number } | null;
}
const { load }: Props = $props();
const id = $props.id();
</script>

{#each [1, -1] as side, core (core)}
  <g class={{ followed: load?.core === core }}>
    <marker
      id="{id}-{core}"
      markerUnits="userSpaceOnUse"
      markerWidth="12"
      markerHeight="12"
      refX="9"
      refY="6"
      orient="auto"
    >
      <path d="M1 1 12 6 1 11z" />
    </marker>
    <line
      x1={toPercent(0.5 + 0.17 * side)}
      y1="214"
      x2={toPercent(0.5 - 0.09 * side)}
      y2="140"
      marker-end="url(#{id}-{core})"
    />
  </g>
{/each}
<text class="small" data-shared-id="load" x="50%" y="202" text-anchor="middle">
  {load ? `loads ${load.value}` : 'loads'}
</text>

<style>
line {
  stroke: var(--arrow, var(--edge));
  stroke-width: 1.5;
}
path {
  fill: var(--arrow, var(--edge));
}
.followed {
  --arrow: var(--accent);
}
.followed line {
  stroke-width: 3;
}
</style>
