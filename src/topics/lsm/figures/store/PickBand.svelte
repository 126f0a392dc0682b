<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { Layout } from './layout.ts';
import { layOutBand, placeLabel } from './marks.ts';
import type { PickView } from './pick.ts';
import { getTableId } from './rows.ts';

/** The key range of a compaction's upper inputs, which selects its inputs in the next level. */
const { layout, pick, prefix }: { layout: Layout; pick: PickView; prefix: string } = $props();
const band = $derived(layOutBand(layout, pick));

/** Largest size of the label's font, as a share of the picture's width. */
const FONT_SIZES = { wide: 0.028, narrow: 0.046 };
</script>

{#if band}
  {const { left, right, top, bottom, labelY, untouchedX } = $derived(band)}
  <rect
    class={['band', { preview: pick.isPreview }]}
    data-part="band"
    data-shared-id="{prefix}band"
    data-from={prefix + getTableId(pick.decision.seed)}
    x={toPercent(left)}
    width={toPercent(right - left)}
    y={top}
    height={bottom - top}
  />
  {#each Object.entries(FONT_SIZES) as [name, share] (name)}
    {const { lines, x } = $derived(placeLabel(band, pick, share))}
    <text
      class="reason {name}"
      data-part-of="band"
      data-shared-id="{prefix}reason-{name}"
      x={toPercent(x)}
      y={labelY + (lines[1] ? -2 : 4.5)}
    >
      {lines[0]}
      {#if lines[1]}<tspan x={toPercent(x)} dy="14">{lines[1]}</tspan>{/if}
    </text>
  {/each}
  {#if untouchedX !== null && !pick.isPreview}
    <text
      class="small wide"
      data-shared-id="{prefix}others"
      x={toPercent(untouchedX)}
      y={labelY + 4.5}
    >
      other keys: not rewritten
    </text>
  {/if}
{/if}

<style>
.band {
  fill: var(--active);
  fill-opacity: 0.38;
  stroke: var(--active-line);
  stroke-dasharray: 4 3;
}
.preview {
  fill-opacity: 0.2;
}
text {
  text-anchor: middle;
}
.reason {
  font-size: 13px;
  font-weight: 700;
}
tspan {
  font-size: 12px;
  font-weight: 400;
}
@container store (max-width: 559px) {
  .wide {
    display: none;
  }
}
@container store (min-width: 560px) {
  .narrow {
    display: none;
  }
}
</style>
