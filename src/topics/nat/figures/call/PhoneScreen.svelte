<script lang="ts">
import type { Snippet } from 'svelte';
import { getOtherPeer, type PeerId } from '../../engine/pair.ts';
import Caller from './Caller.svelte';
import type { Setting } from './layout.ts';

/** A phone with the other side's video, in four strips. */
interface Props {
  side: PeerId;
  layout: Setting;
  /** Indices of the strips that have arrived. */
  painted: ReadonlySet<number>;
  /** Whether the friend is on mobile data. */
  isMobile: boolean;
  /** Time in milliseconds, with which the other person waves. */
  now: number;
  /** Text of a screen without a picture. */
  children?: Snippet;
}
const { side, layout, painted, isMobile, now, children }: Props = $props();

const STRIPS = [0, 1, 2, 3];
const { isUpright } = $derived(layout);
const [x, y, width, height] = $derived(layout.screens[side]);
const other = $derived(getOtherPeer(side));
const hasPicture = $derived(painted.size > 0);
const isOutdoors = (who: PeerId): boolean => who === 'b' && isMobile;
const own = $derived(isUpright ? { width: 32, height: 38 } : { width: 40, height: 52 });
const corner = $derived({ x: 8, y: height - own.height - 8 });
</script>

<g transform="translate({x} {y})">
  <svg {width} {height}>
    {#if hasPicture}
      <g
        transform="translate({width * (isUpright ? 0.58 : 0.5)} {height * 0.53}) scale({isUpright
          ? 0.98
          : 1.42})"
      >
        <Caller side={other} isOutdoors={isOutdoors(other)} wave={10 + 11 * Math.sin(now / 190)} />
      </g>
    {/if}
    {#each STRIPS as strip (strip)}
      {#if !painted.has(strip)}
        <rect class="dark" y={(strip * height) / 4 - 0.5} {width} height={height / 4 + 1} />
      {/if}
    {/each}
  </svg>
  {#if !hasPicture && children}
    {@render children()}
  {:else if !hasPicture}
    <text x={width * (isUpright ? 0.62 : 0.5)} y={height * (isUpright ? 0.56 : 0.46)}>
      No video
    </text>
  {/if}
  <svg {...corner} {...own}>
    <g transform="translate({own.width / 2 + 1} {own.height / 2}) scale({own.width / 82})">
      <Caller {side} isOutdoors={isOutdoors(side)} />
    </g>
  </svg>
  <rect class="own" {...corner} {...own} rx="4" />
  <rect class="case" {width} {height} rx="13" />
</g>

<style>
svg {
  overflow: hidden;
}
.dark {
  fill: color-mix(in oklab, var(--on-value) 82%, var(--on-dark-band));
}
text {
  fill: var(--on-dark-band);
  font-size: 17px;
  text-anchor: middle;
}
.own {
  fill: none;
  stroke: var(--on-dark-band);
  stroke-width: 2.5;
}
.case {
  fill: none;
  stroke: var(--tile-side);
  stroke-width: 10.8;
}
</style>
