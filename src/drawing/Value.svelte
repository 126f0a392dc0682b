<script lang="ts" module>
const SHAPES = {
  green: 'M-.45-.5h.9q.05 0 .05.05v.9q0 .05-.05.05h-.9q-.05 0-.05-.05v-.9q0-.05.05-.05z',
  blue: 'M-.5 0a.5.5 0 1 0 1 0 .5.5 0 1 0-1 0z',
  red: 'M0-.57.57 0 0 .57-.57 0z',
} as const;
</script>

<script lang="ts">
import type { Colour } from './colours.ts';

/** Token for a proposed or stored value, centred at the origin. */
interface Props {
  colour: Colour;
  /** Width and height in CSS pixels. */
  size: number;
  /**
   * `held`: stored; `open`: still possible; `trail`: former position; `lost`: overwritten or
   * dropped.
   */
  state?: 'held' | 'open' | 'trail' | 'lost';
  /** Text on the token. Default: the first letter of its colour. */
  text?: string;
}
const { colour, size, state = 'held', text = colour[0] }: Props = $props();
const depth = $derived(Math.max(2.5, size * 0.09));
</script>

<g class="value {colour} {state}">
  <g transform="scale({size})">
    {#if state === 'held'}
      <path class="side" d={SHAPES[colour]} transform="translate(0 {depth / size})" />
    {/if}
    <path class="top" d={SHAPES[colour]} />
  </g>
  {#if state !== 'trail'}<text text-anchor="middle" y={size * 0.19} font-size={size * 0.56}>
      {text}
    </text>{/if}
</g>

<style>
.value path {
  vector-effect: non-scaling-stroke;
  stroke-width: 1.4px;
  stroke-linejoin: round;
}
.value text {
  font-weight: 750;
  fill: var(--on-value);
}
.green {
  --face: var(--green);
  --thick: var(--green-side);
}
.blue {
  --face: var(--blue);
  --thick: var(--blue-side);
}
.red {
  --face: var(--red);
  --thick: var(--red-side);
}
.side {
  fill: var(--thick);
  stroke: var(--thick);
}
.top {
  fill: var(--face);
  stroke: var(--thick);
}
.open .top,
.trail .top {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 4;
}
.open text {
  fill: var(--ink);
}
.lost .top {
  fill: var(--board);
  stroke: var(--danger);
  stroke-width: 2px;
  stroke-dasharray: 6 4;
}
.lost text {
  fill: var(--danger-ink);
}
</style>
