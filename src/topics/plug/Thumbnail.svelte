<script lang="ts">
import Tile from '#drawing/Tile.svelte';
import FilePages from './figures/FilePages.svelte';

/** Four disks that a power cut can leave of a file. */
const DISKS = [
  ['oo', 'neutral'],
  ['', 'bad'],
  ['n0', 'bad'],
  ['nn', 'good'],
] as const;
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each DISKS as [content, tone], i (content)}
    <g transform="translate({22 + (i % 2) * 86} {12 + Math.floor(i / 2) * 50})">
      <Tile width={78} height={45} {tone} />
      <g transform="translate(39 20)"><FilePages {content} size={26} /></g>
    </g>
  {/each}
</svg>
