<script lang="ts">
import { createXScale } from '#drawing/scale.ts';
import type { CleanerState } from './engine.ts';
import { drawBlocks, INSET_X, INSET_Y } from './view.ts';

/** The disk's blocks, with a column for each segment. */
interface Props {
  state: CleanerState;
  top: number;
  rowHeight: number;
}
const { state, top, rowHeight }: Props = $props();
const { segmentCount, segmentSize } = $derived(state.disk.layout);
const { paths, moving, hot } = $derived(drawBlocks(state));
const getX = $derived(createXScale(0, segmentCount));
</script>

{#snippet hotMark(x: number, y: number)}
  <text class="hot-mark" x={getX(x + 0.5)} y={top + (y + 0.5) * rowHeight + 4.5}>H</text>
{/snippet}

<svg
  y={top}
  width="100%"
  height={segmentSize * rowHeight}
  viewBox="0 0 {segmentCount} {segmentSize}"
  preserveAspectRatio="none"
  overflow="visible"
>
  {#each Object.entries(paths) as [kind, d] (kind)}<path class="block {kind}" {d} />{/each}
</svg>
{#each hot as { x, y, file } (file)}{@render hotMark(x, y)}{/each}
{#each moving as { file, x, y, kind, isHot } (file)}
  <g data-shared-id="block {file}">
    <rect
      class="block {kind}"
      x={getX(x + INSET_X)}
      y={top + (y + INSET_Y) * rowHeight}
      width={getX(1 - 2 * INSET_X)}
      height={(1 - 2 * INSET_Y) * rowHeight}
    />
    {#if isHot}{@render hotMark(x, y)}{/if}
  </g>
{/each}

<style>
.block {
  fill: none;
  stroke: var(--edge);
  stroke-width: 0.75;
  vector-effect: non-scaling-stroke;
}
.free {
  stroke-dasharray: 2 3;
}
.dead {
  fill: var(--edge);
}
.stuck {
  fill: var(--danger);
}
.outlines {
  stroke: var(--ink);
  stroke-width: 1.25;
}
.crosses {
  stroke: var(--card);
  stroke-width: 1.5;
}
.cold {
  fill: var(--calm);
}
.hot {
  fill: var(--pink);
}
.written {
  fill: var(--active);
}
text.hot-mark {
  fill: var(--on-value);
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
</style>
