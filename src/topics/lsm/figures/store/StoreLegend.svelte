<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../../engine/sim/engine.ts';

/** Legend of the marks that a run uses. A reader who operates the store can cause most of them. */
const { hasDots, isOperated }: { hasDots: boolean; isOperated: boolean } = $props();
const stage = getStage<typeof simEngine>();
const { frames } = $derived(stage);
const { deletes, gets, scans } = $derived(frames.at(-1)!.state.counters);
const hasMerge = $derived(
  isOperated || frames.some(({ state }) => state.job?.kind === 'compaction'),
);
const hasSnapshot = $derived(frames.some(({ state }) => state.snapshots.length > 0));
</script>

{#snippet swatch(name: string, meaning: string, drawnAs: string)}
  <LegendItem {meaning} width={16} {drawnAs}>
    <rect class={name} x="-7.5" y="-6" width="15" height="12" rx="2.5" />
  </LegendItem>
{/snippet}

<div class={{ compact: isOperated }}>
  <Legend>
    {@render swatch('table', 'SSTable', '.table')}
    {#if hasDots}
      <LegendItem meaning={isOperated ? 'disk write' : 'a write to disk'} width={6} drawnAs=".dots">
        <circle r="2.5" />
      </LegendItem>
    {/if}
    {#if isOperated || deletes > 0}{@render swatch('tombstone', 'tombstone', '.tombstone')}{/if}
    {#if hasMerge}
      {@render swatch('output', 'new', '.cell.output')}
      {@render swatch('input', 'input', '.input, .table.next')}
      <LegendItem meaning="cursor" width={12} drawnAs=".cursor">
        <path d="M0-5l6 9h-12z" />
      </LegendItem>
      {@render swatch('copied', 'copied', '.copied')}
      <LegendItem meaning="dropped" width={14} drawnAs=".dropped">
        <path class="dropped" d="M-7 6 7-6" />
      </LegendItem>
      {#if scans > 0}
        <LegendItem meaning="skipped" width={14} drawnAs=".skipped">
          <path class="skipped" d="M-7 6 7-6" />
        </LegendItem>
      {/if}
    {:else if gets > 0}
      {@render swatch('input', 'read by the lookup', '.checked')}
      {@render swatch('found', 'found', '.cell.found')}
    {/if}
    {#if hasSnapshot}{@render swatch('seen', 'seen by the snapshot', '.seen')}{/if}
  </Legend>
</div>

<style>
.compact > :global(ul) {
  gap: 0 10px;
  font-size: 13px;
}
.compact :global(ul > li) {
  gap: 4px;
}
rect {
  fill: none;
  stroke-width: 1.5;
}
circle,
path {
  fill: var(--ink);
}
.table {
  fill: var(--card);
  stroke: var(--calm-line);
}
.tombstone {
  fill: var(--danger);
}
.output {
  fill: color-mix(in oklab, var(--green) 80%, var(--card));
  stroke: var(--fresh);
}
.found {
  fill: var(--fresh);
}
.input {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.copied {
  stroke: var(--soft);
  stroke-width: 1;
  stroke-dasharray: 3 2;
}
.dropped {
  stroke: var(--danger-ink);
  stroke-width: 1.5;
}
.skipped {
  stroke: var(--soft);
}
.seen {
  stroke: var(--accent);
  stroke-width: 2.5;
}
</style>
