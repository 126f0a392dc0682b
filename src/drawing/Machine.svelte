<script lang="ts">
import type { Snippet } from 'svelte';
import Hat from './Hat.svelte';

/**
 * Machine drawn as a domino, centred at the origin: eyes in the upper half, state in the lower. A
 * silent machine, whether slow or crashed, has closed eyes and no depth.
 */
interface Props {
  /** Width in CSS pixels. */
  width: number;
  /** Height in CSS pixels. Default: 1.84 times the width. */
  height?: number;
  /** Whether only the upper half is drawn, as in a row header. */
  isHeadOnly?: boolean;
  /** Direction of the eyes; each component is from -1 to 1. */
  gaze?: readonly [across: number, down: number];
  isSilent?: boolean;
  isLeader?: boolean;
  /** Stored state, drawn with its origin at the centre of the lower half. */
  children?: Snippet;
}
const {
  width: w,
  height: wholeHeight,
  isHeadOnly = false,
  gaze = [0, 0],
  isSilent = false,
  isLeader = false,
  children,
}: Props = $props();
const height = $derived(isHeadOnly ? w : (wholeHeight ?? w * 1.84));
const depth = $derived(Math.max(2.5, w * 0.06));
/** Distance from the top to the dividing line, in CSS pixels. */
const dividerY = $derived(isHeadOnly ? w * 0.71 : height * 0.47);
const eye = $derived({ width: w * 0.125, height: w * 0.215, y: dividerY * 0.53 });
</script>

<g
  class={['machine', { silent: isSilent }]}
  transform="translate({-w / 2} {-height / 2 + (isSilent ? depth : 0)})"
>
  {#if !isSilent}<rect class="side" y={depth} width={w} {height} rx={w * 0.1} />{/if}
  <rect class="top" width={w} {height} rx={w * 0.1} />
  <rect
    class="eye"
    x={w * 0.1}
    y={dividerY}
    width={w * 0.8}
    height={Math.max(1.5, w * (isHeadOnly ? 0.05 : 0.022))}
  />
  {#each [-0.18, 0.18] as side (side)}
    {#if isSilent}
      <rect
        class="eye"
        x={w * (0.5 + side) - eye.width}
        y={eye.y}
        width={eye.width * 2}
        height={Math.max(1.8, w * 0.04)}
      />
    {:else}
      <rect
        class="eye"
        x={w * (0.5 + side + 0.15 * gaze[0]) - eye.width / 2}
        y={eye.y - eye.height / 2 + gaze[1] * dividerY * 0.17}
        width={eye.width}
        height={eye.height}
        rx={eye.width * 0.3}
      />
    {/if}
  {/each}
  {#if children && !isHeadOnly}<g transform="translate({w / 2} {(dividerY + height) / 2})">
      {@render children()}
    </g>{/if}
  {#if isLeader}<g transform="translate({w / 2} {w * 0.04})"><Hat width={w * 0.86} /></g>{/if}
</g>

<style>
.side {
  fill: var(--tile-side);
}
.top {
  fill: var(--tile);
}
.silent .top {
  fill: color-mix(in oklab, var(--tile) 80%, var(--board));
}
.eye,
.machine :global(text) {
  fill: var(--eye);
}
</style>
