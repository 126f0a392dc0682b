<script lang="ts">
/** Block of data, such as a file in its lane. `x` and `y` are its upper left corner. */
interface Props {
  /** Shared element ID, the same in all frames. */
  name: string;
  x: number | string;
  y: number;
  width: number | string;
  height: number;
  /** `active`: being read; `calm`: at rest; `fresh`: being written; `danger`: faulty. */
  tone?: 'active' | 'calm' | 'fresh' | 'danger';
  /** ID of the shared element from which a new block enters. */
  from?: string | undefined;
  /** ID of the shared element into which a removed block exits. */
  to?: string | undefined;
}
const { name, x, y, width, height, tone = 'calm', from, to }: Props = $props();
const DEPTH_PX = 3;
</script>

<!-- Both rectangles are shared elements, since only a `rect` animates its size. -->
<rect
  class="side {tone}"
  data-shared-id="{name}-side"
  data-from={from}
  data-to={to}
  {x}
  y={y + DEPTH_PX}
  {width}
  {height}
  rx="2"
/>
<rect
  class="top {tone}"
  data-shared-id={name}
  data-from={from}
  data-to={to}
  {x}
  {y}
  {width}
  {height}
  rx="2"
/>

<style>
.active {
  --face: var(--active);
}
.calm {
  --face: var(--calm);
}
.fresh {
  --face: var(--fresh);
}
.danger {
  --face: var(--danger);
}
.side {
  fill: color-mix(in oklab, var(--face), black 46%);
}
.top {
  fill: var(--face);
}
.top.active {
  stroke: var(--active-line);
}
</style>
