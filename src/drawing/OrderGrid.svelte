<script lang="ts">
import { describePicture } from './description.svelte.ts';
import type { OrderTile } from './order-grid.ts';
import { toPercent } from './percent.ts';

/** The 24 orders of four events, with a column for each first event. It is 140 px high. */
interface Props {
  title: string;
  tiles: readonly OrderTile[];
  /** Top edge, in CSS pixels. */
  y: number;
}
const { title, tiles, y }: Props = $props();

const COLUMNS = 4;
const ROWS = 6;
const ROW_HEIGHT = 20;

const TOKENS = { neutral: 'card', good: 'fresh', bad: 'danger' };
describePicture((mark) => ({
  [title]: tiles.map(({ text, tone, isCurrent }) =>
    mark(isCurrent ? `${text}, still possible` : text, TOKENS[tone]),
  ),
}));
</script>

<text class="small" y={y + 13}>{title}</text>
{#each tiles as { text, tone, isCurrent }, i (text)}
  {const left = $derived(Math.floor(i / ROWS) / COLUMNS)}
  {const top = $derived(y + 21 + (i % ROWS) * ROW_HEIGHT)}
  <g class={[tone, { current: isCurrent }]}>
    <rect x={toPercent(left + 0.004)} y={top} width="24.2%" height={ROW_HEIGHT - 3} rx="3" />
    <text x={toPercent(left + 0.5 / COLUMNS)} y={top + 13}>{text}</text>
  </g>
{/each}

<style>
rect {
  fill: var(--card);
}
g text {
  font-size: 13px;
  text-anchor: middle;
}
.neutral rect {
  stroke: var(--hairline);
}
.good rect {
  fill: var(--fresh);
}
.good text {
  fill: var(--on-fresh);
  font-weight: 700;
}
.bad rect {
  fill: var(--danger);
}
.bad text {
  fill: var(--on-danger);
  font-style: italic;
}
.current rect {
  stroke: var(--ink);
  stroke-width: 3;
}
@container (max-width: 559px) {
  g text {
    font-size: 12px;
  }
}
</style>
