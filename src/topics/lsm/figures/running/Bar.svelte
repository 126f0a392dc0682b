<script lang="ts">
import { measureText } from '#drawing/text-width.ts';

type Paint = 'client' | 'delayed' | 'flush' | 'compaction' | 'live' | 'dead';

/** Bar of several parts, each with its name if that fits. */
interface Props {
  /** Left end and vertical centre. */
  x: number;
  y: number;
  height: number;
  parts: readonly (readonly [paint: Paint, length: number, name: string])[];
}
const { x, y, height, parts }: Props = $props();
const getStart = (index: number): number =>
  parts.slice(0, index).reduce((sum, [, length]) => sum + length, x);
</script>

{#each parts as [paint, length, name], i (paint)}
  {#if length > 3}
    {const fits = $derived(measureText(name, 16, { isBold: true }) < length - 6)}
    <g class={paint}>
      <rect x={getStart(i)} y={y - height / 2} width={length - 1.5} {height} rx="4" />
      {#if fits}
        <text x={getStart(i) + (length - 1.5) / 2} y={y + 5} text-anchor="middle">{name}</text>
      {:else if paint === 'dead'}
        <text x={getStart(i) + length + 4} y={y + 5}>{name}</text>
      {/if}
    </g>
  {/if}
{/each}

<style>
rect {
  fill: var(--paint);
}
text {
  fill: var(--words);
  font-weight: 650;
}
.client {
  --paint: var(--tile);
  --words: var(--eye);
}
.flush {
  --paint: var(--calm-line);
  --words: var(--eye);
}
.compaction {
  --paint: var(--active);
  --words: var(--on-active);
}
.live {
  --paint: var(--calm);
  --words: var(--on-calm);
}
.delayed {
  --paint: var(--danger);
  --words: var(--on-danger);
}
.dead {
  --paint: var(--card);
  --words: var(--ink);
}
.dead rect {
  stroke: var(--muted);
  stroke-width: 1.5;
}
</style>
