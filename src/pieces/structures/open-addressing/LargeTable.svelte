<script lang="ts">
import { formatInteger } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { formatMean, type LargePair, NAMES } from './engine.ts';
import { LARGE_SIZE, type LargeStrategy, listLevels, SLOTS_PER_FREE } from './large-tables.ts';

/** A large table as a strip, with a tick for each probe of one insert, and a bar for their number. */
interface Props {
  strategy: LargeStrategy;
  slotsPerFree: number;
  pair: LargePair;
  y: number;
}
const { strategy, slotsPerFree, pair, y }: Props = $props();

/** Slots run down the columns of a strip, so that a bucket is a vertical line. */
const ROWS = 8;
const STRIP_HEIGHT = 24;
/** Number of probes of a bar of full width. */
const SCALE = 1.1 * SLOTS_PER_FREE.at(-1)!;

const top = $derived(y + 16);
const cost = $derived(pair[strategy]);
const rival = $derived(pair[strategy === 'random' ? 'funnel' : 'random']);
const isWinner = $derived(cost && rival && cost.meanProbes < rival.meanProbes);
const path = $derived(cost?.path ?? []);
const getCount = interpolate(() => path.length);
const count = $derived(Math.min(Math.round(getCount()), path.length));
const ticks = $derived(path.map((slot) => `M${Math.floor(slot / ROWS)} ${slot % ROWS}v1`));
const borders = $derived(
  strategy === 'funnel'
    ? listLevels(slotsPerFree).map(({ start }) => `M${Math.floor(start / ROWS)} 0v${ROWS}`)
    : [],
);

describePicture(() => ({
  [`${NAMES[strategy]}, 1 slot in ${formatInteger(slotsPerFree)} free`]: cost
    ? `${formatMean(cost)} probes per insert`
    : 'no insert yet',
}));
</script>

<text class="small" y={y + 12}>{NAMES[strategy]}</text>
{#if cost}
  <text
    class={['result', { winner: isWinner }]}
    data-shared-id="{strategy} {slotsPerFree} result"
    x="100%"
    y={y + 12}
  >
    {isWinner ? '✓ ' : ''}{formatMean(cost)} probes on average
  </text>
{/if}
<rect class="strip" y={top} width="100%" height={STRIP_HEIGHT} />
<svg
  y={top}
  width="100%"
  height={STRIP_HEIGHT}
  viewBox="0 0 {LARGE_SIZE / ROWS} {ROWS}"
  preserveAspectRatio="none"
>
  <path class="levels" d={borders.join('')} />
  <path class={['ticks', { dense: path.length > 1000 }]} d={ticks.slice(0, count).join('')} />
</svg>
{#if cost && count === path.length}
  <circle
    data-shared-id="{strategy} {slotsPerFree} free slot"
    cx={toPercent(Math.min(path.at(-1)! / LARGE_SIZE, 0.99))}
    cy={top + STRIP_HEIGHT / 2}
    r="4.5"
  />
{/if}
<rect class="bar" y={top + STRIP_HEIGHT + 2} width={toPercent(count / SCALE)} height="5" />

<style>
.strip {
  fill: color-mix(in oklab, var(--calm) 45%, var(--card));
  stroke: var(--edge);
}
path {
  vector-effect: non-scaling-stroke;
}
.levels {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.ticks {
  stroke: var(--accent);
  stroke-width: 2.5;
}
.dense {
  stroke-width: 0.6;
}
circle {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
.bar {
  fill: var(--tile);
}
.result {
  font-size: var(--stage-small);
  text-anchor: end;
}
text.winner {
  fill: var(--fresh-ink);
  font-weight: 700;
}
</style>
