<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import Slider from '#drawing/controls/Slider.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { countSlowPages, type fanOutEngine, getMedianPage } from '../engine/fan-out.ts';
import { formatLatency } from '../engine/latency.ts';
import { MAX_CALLS } from '../scenarios/tail.ts';
import PictureSettings from './PictureSettings.svelte';

/** The calls of one page as dots on a time axis, above the histogram of all pages. */
const stage = getStage<typeof fanOutEngine>();
const { frame, controller } = $derived(stage);
const state = $derived(frame.state);
const { config, callSummary, firstCalls, pageTimes, pageCount } = $derived(state);
const getTime = interpolate(() => state.now);
const getPageCount = interpolate(() => pageCount);

const CALLS = { y: 24, height: 96 };
const PAGES = { y: 202, height: 62 };
const BIN_COUNT = 25;
/** Number of bins below the calls' p99, which is therefore the edge of a bin. */
const FAST_BINS = 3;
/** Count that fills the histogram's height as long as no bin has more. */
const MIN_FULL_COUNT = 5;

const binMs = $derived(callSummary.p99 / FAST_BINS);
/** Middle of the last bin, which also holds all longer times. */
const lastBinMs = $derived((BIN_COUNT - 0.5) * binMs);
const scale = $derived(createXScale(0, BIN_COUNT * binMs).clamp(true));
const bins = $derived.by(() => {
  const counts: number[] = Array(BIN_COUNT).fill(0);
  for (const time of pageTimes.slice(0, Math.floor(getPageCount())))
    counts[Math.min(BIN_COUNT - 1, Math.floor(time / binMs))]! += 1;
  const full = Math.max(MIN_FULL_COUNT, ...counts);
  return counts.map((count) => (PAGES.height * count) / full);
});
/** Marks on the scale. Each has a row for its label, by the baseline `y`. */
const marks = $derived([
  { name: 'mean request', time: callSummary.mean, y: 140 },
  { name: 'p99 of a request', time: callSummary.p99, y: 159 },
  ...(pageCount > 1 ? [{ name: 'median page', time: getMedianPage(state), y: 178 }] : []),
]);

function setCalls(calls: number): void {
  controller?.configure?.({ calls });
}

describePicture(() => ({
  'First page': `${firstCalls.filter((time) => time <= state.now).length} of ${config.calls} requests have returned`,
  'Pages that waited for a slow request':
    pageCount > 1 && `${formatInteger(countSlowPages(state))} of ${formatInteger(pageCount)}`,
  Latencies: marks.map(({ name, time }) => `${name}: ${formatLatency(time)}`),
}));
</script>

<Stage height={334}>
  {#snippet picture()}
    <text class="bold" y="16">
      One page, {config.calls === 1 ? 'one request' : `${config.calls} requests`}
    </text>
    <text x="100%" y="16" text-anchor="end">
      {pageCount > 0 && getTime() === state.now ? 'took' : 'waiting'}
      {formatLatency(getTime())}
    </text>
    <rect class="well" {...CALLS} width="100%" rx="5" />
    {#each firstCalls as time, call (call)}
      {const y = $derived(CALLS.y + 6 + ((CALLS.height - 12) * (call + 0.5)) / config.calls)}
      {const x = $derived(scale(Math.min(time, getTime())))}
      {const isSlow = $derived(Math.min(time, getTime()) >= callSummary.p99)}
      {#if getTime() === 0}
        <circle
          class="call"
          cx={10 + 10 * Math.floor(call / 10)}
          cy={CALLS.y + 7.5 + 9 * (call % 10)}
          r="3"
        />
      {:else}
        {#if isSlow}<line class="trail" x2={x} y1={y} y2={y} />{/if}
        <circle
          class={['call', { returned: time <= getTime(), slow: isSlow }]}
          cx={x}
          cy={y}
          r={isSlow ? 6 : 3}
        />
      {/if}
    {/each}
    {#each bins as height, bin (bin)}
      <rect
        class={['pages', { slow: bin >= FAST_BINS }]}
        x={toPercent(bin / BIN_COUNT)}
        y={PAGES.y + PAGES.height - height}
        width={toPercent(0.9 / BIN_COUNT)}
        {height}
      />
    {/each}
    {#if pageCount > 0}
      <text class="bold" x="100%" y={PAGES.y - 4} text-anchor="end">
        {pageCount === 1 ? '1 page' : `${formatInteger(pageCount)} pages`}
      </text>
      {#if pageCount > 1}<text class="slow-count" x="100%" y={PAGES.y + 16} text-anchor="end">
          {formatInteger(countSlowPages(state))} waited for a slow request
        </text>{/if}
    {/if}
    {#each marks as { name, time, y } (name)}
      <line
        class="mark"
        x1={scale(time)}
        x2={scale(time)}
        y1={y - 12}
        y2={PAGES.y + PAGES.height}
      />
    {/each}
    {#each marks as { name, time, y } (name)}
      <text class="halo" x={scale(time)} dx="6" {y}>
        {name}: <tspan class="bold">{formatLatency(time)}</tspan>
      </text>
    {/each}
    <line class="rule" x2="100%" y1={PAGES.y + PAGES.height} y2={PAGES.y + PAGES.height} />
    <Axis
      {scale}
      y={PAGES.y + PAGES.height}
      ticks={[0, 100, 200, 300, lastBinMs]}
      format={(ms) => (ms === lastBinMs ? 'longer' : `${ms} ms`)}
    />
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <PictureSettings>
        <Slider
          label="Requests per page"
          min={1}
          max={MAX_CALLS}
          value={config.calls}
          format={String}
          onchange={setCalls}
        />
      </PictureSettings>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'request in flight'],
        ['fresh', 'below the p99'],
        ['danger', 'p99 or slower'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.call {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.2;
}
.returned,
.pages {
  fill: var(--fresh);
  stroke: none;
}
.call.slow,
.trail {
  stroke: var(--danger);
  stroke-width: 2;
}
.returned.slow,
.pages.slow {
  fill: var(--danger);
}
.slow-count {
  fill: var(--danger-ink);
}
.mark {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.halo {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 6px;
}
</style>
