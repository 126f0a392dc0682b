<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import type { GridView } from './grid-view.ts';
import { getTxnColour, type Layout, layOutTiles, MARK_PITCH } from './layout.ts';

/** One tile per interleaving: a mark for each statement from left to right, and the outcome. */
const { view, layout, top }: { view: GridView; layout: Layout; top: number } = $props();
const boxes = $derived(layOutTiles(view, layout));
const note = $derived(view.isGrouped ? 'grouped by outcome' : 'time runs left to right');

describePicture(() => {
  const labels = view.tiles.map(({ label, tone }) => (tone === 'unknown' ? 'not run yet' : label));
  const outcomes = [...new Set(labels)].map((label) =>
    view.isGrouped ? label : `${label}: ${labels.filter((each) => each === label).length}`,
  );
  return { [`Outcomes of all ${view.total} interleavings`]: outcomes };
});
</script>

<text class="heading" y={top + 16}>
  All {view.total} interleavings<tspan dx="6">{note}</tspan>
</text>
{#each view.tiles as { order, label, tone, marks, isPossible }, i (order)}
  {const { x, y, width, height } = $derived(boxes[i]!)}
  {const pitch = $derived(
    Math.min(1.6 * (layout === 'wide' ? 1.5 : 3), (0.84 * width) / marks.length),
  )}
  <SharedElement name="{layout} tile {order}" x="{x}%" y={top + y}>
    <rect class={['tile', tone, { possible: isPossible }]} width="{width}%" {height} rx="3" />
    {#each marks as { txn, as }, at (at)}
      <rect
        class="mark {as}"
        style:--own={getTxnColour(txn)}
        x="{width / 2 + (at - marks.length / 2 + 0.1) * pitch}%"
        y={4 + txn * MARK_PITCH}
        width="{0.8 * pitch}%"
        height="8"
        rx={as === 'refused' ? 4 : 1.5}
      />
    {/each}
    <text class={['outcome', { anomaly: tone === 'wrong' }]} x="{width / 2}%" y={height - 5}>
      {label}
    </text>
  </SharedElement>
{/each}

<style>
.heading {
  font-size: 13.5px;
  font-weight: 700;
}
tspan {
  fill: var(--soft);
  font-weight: 400;
}
.tile {
  stroke: var(--hairline);
  fill: var(--card);
}
.right {
  stroke: var(--fresh);
  fill: color-mix(in oklab, var(--green) 40%, var(--card));
}
.wrong {
  fill: color-mix(in oklab, var(--danger) 18%, var(--card));
}
.possible {
  stroke: var(--ink);
  stroke-width: 2;
}
.mark {
  fill: var(--own);
}
.waits {
  fill: var(--card);
  stroke: var(--own);
}
.refused {
  fill: var(--danger);
}
.dropped {
  fill: none;
}
.outcome {
  font-size: 12px;
  font-weight: 600;
  text-anchor: middle;
}
:global([data-min-font]) .outcome {
  letter-spacing: -0.055em;
}
.anomaly {
  fill: var(--danger-ink);
}
@container (max-width: 679px) {
  .heading {
    font-size: 12px;
  }
  .outcome {
    font-weight: 500;
    letter-spacing: -0.5px;
  }
}
</style>
