<script lang="ts">
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';
import Caller from './figures/call/Caller.svelte';

/** The article's call: a pipe passes through each router's wall, and both phones have a picture. */
const PHONES = [
  { x: 5, shows: 'b' },
  { x: 147, shows: 'a' },
] as const;
</script>

<Thumbnail>
  <path class="wall" d="M60 10h7v104h-7zM133 10h7v104h-7z" />
  <path class="a" d="M53 48h47v30H53z" />
  <path class="b" d="M100 48h47v30h-47z" />
  {#each [64, 92, 120] as x (x)}
    <path class="packet a" d="M{x} 52h10l5 4.5-5 4.5h-10z" />
    <path class="packet b" d="M{x + 16} 65h-10l-5 4.5 5 4.5h10z" />
  {/each}
  {#each PHONES as { x, shows } (x)}
    <svg {x} y="20" width="48" height="86" viewBox="-42 -75 84 150">
      <Caller side={shows} isOutdoors={false} />
    </svg>
    <rect class="case" {x} y="20" width="48" height="86" rx="6" />
  {/each}
  <text class="soft" x="100" y="132">a call through two NATs</text>
</Thumbnail>

<style>
.wall {
  fill: var(--wall);
}
.a {
  fill: var(--a-wash);
  stroke: var(--a);
}
.b {
  fill: var(--b-wash);
  stroke: var(--b);
}
.packet.a {
  fill: var(--blue);
}
.packet.b {
  fill: var(--pink);
}
svg {
  overflow: hidden;
}
.case {
  fill: none;
  stroke: var(--tile-side);
  stroke-width: 4.5;
}
</style>
