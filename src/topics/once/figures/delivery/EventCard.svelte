<script lang="ts">
import { toPercent } from '#drawing/percent.ts';

/** Row or message, with its upper left corner at `x`, a fraction of the picture's width, and `y`. */
interface Props {
  /** Shared element ID. */
  name: string;
  /** ID of the shared element from which a new card enters. */
  from?: string | undefined;
  x: number;
  y: number;
  width: number;
  text: string;
  /** Status below the text. */
  note?: string | undefined;
  tone: 'unfinished' | 'plain' | 'done' | 'bad';
}
const { name, from, x, y, width, text, note, tone }: Props = $props();
const HEIGHT = 48;
</script>

<svg x={toPercent(x)} {y} width={toPercent(width)} overflow="visible">
  <g data-shared-id={name} data-from={from} class={tone}>
    <rect width="100%" height={HEIGHT} rx="5" />
    <text class="strong" x="50%" y={note ? 20 : 30}>{text}</text>
    {#if note}<text class="note" x="50%" y="40">{note}</text>{/if}
  </g>
</svg>

<style>
rect {
  fill: var(--card);
  stroke: var(--edge);
  stroke-width: 1.2;
}
text {
  text-anchor: middle;
}
.note {
  font-size: 13px;
}
.unfinished rect {
  fill: var(--well);
  stroke-dasharray: 5 4;
}
.done rect {
  fill: var(--fresh);
  stroke: none;
}
.done text {
  fill: var(--on-fresh);
}
.bad rect {
  fill: var(--danger);
  stroke: none;
}
.bad text {
  fill: var(--on-danger);
}
</style>
