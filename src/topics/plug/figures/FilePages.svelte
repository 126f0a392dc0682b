<script lang="ts">
import Page from './Page.svelte';

/** Content of a file as a row of pages, centred on the origin. A missing file is a cross. */
interface Props {
  content: string | null;
  /** Side of a page, in CSS pixels. */
  size: number;
  /** Number of places that are drawn even if the file is shorter. */
  minPages?: number;
}
const { content, size, minPages = 2 }: Props = $props();
const count = $derived(Math.max(minPages, content?.length ?? 0));
const arm = $derived(size / 3);
</script>

{#if content === null}
  <path d="M{-arm} {-arm}L{arm} {arm}M{arm} {-arm}L{-arm} {arm}" />
{:else}
  {#each { length: count }, i (i)}
    <g transform="translate({(i - (count - 1) / 2) * size * 1.16})">
      <Page page={content[i]} {size} />
    </g>
  {/each}
{/if}

<style>
path {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-linecap: round;
}
</style>
