<script lang="ts">
import { describePicture } from './description.svelte.ts';
import { measureShare } from './label-share.ts';
import { TONES, type Tone } from './paints.ts';
import { toPercent } from './percent.ts';
import type { FractionScale } from './scale.ts';

/** Lanes of bars over time, drawn up to `now`. Put an `Axis` with the same scale below them. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  lanes: readonly {
    /** Label at the left edge of the picture. */
    readonly name: string;
    /** Result at the right edge of the picture, such as a latency. */
    readonly note?: string;
    readonly isNoteWrong?: boolean;
    /** Work that is still to come, which is outlined until `now` leaves the start of the scale. */
    readonly planned?: readonly { readonly from: number; readonly to: number }[];
    readonly bars: readonly {
      readonly from: number;
      readonly to: number;
      /** A `hatched` bar is time without progress, such as waiting or overhead. */
      readonly tone: Tone | 'hatched';
      /** Label, which is left out while the bar is too short for it on a phone. */
      readonly text?: string;
      /** Shared ID of the text, if it moves between frames. */
      readonly labelId?: string;
    }[];
  }[];
  scale: FractionScale;
  y: number;
  /** Height of all lanes together, in CSS pixels. */
  height: number;
  /** Current time, usually from `interpolate`. Default: no line, and all bars in full. */
  now?: number;
}
const { title, lanes, scale, y, height, now }: Props = $props();
const [axisStart, axisEnd] = $derived(scale.domain() as [number, number]);
const [plotLeft, plotRight] = $derived(scale.range() as [number, number]);

const GAP_PX = 3;
const pitch = $derived(height / lanes.length);
const barHeight = $derived(pitch - GAP_PX);
const end = $derived(now ?? axisEnd);

const DESCRIBED_BARS = 6;
const round = (time: number): number => Number(time.toFixed(1));
describePicture((mark) => {
  if (title === null) return {};
  const rows = lanes
    .filter(({ name }) => name)
    .map(({ name, note, bars }) => {
      const periods = bars
        .filter(({ from, to }) => from < Math.min(to, end))
        .map(({ from, to, tone, text }) => {
          const period = `${text ? `${text} ` : ''}${round(from)} to ${round(Math.min(to, end))}`;
          return tone === 'hatched' ? `${period} (waiting)` : mark(period, tone);
        });
      const earlier = periods.length > DESCRIBED_BARS ? 'most recently ' : '';
      return [name, earlier + periods.slice(-DESCRIBED_BARS).join(', ') || 'none', note || 'none'];
    });
  const table = [['Lane', 'Periods', 'Result'], ...rows];
  return { [title]: lanes.some(({ note }) => note) ? table : table.map((row) => row.slice(0, 2)) };
});
</script>

{#each lanes as { name, note, isNoteWrong, planned = [], bars }, lane (lane)}
  {const top = $derived(y + lane * pitch)}
  {const middle = $derived(top + barHeight / 2)}
  <text y={middle + 4.5}>{name}</text>
  <rect
    class="well"
    x={toPercent(plotLeft)}
    y={top}
    width={toPercent(plotRight - plotLeft)}
    height={barHeight}
    rx="3"
  />
  {#each bars.filter(({ from }) => from < end) as { from, to, tone, text, labelId }, i (i)}
    {const left = $derived(scale(from))}
    {const right = $derived(scale(Math.min(to, end)))}
    {#if tone === 'hatched'}
      <line
        class="hatched"
        x1={toPercent(left)}
        x2={toPercent(right)}
        y1={middle}
        y2={middle}
        stroke-width={barHeight / 2}
      />
    {:else}
      <rect
        class="bar"
        x={toPercent(left)}
        y={top}
        width={toPercent(right - left)}
        height={barHeight}
        rx="2"
        fill={TONES[tone].fill}
      />
      {#if text && right - left > measureShare(text, 'narrow')}
        <text
          data-shared-id={labelId}
          x={toPercent((left + right) / 2)}
          y={middle + 4.5}
          text-anchor="middle"
          style:fill={TONES[tone].ink}
        >
          {text}
        </text>
      {/if}
    {/if}
  {/each}
  {#each now === axisStart ? planned : [] as { from, to }, i (i)}
    <rect
      class="planned"
      x={toPercent(scale(from))}
      y={top + 1}
      width={toPercent(scale(to) - scale(from))}
      height={barHeight - 2}
      rx="2"
    />
  {/each}
  {#if note}
    <text class={['note', { wrong: isNoteWrong }]} x="100%" y={middle + 4.5}>{note}</text>
  {/if}
{/each}
{#if now !== undefined}
  {const x = $derived(toPercent(scale(now)))}
  <line class="now" x1={x} x2={x} y1={y - GAP_PX} y2={y + height} />
{/if}

<style>
text {
  font-size: var(--stage-small);
}
.note {
  font-weight: 700;
  text-anchor: end;
}
.bar {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.planned {
  fill: var(--card);
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
.hatched {
  stroke: var(--danger);
  stroke-dasharray: 1.5 2.5;
}
.now {
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
