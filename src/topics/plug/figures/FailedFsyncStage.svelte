<script lang="ts">
import LegendItem from '#drawing/LegendItem.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { type failedFsyncEngine, isReadFromDisk } from '../engine/failed-fsync.ts';
import Page from './Page.svelte';
import PagesLegend from './PagesLegend.svelte';

const { frame }: StageProps<typeof failedFsyncEngine> = $props();
const { cache, disk, isDirty, hasFailed, history } = $derived(frame.state);

const SHELF = { x: '48%', width: '52%', height: 111, diskTop: 121, pageY: 64 };
const PAGE = { x: '74%', size: 60 };
/** Number of calls that the list has room for. */
const MAX_LINES = 7;
const lines = $derived([...history.entries()].slice(-MAX_LINES));
const isRevealed = $derived(isReadFromDisk(frame.state));
/** Whether the disk is covered: after the error, only a read from it shows what it holds. */
const isCovered = $derived(hasFailed && !isRevealed);
const isRejected = $derived(history.at(-1)?.result === 'error');
</script>

<Stage height={SHELF.diskTop + SHELF.height}>
  {#snippet picture()}
    <rect class="card" x="1" y="1" width="45%" height={SHELF.diskTop + SHELF.height - 2} rx="6" />
    <text class="heading soft" x="10" y="22">Your program</text>
    {#each lines as [i, { operation, result }], row (i)}
      <SharedElement name="call {i}" x={10} y={52 + row * 28}>
        {#if operation === 'evict'}
          <text class="soft">later…</text>
        {:else}
          <text class="heading">{operation}: <tspan class={result}>{result}</tspan></text>
        {/if}
      </SharedElement>
    {/each}
    {#each ['In memory', 'On the disk'] as label, i (label)}
      <rect
        class="well"
        x={SHELF.x}
        y={i * SHELF.diskTop}
        width={SHELF.width}
        height={SHELF.height}
        rx="5"
      />
      <text class="heading" x={SHELF.x} dx="10" y={i * SHELF.diskTop + 21}>{label}</text>
    {/each}
    {#each cache ? [cache] : [] as content (content)}
      <SharedElement
        name="memory {content}"
        x={PAGE.x}
        y={SHELF.pageY}
        from={isRevealed ? 'disk' : `call ${history.length - 1}`}
      >
        <Page page={content[0]} size={PAGE.size} />
      </SharedElement>
    {/each}
    {#if isDirty}
      <SharedElement name="dirty" x={PAGE.x} y={SHELF.pageY} to="disk">
        <rect class="dirty" x="-36" y="-36" width="72" height="76" rx="6" />
      </SharedElement>
    {/if}
    <SharedElement name="disk" x={PAGE.x} y={SHELF.diskTop + SHELF.pageY}>
      {#if isCovered}
        <rect class="card" x="-30" y="-30" width={PAGE.size} height={PAGE.size + 3.6} rx="3" />
        <text class="sign" class:error={isRejected} y="13">{isRejected ? '×' : '?'}</text>
      {:else}
        <Page page={disk[0]} size={PAGE.size} />
      {/if}
    </SharedElement>
  {/snippet}
  {#snippet legend()}
    <PagesLegend>
      <LegendItem meaning="dirty: to be written">
        <rect class="dirty" x="-7" y="-7" width="14" height="14" rx="3" />
      </LegendItem>
    </PagesLegend>
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
  stroke-width: 1.2;
}
.heading,
.sign {
  font-weight: 700;
}
.sign {
  font-size: 35px;
  text-anchor: middle;
}
.error,
.old {
  fill: var(--danger-ink);
}
.success {
  fill: var(--fresh-ink);
}
.dirty {
  fill: none;
  stroke: var(--active-line);
  stroke-width: 2.5;
  stroke-dasharray: 5 4;
}
</style>
