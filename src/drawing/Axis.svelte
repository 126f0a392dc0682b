<script lang="ts">
import { toPercent } from './percent.ts';
import { measureText } from './text-width.ts';

/** The part of a D3 scale that an axis needs. */
interface Scale {
  (value: number): string | number;
  range(): number[];
  ticks(count: number): number[];
  tickFormat(count: number): (value: number) => string;
}

/**
 * Axis of a continuous quantity. A horizontal axis has its labels below; on a phone every second
 * label is hidden if there are more than five. A vertical axis has its labels left of the picture.
 */
interface Props {
  /**
   * Horizontal if the scale returns percentages (`createXScale`), vertical if it returns CSS
   * pixels.
   */
  scale: Scale;
  /** Position of a horizontal axis, in CSS pixels. */
  y?: number;
  /** Approximate number of ticks at round values, or the tick values. */
  ticks?: number | readonly number[];
  format?: (value: number) => string;
  /** Length of the grid lines above a horizontal axis, in CSS pixels. */
  gridHeight?: number;
  /** Text below a horizontal axis. With it, the axis has a base line and is 40 px high. */
  title?: string;
}
const { scale, y = 0, ticks = 7, format, gridHeight = 0, title }: Props = $props();

const values = $derived(typeof ticks === 'number' ? scale.ticks(ticks) : ticks);
const formatTick = $derived(format ?? scale.tickFormat(values.length));
/** At 320 px a figure has 200 px for its picture and 18 px beside it. */
const [PICTURE_PX, MARGIN_PX] = [200, 18];
const FONT_PX = 13;
const isClipped = (text: string, x: string): boolean =>
  measureText(text, FONT_PX) / 2 > MARGIN_PX + PICTURE_PX * (1 - parseFloat(x) / 100);
</script>

{#if title}
  {const [left = 0, right = 1] = $derived(scale.range())}
  <line x1={toPercent(left)} x2={toPercent(right)} y1={y} y2={y} stroke="var(--edge)" />
  <text class="small" x={toPercent((left + right) / 2)} y={y + 37} text-anchor="middle">
    {title}
  </text>
{/if}
{#each values as value, i (value)}
  {const position = $derived(scale(value))}
  {const text = $derived(formatTick(value))}
  {#if typeof position === 'string'}
    <svg x={position} {y} overflow="visible">
      <line class={gridHeight > 0 ? 'rule' : 'tick'} y1={-gridHeight} y2="6" />
      <text
        class={['small', { second: values.length > 5 && i % 2 === 1 }]}
        y="20"
        text-anchor={isClipped(text, position) ? 'end' : 'middle'}
      >
        {text}
      </text>
    </svg>
  {:else}
    <line class="rule" x2="100%" y1={position} y2={position} />
    <text class="small" x="-12" y={position + 5} text-anchor="end">{text}</text>
  {/if}
{/each}

<style>
.tick {
  stroke: var(--edge);
  stroke-width: 1.5;
}
/* The halo keeps a label legible where a line crosses it. */
text {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 6px;
}
@container (max-width: 559px) {
  .second {
    display: none;
  }
}
</style>
