<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { getContent, type Image } from '../engine/image.ts';
import { getAnalysis, getDisk, getVerdict, type SaveState } from '../engine/save-state.ts';
import { isDamaged } from '../engine/verdict.ts';
import Page from './Page.svelte';

/** Memory above the disk, with one column for each inode. Names and pages travel separately. */
const { state, height }: { state: SaveState; height: number } = $props();

const { memories } = $derived(getAnalysis(state).execution);
const inodes = $derived([...new Set(memories.flatMap(({ names }) => [...names.values()]))]);
const isSingle = $derived(inodes.length === 1);
const shelfHeight = $derived((height - 10) / 2);
const size = $derived(isSingle ? 80 : 44);
const pagesY = $derived(isSingle ? shelfHeight / 2 - 2 : 54);
const disk = $derived(getDisk(state));
const shelves = $derived([
  {
    id: 'memory',
    label: 'In memory',
    y: 0,
    image: state.phase === 'running' ? memories[state.callCount]! : null,
  },
  { id: 'disk', label: 'On the disk', y: height - shelfHeight, image: disk },
]);
const damagedInode = $derived(
  isDamaged(getVerdict(state)) ? disk.names.get(state.config.file) : undefined,
);

const getX = (inode: number) => toPercent(isSingle ? 0.64 : (inode + 0.5) / inodes.length);
const getName = ({ names }: Image, inode: number) =>
  [...names].find(([, each]) => each === inode)?.[0];
/** Returns the number of pages that a file has at most. */
const getPageCount = (inode: number) =>
  Math.max(...memories.map((memory) => getContent(memory, inode).length));
</script>

{#each shelves as { id, label, y, image } (id)}
  {@const isShown = state.phase !== 'listed'}
  {#if isShown}
    <rect
      class="well"
      data-shared-id="{id} shelf"
      y={image ? y : shelfHeight - 5}
      width="100%"
      height={image ? shelfHeight : 5}
      rx="5"
    />
  {/if}
  {#if isShown && image}
    <text class="shelf" data-shared-id="{id} label" x="12" y={y + (isSingle ? pagesY + 6 : 20)}>
      {label}
    </text>
    {#each inodes as inode (inode)}
      {@const name = getName(image, inode)}
      {@const content = getContent(image, inode)}
      {@const count = getPageCount(inode)}
      {#if name !== undefined || (id === 'disk' && content !== '')}
        {#each Array.from({ length: count }, (_, i) => content[i]) as each, i (`${i} ${each}`)}
          {@const page = `${inode} ${i} ${content[i] ?? 'none'}`}
          <SharedElement
            name="{id} {page}"
            x={getX(inode)}
            y={y + pagesY}
            from={id === 'disk' && content[i] === 'n' ? `memory ${page}` : undefined}
          >
            <g class="page" class:single={isSingle}>
              <g transform="translate({(i - (count - 1) / 2) * size * 1.16})">
                <Page page={content[i]} {size} />
              </g>
            </g>
          </SharedElement>
        {/each}
        {#if name === undefined}
          <text class="unnamed soft" x={getX(inode)} y={y + 99}>no name</text>
        {/if}
      {/if}
    {/each}
    {#each isSingle ? [] : image.names as [name, inode] (name)}
      <SharedElement
        name="{id} name {name}"
        x={getX(inode)}
        y={y + 99}
        from={id === 'disk' ? `memory name ${name}` : undefined}
      >
        <text class="name mono">{name}</text>
      </SharedElement>
    {/each}
    {#if id === 'disk' && damagedInode !== undefined && !isSingle}
      <SharedElement name="damage" x={getX(damagedInode)} {y}>
        <rect class="damage page" x="-56" y="26" width="112" height={shelfHeight - 29} rx="6" />
      </SharedElement>
    {/if}
  {/if}
{/each}

<style>
.shelf,
.name {
  font-weight: 700;
}
.name,
.unnamed {
  text-anchor: middle;
}
.damage {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2.5;
}
@container (width < 340px) {
  .page {
    scale: 0.86;
  }
  .damage {
    scale: 0.86 1;
  }
}
</style>
