<script lang="ts">
import Block from '#drawing/Block.svelte';

/** Three levels of files; the yellow one has just been written again. */
const FILES = [
  [16, 30],
  [50, 42],
] as const;
const SMALL = [22, 18, 26, 20, 24, 16, 22];
const small = SMALL.map((width, i) => ({
  width,
  x: 16 + SMALL.slice(0, i).reduce((sum, w) => sum + w + 4, 0),
}));
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each [8, 44, 80] as y (y)}<rect class="well" x="12" {y} width="184" height="27" rx="2" />{/each}
  <Block name="new" x={16} y={11} width={58} height={20} tone="active" />
  <path class="trail" d="M84 41V29h58v12" />
  {#each FILES as [x, width] (x)}<Block name="file {x}" {x} y={47} {width} height={20} />{/each}
  <Block name="again" x={94} y={47} width={58} height={20} tone="active" />
  {#each small as { x, width } (x)}<Block name="old {x}" {x} y={83} {width} height={20} />{/each}
</svg>

<style>
.well {
  fill: var(--well);
}
.trail {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.8;
  stroke-dasharray: 3 5;
}
</style>
