<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';

/** One copy of the table, under its name. Rows that the previous frame lacked are marked. */
interface Props {
  name: string;
  left: number;
  y: number;
  rows: readonly string[] | undefined;
  previous: readonly string[] | undefined;
  isServer?: boolean;
  isRecovered?: boolean;
}
const {
  name,
  left,
  y,
  rows = [],
  previous = [],
  isServer = false,
  isRecovered = false,
}: Props = $props();
const PITCH = 0.078;

describePicture(() => ({
  [`${name}, rows`]: rows.join(', ') || 'none',
}));
</script>

<SharedElement {name} x={toPercent(left)} y={y + 12}>
  {#if isServer}<g transform="translate(12 0)"><Machine width={24} isHeadOnly /></g>{/if}
  <text class="lane" x={isServer ? 30 : 0} y="7">{name}</text>
</SharedElement>
{#each ['a', 'b', 'c', 'd', 'e'] as row, i (row)}
  {const isPresent = $derived(rows.includes(row))}
  {const tone = $derived(isRecovered ? 'done' : previous.includes(row) ? 'data' : 'active')}
  <DataCell
    name="{name} {row}"
    left={left + i * PITCH}
    width={PITCH - 0.008}
    y={y + 32}
    height={34}
    tone={isPresent ? tone : 'empty'}
    text={isPresent ? row : ''}
  />
{/each}
