<script lang="ts">
/** Page of a file, centred on the origin: 1 is old, 2 is new, and 0 is a page of zeros. */
interface Props {
  /** Character of the page in a file's content; `undefined` if the file is shorter. */
  page: string | undefined;
  size: number;
}
const { page, size }: Props = $props();
const kind = $derived({ o: 'old', n: 'new' }[page ?? ''] ?? 'hole');
const box = $derived({ x: -size / 2, y: -size / 2, width: size, height: size, rx: 3 });
</script>

{#if kind !== 'hole'}<rect class="side {kind}" {...box} y={-size * 0.44} />{/if}
<rect class="face {kind}" {...box} />
{#if page}
  <text class={kind} y={size * 0.2} font-size={size * 0.58}>{{ old: 1, new: 2 }[kind] ?? 0}</text>
{/if}

<style>
.old {
  --face: var(--calm);
  --digit: var(--on-calm);
}
.new {
  --face: var(--active);
  --digit: var(--on-active);
}
.hole {
  --digit: var(--danger-ink);
}
.face {
  fill: var(--face);
}
.side {
  fill: color-mix(in oklab, var(--face), black 46%);
}
.face.hole {
  fill: none;
  stroke: var(--danger);
  stroke-width: 1.5;
  stroke-dasharray: 3 3;
}
text {
  fill: var(--digit);
  font-weight: 700;
  text-anchor: middle;
}
</style>
