<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { ACCOUNT_COUNT, type DataPage, HALVES } from '../engine/redo.ts';

/** Database page as two halves that travel separately. */
interface Props {
  /** Prefix of the halves' shared IDs. */
  place: string;
  page: DataPage;
  /** Change whose halves have the colour of new pages. */
  newestLsn: number;
  x: string;
  /** Width as a fraction of the picture. */
  width: number;
  y: number;
  /** `place` from which a new half enters. */
  from: string;
}
const { place, page, newestLsn, x, width, y, from }: Props = $props();
const HEIGHT = 36;
const isWide = $derived(width > 0.4);
</script>

{#each HALVES as half, i (`${half} ${page[half].lsn}`)}
  {const { lsn } = $derived(page[half])}
  <SharedElement
    name="{place} {half} {lsn}"
    from="{from} {half} {lsn}"
    {x}
    y={y + i * (HEIGHT + 2)}
  >
    <g class={lsn === newestLsn && lsn > 1 ? 'new' : 'old'}>
      <rect x={toPercent(-width / 2)} width={toPercent(width)} height={HEIGHT} rx="3" />
      <text y={HEIGHT / 2} dy="0.35em">
        {half === 'head'
          ? `${isWide ? 'header: ' : ''}LSN ${lsn}`
          : `${isWide ? 'rows: ' : ''}${ACCOUNT_COUNT} × ${page.rows.balance} ¢`}
      </text>
    </g>
  </SharedElement>
{/each}

<style>
.old {
  --face: var(--calm);
  --digit: var(--on-calm);
}
.new {
  --face: var(--active);
  --digit: var(--on-active);
}
g {
  font-size: 18px;
}
rect {
  fill: var(--face);
  stroke: color-mix(in oklab, var(--face), black 46%);
}
text {
  fill: var(--digit);
  font-weight: 700;
  text-anchor: middle;
}
@container (width < 560px) {
  g {
    font-size: 13px;
  }
}
</style>
