<script lang="ts">
import { formatCount } from '#core/format.ts';
import LetterRow from '#drawing/LetterRow.svelte';
import Machine from '#drawing/Machine.svelte';
import { getPreference } from '../model.ts';
import { countTaken, type MaglevState, NAMES, PERMUTATIONS, SIZE } from './engine.ts';

/** Part of each server's preference list, with the slots that the server took or skipped. */
const { maglev }: { maglev: MaglevState } = $props();
const { table, previous, crashed } = $derived(maglev);

const VISIBLE = 10;
const isFull = $derived(countTaken(table) === SIZE);

/** Returns the cell that replaces a part of the list, with the number of slots taken there. */
function summarize(server: number, from: number, to: number) {
  const { length } = Array.from({ length: to - from }, (_, i) =>
    getPreference(PERMUTATIONS[server]!, from + i, SIZE),
  ).filter((slot) => table.slots[slot] === server);
  return length > 0
    ? { text: `+${length}`, tone: 'data' as const }
    : { text: '…', tone: 'plain' as const };
}

function listCells(server: number) {
  const position = table.positions[server]!;
  const first = isFull ? 0 : Math.max(0, position - VISIBLE + 1);
  return Array.from({ length: VISIBLE }, (_, i) => {
    const rank = first + i;
    if (i === 0 && first > 0) return summarize(server, 0, rank + 1);
    if (i === VISIBLE - 1) return summarize(server, rank, SIZE);
    const text = getPreference(PERMUTATIONS[server]!, rank, SIZE);
    if (rank >= position) return { text, tone: 'plain' as const };
    if (table.slots[text] !== server) return { text, tone: 'dashed' as const };
    const isNew = previous.slots[text] === null && !isFull;
    return { text, tone: isNew ? ('active' as const) : ('data' as const) };
  });
}
</script>

<text class="heading" y="13">
  Preference lists (slot numbers<tspan class="is-wide-only">; +1 is one more slot taken</tspan>)
</text>
<text class="heading" x="100%" y="13" text-anchor="end">Share</text>
{#each NAMES as name, server (name)}
  {const y = $derived(21 + 29 * server)}
  <svg x="10" y={y + 11} overflow="visible">
    <Machine width={20} isHeadOnly isSilent={server === crashed} />
  </svg>
  <text class="heading" x="25" y={y + 17}>{name}</text>
  {#if server === crashed}
    <text class="heading wrong" x="13%" y={y + 17}>crashed</text>
  {:else}
    <LetterRow
      title="Preference list of server {name}"
      cells={listCells(server)}
      {y}
      height={25}
      left={0.12}
      right={0.85}
    />
    <text class="small" x="100%" y={y + 17} text-anchor="end">
      {formatCount(table.slots.filter((owner) => owner === server).length, 'slot')}
    </text>
  {/if}
{/each}
