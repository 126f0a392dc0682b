<script lang="ts">
import type { Snippet } from 'svelte';

/** Message in transit, centred at the origin: a tag that points in its direction of travel. */
interface Props {
  text: string;
  /** Payload, drawn with its origin at the centre of the right half. */
  children?: Snippet;
  /** Width including the tip, in CSS pixels. */
  width?: number;
  height?: number;
  direction?: 'left' | 'right';
  state?: 'moving' | 'trail' | 'late' | 'lost';
}
const {
  text,
  children,
  width = 70,
  height = 38,
  direction = 'right',
  state = 'moving',
}: Props = $props();
const outline = $derived.by(() => {
  const [w, h, tip] = [width / 2, height / 2, height / 2.2];
  const sign = direction === 'right' ? 1 : -1;
  return `M${-sign * w} ${-h}H${sign * (w - tip)}L${sign * w} 0 ${sign * (w - tip)} ${h}H${-sign * w}z`;
});
const depth = $derived(Math.max(2, height * 0.12));
</script>

<g class={state}>
  {#if state === 'moving'}<path class="side" d={outline} transform="translate(0 {depth})" />{/if}
  <path class="top" d={outline} />
  {#if state !== 'trail'}
    <text
      text-anchor="middle"
      x={children ? -width * 0.19 : (direction === 'right' ? -1 : 1) * height * 0.16}
      y={height * 0.17}
      font-size={height * 0.48}
    >
      {text}
    </text>
  {/if}
  {#if children}<g transform="translate({width * 0.22})">{@render children()}</g>{/if}
</g>

<style>
path {
  stroke-linejoin: round;
  stroke-width: 1.5;
}
text {
  font-weight: 700;
  fill: var(--on-active);
}
.side {
  fill: color-mix(in oklab, var(--active), black 46%);
}
.top {
  fill: var(--active);
  stroke: var(--active-line);
}
.trail .top {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 4;
}
.late .top {
  fill: var(--well);
  stroke: var(--edge);
}
.late text {
  fill: var(--soft);
}
.lost .top {
  fill: var(--board);
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 6 4;
}
.lost text {
  fill: var(--danger-ink);
}
</style>
