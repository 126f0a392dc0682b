<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { Test } from './ddmin.ts';

/** The original input in rows, coloured by the latest test, with a line below each of its parts. */
interface Props {
  text: string;
  parts: Test['parts'];
  test: Test | undefined;
  columns: number;
  y: number;
  /** Height of all rows together. */
  height: number;
}
const { text, parts, test, columns, y, height }: Props = $props();
const pitch = $derived(height / Math.ceil(text.length / columns));
</script>

{#each text as character, i (i)}
  {const part = $derived(parts.find((items) => items.includes(i)))}
  {const left = $derived((i % columns) / columns)}
  {const top = $derived(y + Math.floor(i / columns) * pitch)}
  {const isTested = $derived(test?.candidate.includes(i))}
  <g
    class={['character', { removed: !part, tested: isTested, crashing: isTested && test?.crashes }]}
  >
    <rect
      x={toPercent(left + 0.001)}
      y={top}
      width={toPercent(1 / columns - 0.002)}
      height={pitch - 10}
      rx="2"
    />
    <text class="mono" x={toPercent(left + 0.5 / columns)} y={top + pitch / 2}>{character}</text>
  </g>
  {#if part}
    <line
      x1={toPercent(left + (part[0] === i ? 0.006 : 0))}
      x2={toPercent(left + 1 / columns - (part.at(-1) === i ? 0.006 : 0))}
      y1={top + pitch - 6}
      y2={top + pitch - 6}
    />
  {/if}
{/each}

<style>
.character rect {
  fill: var(--character-fill, var(--card));
}
.character text {
  fill: var(--character-ink, var(--ink));
  font-weight: 700;
  text-anchor: middle;
}
.removed {
  --character-fill: transparent;
  --character-ink: var(--soft);
}
.removed text {
  font-weight: 400;
  text-decoration: line-through;
}
.tested {
  --character-fill: var(--calm);
  --character-ink: var(--on-calm);
}
.crashing {
  --character-fill: var(--danger);
  --character-ink: var(--on-danger);
}
line {
  stroke: var(--accent);
  stroke-width: 3;
}
</style>
