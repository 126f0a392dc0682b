<script lang="ts">
type Point = readonly [x: number, y: number];
interface Props {
  from: Point;
  to: Point;
  isFailure?: boolean;
}
const { from, to, isFailure = false }: Props = $props();
const [dx, dy] = $derived([to[0] - from[0], to[1] - from[1]]);
const degrees = $derived(Math.round((Math.atan2(dy, dx) * 180) / Math.PI));
</script>

<path
  class={{ red: isFailure }}
  transform="translate({to.join(' ')}) rotate({degrees})"
  d="M{-Math.round(Math.hypot(dx, dy))} 0H-6v-2.5L-1 0-6 2.5V0"
/>

<style>
path {
  fill: var(--ink);
  stroke: var(--ink);
  stroke-width: 1.4;
}
.red {
  fill: var(--danger);
  stroke: var(--danger);
}
</style>
