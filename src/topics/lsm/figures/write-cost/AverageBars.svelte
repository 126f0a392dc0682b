<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { getWriteAmplification, type TraceStep } from '../../engine/write-costs/trace.ts';
import { roundAverages } from './round-averages.ts';

/** Bytes that the store writes in each lane for a byte of the client, and their sum. */
interface Props {
  /** Last step of the run, whose averages are drawn. */
  step: TraceStep;
  /** Number of lanes whose bar is shown. The sum appears with the last. */
  shown: number;
  /** Left edge, as a fraction of the picture's width. The bars reach its right edge. */
  left: number;
  /** Distance between the bars, and their height, in CSS pixels. */
  pitch: number;
  barHeight: number;
  /** Whether each bar is named, because it is not beside its lane. */
  hasNames: boolean;
}
const { step, shown, left, pitch, barHeight, hasNames }: Props = $props();
const averages = $derived(roundAverages(step.averages));

const top = $derived(hasNames ? 22 : 28);
/** Width of one byte, as a fraction of the picture's. */
const scale = $derived(
  (0.86 * (1 - left)) / Math.max(...averages.map(({ moved, rewritten }) => moved + rewritten)),
);
/** Share of the part's width from which a bar has room for a word after its number. */
const MIN_WORD_SHARE = 0.27;
const sumY = $derived(top + (averages.length - 1) * pitch + barHeight + 6);

function formatPart(bytes: number, word: string): string {
  const share = (bytes * scale) / (1 - left);
  if (share < 0.1) return '';
  return share < MIN_WORD_SHARE ? bytes.toFixed(1) : `${bytes.toFixed(1)} ${word}`;
}
</script>

{#snippet part(name: string, start: number, bytes: number, y: number, text: string)}
  <rect
    class={name}
    x={toPercent(left + start * scale)}
    {y}
    width={toPercent(bytes * scale)}
    height={barHeight}
    rx="2"
  />
  <text
    class="part {name}"
    x={toPercent(left + (start + bytes / 2) * scale)}
    y={y + barHeight / 2 + 4.3}
  >
    {text}
  </text>
{/snippet}

<text class="heading" x={toPercent(left)} y="15">The average entry</text>
{#each averages as { moved, rewritten }, i (i)}
  {const y = $derived(top + i * pitch)}
  {const middle = $derived(y + barHeight / 2 + 5)}
  {#if hasNames}<text class="name" x="-7" y={middle}>{i === 0 ? 'WAL' : `L${i - 1}`}</text>{/if}
  {#if i < shown}
    <g
      data-shared-id="{hasNames ? 'narrow' : 'wide'}-bar-{i}"
      data-part="bars, {i === 0 ? 'WAL' : `L${i - 1}`} bar"
    >
      {@render part('moved', 0, moved, y, formatPart(moved, ['logged', 'flushed'][i] ?? 'moved'))}
      {#if i > 1}{@render part(
          'rewritten',
          moved,
          rewritten,
          y,
          formatPart(rewritten, 'rewritten'),
        )}{/if}
      <text class="bold" x="100%" y={middle} text-anchor="end">
        {(moved + rewritten).toFixed(1)}
      </text>
    </g>
  {/if}
{/each}
<line x1={toPercent(left)} x2="100%" y1={sumY} y2={sumY} />
<text class="heading" x={toPercent(left)} y={sumY + 19}>Write amplification</text>
<text class="sum" data-part="sum" x="100%" y={sumY + 21}>
  {shown >= averages.length ? getWriteAmplification(step).toFixed(1) : '?'}
</text>

<style>
.name {
  font-size: 13px;
  font-weight: 700;
  text-anchor: end;
}
rect.moved {
  fill: var(--edge);
}
rect.rewritten {
  fill: var(--active);
  stroke: var(--active-line);
}
.part {
  font-size: 12px;
  text-anchor: middle;
}
text.moved {
  fill: var(--eye);
}
text.rewritten {
  fill: var(--on-active);
}
line {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.sum {
  font-size: 20px;
  font-weight: 800;
  text-anchor: end;
}
</style>
