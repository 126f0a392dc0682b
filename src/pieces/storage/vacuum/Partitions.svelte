<script lang="ts">
import Outcome from '../../kit/Outcome.svelte';
import { LAST_OLD_ID, OLD_PAGES } from './retention.ts';

/** Names of the two partitions, below their pages, and the result of dropping the first. */
const { isDropped, y }: { isDropped: boolean; y: number } = $props();

const partitions = $derived([
  ['old_rows', isDropped ? 'dropped: file deleted' : `rows 1 to ${LAST_OLD_ID}, in one file`],
  ['new_rows', 'later rows, in another file'],
]);
</script>

{#each partitions as [name, note], i (name)}
  {const x = $derived(`${25 + 50 * i}%`)}
  <line x1="{0.5 + 50 * i}%" x2="{49.5 + 50 * i}%" y1={y} y2={y} />
  <text class="heading" {x} y={y + 19} text-anchor="middle">Partition {name}</text>
  <text class="small" {x} y={y + 36} text-anchor="middle">{note}</text>
{/each}
{#if isDropped}
  <Outcome y={y + 63} tone="good" text="{OLD_PAGES} pages freed, none read, and no dead row" />
{/if}

<style>
line {
  stroke: var(--ink);
  stroke-width: 3;
}
</style>
