<script lang="ts">
import { sum } from 'd3-array';
import { formatCount } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { BATCH_ROWS, LAST_OLD_ID } from './retention.ts';

/** A bar for the scan of each batch, below the pages that it has read. */
interface Props {
  scans: readonly number[];
  /** Whether the last scan belongs to the latest step. */
  isLastNew: boolean;
  columns: number;
  y: number;
}
const { scans, isLastNew, columns, y }: Props = $props();

const PITCH_PX = 19;
const getPagesRead = interpolate(() => sum(scans));

describePicture(() => ({ 'Pages read by each batch': scans.join(', ') }));
</script>

{#each { length: LAST_OLD_ID / BATCH_ROWS }, i (i)}
  {const pages = $derived(scans[i] ?? 0)}
  {const shown = $derived(Math.max(0, Math.min(pages, getPagesRead() - sum(scans.slice(0, i)))))}
  {const top = $derived(y + i * PITCH_PX)}
  <rect class="well" y={top} width="50%" height="15" rx="3" />
  <rect
    class={['scan', { new: isLastNew && i === scans.length - 1 }]}
    y={top}
    width={toPercent(shown / columns)}
    height="15"
    rx="3"
  />
  <text class={['small', { bold: pages > 0 }]} x="52%" y={top + 12}>
    Batch {i + 1}{pages > 0 ? ` read ${formatCount(pages, 'page')}` : ''}
  </text>
{/each}

<style>
.scan {
  fill: var(--accent-wash);
  stroke: var(--accent);
}
.new {
  fill: var(--accent);
}
</style>
