<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import type { Query } from './model.ts';

/** The plan for a sharded table, in the coordinator's card, with a mark at the step in progress. */
const { query }: { query: Query } = $props();

const STEPS = ['Count rows by key', 'Shuffle by key', 'Send each top key', 'Pick the largest'];
const SHUFFLE = 1;
const getY = (step: number): number => 236 + 18 * step;

const current = $derived.by(() => {
  const stages = query.workers.map(({ stage }) => stage);
  if (query.answer) return 3;
  if (stages.includes('sent')) return 2;
  return stages.includes('counted') ? 0 : SHUFFLE;
});

describePicture(() => ({
  Plan: STEPS.map((text, i) => (i === SHUFFLE && query.isPlanned ? `${text} (removed)` : text)),
}));
</script>

<svg x="44%" overflow="visible">
  {#each STEPS as text, i (text)}
    {const isRemoved = $derived(i === SHUFFLE && query.isPlanned)}
    <text y={getY(i)} class={{ bold: i === current && query.isPlanned }}>
      <tspan class={{ removed: isRemoved }}>{i + 1}. {text}</tspan>
      {#if isRemoved}<tspan class="reason">not needed</tspan>{/if}
    </text>
  {/each}
</svg>
{#if query.isPlanned}
  <SharedElement name="plan step" x="44%" y={getY(current) - 4}>
    <path d="M-14-5l9 5-9 5z" />
  </SharedElement>
{/if}

<style>
text {
  font-size: var(--stage-small);
}
.removed {
  text-decoration: line-through;
}
.reason {
  fill: var(--fresh-ink);
  font-weight: 700;
}
path {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
