<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import type { BoxRow } from './view.ts';

/** Titled rows of boxes, 100 px high. Boxes of the same entry line up across all bands. */
interface Props {
  title: string;
  y: number;
  rows: readonly BoxRow[];
  entryCount: number;
}
const { title, y, rows, entryCount }: Props = $props();

const pitch = $derived(81 / rows.length);

describePicture(() => ({
  [title]: rows.map(
    ({ name, boxes }) =>
      `${name}: ${boxes.flatMap(({ text, suffix }) => (text === '' ? [] : [suffix ? `${text} (${suffix})` : text])).join(', ') || 'none'}`,
  ),
}));
</script>

<text class="title" x="-44" y={y + 14}>{title}</text>
{#each rows as { name, boxes }, row (name)}
  {const top = $derived(y + 20 + row * pitch)}
  {const baseline = $derived(top + pitch / 2 + 3.5)}
  <text class="small" x="-6" y={baseline} text-anchor="end">{name}</text>
  {#each boxes as { from, to, tone, text, prefix, suffix } (from)}
    {const colours = $derived(tone === 'empty' ? undefined : TONES[tone])}
    <g data-shared-id="{y} {name} {from}">
      <rect
        class={{ empty: !colours }}
        x={toPercent(from / entryCount + 0.003)}
        y={top}
        width={toPercent((to - from) / entryCount - 0.006)}
        height={pitch - 3}
        rx="3"
        fill={colours?.fill ?? 'none'}
      />
      <text
        class="content"
        x={toPercent((from + to) / 2 / entryCount)}
        y={baseline}
        style:fill={colours?.ink}
      >
        {#if prefix}<tspan class="is-wide-only">{prefix}</tspan>{/if}
        <tspan font-weight="700">{text}</tspan>{#if suffix}<tspan class="meaning">
            : {suffix}
          </tspan>{/if}
      </text>
    </g>
  {/each}
{/each}

<style>
.title {
  font-size: 14px;
  font-weight: 700;
}
rect {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.empty {
  stroke-dasharray: 2 3;
}
.content {
  font-size: var(--stage-small);
  text-anchor: middle;
}
.meaning {
  font-size: 12px;
}
@container (width < 690px) {
  .meaning {
    display: none;
  }
}
</style>
