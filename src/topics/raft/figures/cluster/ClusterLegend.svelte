<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';

/** Legend of the cluster. Only some runs have timers, partitions, and a leader's record of its followers. */
interface Props {
  hasTimers?: boolean;
  hasPartitions?: boolean;
  hasPointers?: boolean;
}
const { hasTimers = false, hasPartitions = false, hasPointers = false }: Props = $props();
</script>

<div>
  <Legend>
    <LegendItem meaning="known committed" shortMeaning="committed" drawnAs=".entry.committed">
      <rect class="filled" x="-8" y="-6" width="16" height="12" rx="3" />
    </LegendItem>
    <LegendItem meaning="stored" drawnAs=".entry:not(.committed)">
      <rect class="stored" x="-8" y="-6" width="16" height="12" rx="3" />
    </LegendItem>
    <li data-drawn-as=".entry"><span>colour<span class="short">, t</span>: term</span></li>
    <LegendItem meaning="needed for a majority" shortMeaning="majority" drawnAs=".slots" width={14}>
      <circle class="slot" r="6.5" />
    </LegendItem>
    <LegendItem meaning="message" drawnAs=".message:not(.wide.compact, .blocked)" width={12}>
      <circle class="filled" r="5" />
    </LegendItem>
    <LegendItem meaning="not delivered" shortMeaning="lost" drawnAs=".message.blocked" width={10}>
      <path class="cross" d="M-4-4l8 8m0-8l-8 8" />
    </LegendItem>
    <LegendItem meaning="acts now" drawnAs=".disc.acting" width={12}>
      <circle class="acting" r="6" />
    </LegendItem>
    {#if hasPartitions}
      <LegendItem meaning="partition" drawnAs=".partition" width={16}>
        <path class="cross" d="M-8 0h6m4 0h6" />
      </LegendItem>
    {/if}
    {#if hasTimers}
      <LegendItem meaning="election timer" shortMeaning="timer" drawnAs=".timer" width={14}>
        <path class="arc" d="M0-5.5A5.5 5.5 0 1 1-5.5 0" />
      </LegendItem>
    {/if}
    {#if hasPointers}
      <LegendItem meaning="matchIndex" drawnAs=".pointer.match" width={10}>
        <path class="triangle" d="M0-4l5 7H-5z" />
      </LegendItem>
      <LegendItem meaning="nextIndex" drawnAs=".pointer.next" width={10}>
        <path class="triangle hollow" d="M0-4l5 7H-5z" />
      </LegendItem>
    {/if}
  </Legend>
</div>

<style>
div :global(ul) {
  gap: 1px 10px;
  font-size: 12.5px;
}
div :global(ul > li) {
  gap: 4px;
}
.filled {
  fill: var(--a);
}
.acting {
  fill: var(--active);
  stroke: var(--active-line);
}
.stored {
  fill: var(--a-wash);
  stroke: var(--a);
  stroke-dasharray: 3 2;
}
.slot {
  fill: var(--card);
  stroke: var(--edge);
  stroke-dasharray: 2 2;
}
.cross {
  stroke: var(--danger-ink);
  stroke-width: 2.2;
}
.arc {
  fill: none;
  stroke: var(--ink);
  stroke-width: 3;
}
.triangle {
  fill: var(--ink);
  stroke: var(--ink);
}
.hollow {
  fill: var(--card);
}
@container (width >= 640px) {
  .short {
    display: none;
  }
}
@media (width >= 600px) {
  div :global(ul) {
    font-size: 13px;
  }
}
</style>
