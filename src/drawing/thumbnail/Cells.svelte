<script lang="ts">
/** Row of labelled boxes, from its top left corner. */
interface Props {
  x: number;
  y: number;
  labels: readonly string[];
  tone?: 'calm' | 'active' | 'fresh' | 'danger' | 'lost' | 'plain' | 'a' | 'b';
  width?: number;
  height?: number;
  gap?: number;
}
const { x, y, labels, tone = 'calm', width = 15, height = 20, gap = 0 }: Props = $props();
</script>

<g class={tone} transform="translate({x} {y})">
  {#each labels as label, i (i)}
    {const left = $derived(i * (width + gap))}
    <rect x={left} {width} {height} rx="2" />
    {#if label}<text x={left + width / 2} y={height / 2 + 4}>{label}</text>{/if}
  {/each}
</g>

<style>
rect {
  fill: var(--face);
  stroke: var(--line, var(--face));
}
text {
  fill: var(--on-face);
}
.calm {
  --face: var(--calm);
  --line: var(--calm-line);
  --on-face: var(--on-calm);
}
.active {
  --face: var(--active);
  --line: var(--active-line);
  --on-face: var(--on-active);
}
.fresh {
  --face: var(--fresh);
  --line: var(--fresh-ink);
  --on-face: var(--on-fresh);
}
.danger {
  --face: var(--danger);
  --on-face: var(--on-danger);
}
.lost {
  --face: none;
  --line: var(--danger);
  --on-face: var(--danger-ink);
  stroke-dasharray: 3 2;
}
.plain {
  --face: var(--card);
  --on-face: var(--ink);
}
.a {
  --face: var(--a-wash);
  --line: var(--a);
  --on-face: var(--a-ink);
}
.b {
  --face: var(--b-wash);
  --line: var(--b);
  --on-face: var(--b-ink);
}
</style>
