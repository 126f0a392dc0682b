<script lang="ts">
import { range } from 'd3-array';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { hold } from '#player/motion/hold.svelte.ts';
import type { Layout, PlacedRow } from './layout.ts';
import type { Label } from './rows.ts';

/** The name of a row in the left margin, and its background, which for the WAL is a tape. */
const { row, layout, prefix }: { row: PlacedRow; layout: Layout; prefix: string } = $props();
const { boxHeight: height, tape } = $derived(layout);
const { id, kind, name, y } = $derived(row);
const getHeldRow = hold(() => row);
const { note, noteTone, hint, boxes, warning } = $derived(getHeldRow());

/** Height below which the name and the note share a line. */
const TWO_LINES_PX = 28;
const isLow = $derived(height < TWO_LINES_PX);
const lowName: Label = $derived([
  name[kind === 'memory' ? 0 : 1],
  note[1].length > 3 && kind !== 'level' ? name[1].charAt(0) : name[1],
]);
const isEmpty = $derived(boxes.length === 0);
const width = $derived(kind === 'wal' ? tape.slots * tape.unit : 1);
</script>

{#snippet label([long, short]: Label)}
  {#if long === short}{long}{:else}<tspan class="long">{long}</tspan><tspan class="short">
      {short}
    </tspan>{/if}
{/snippet}

<SharedElement name="{prefix}row-{id}" x={0} {y}>
  <rect
    class={['tray', id === 'client' ? id : kind, { empty: isEmpty && name[0] !== '' }]}
    data-part={kind === 'level' ? undefined : name[1]}
    data-stays
    width={toPercent(width)}
    {height}
    rx="4"
  />
  {#each kind === 'wal' && !hint ? range(1, tape.slots) : [] as slot (slot)}
    {const x = $derived(toPercent(slot * tape.unit))}
    <line class="rule" x1={x} x2={x} y1="5" y2={height - 5} />
  {/each}
  <g data-part={noteTone === 'full' ? `${name[1]} limit` : undefined} data-stays>
    {#if isLow}
      <text class="note" x="-7" y={height / 2 + 4}>
        <tspan class="bold name">{@render label(lowName)}</tspan>
        <tspan class={noteTone}>{note[1]}</tspan>
      </text>
    {:else}
      <text class="name" x="-9" y={height / 2 - 2}>{@render label(name)}</text>
      <text class="note {noteTone}" x="-9" y={height / 2 + 13}>{@render label(note)}</text>
    {/if}
  </g>
  {#if isEmpty && hint}<text class="small hint" x="9" y={height / 2 + 4.5}>{hint}</text>{/if}
  {#if row.folded > 0}
    <text class="small" x="6" y={height / 2 + 4.5}>
      {row.cellWidth > 0.16 ? `${row.folded} older` : `+${row.folded}`}
    </text>
  {/if}
  {#if warning}
    {const { left, right } = $derived(boxes[0]!)}
    <text
      class="wrong"
      x={toPercent(left > 0.5 ? left - 0.01 : right + 0.01)}
      y={height / 2 + 5}
      text-anchor={left > 0.5 ? 'end' : 'start'}
    >
      {warning}
    </text>
  {/if}
</SharedElement>

<style>
.tray {
  fill: none;
}
.tray.wal {
  fill: var(--card);
  stroke: var(--edge);
}
.tray.wal.empty {
  fill: none;
  stroke: var(--rule);
}
.tray.memory,
.tray.level.empty {
  fill: var(--well);
  fill-opacity: 0.8;
}
text.name,
.note {
  text-anchor: end;
}
text.name {
  font-size: 14px;
  font-weight: 700;
}
tspan.name {
  fill: var(--ink);
}
.note {
  font-size: 12px;
  fill: var(--soft);
}
/* The current key’s column may lie over it. */
text.small.hint {
  fill: var(--ink);
}
.full,
.found {
  font-weight: 700;
}
.full {
  fill: var(--danger-ink);
}
.found {
  fill: var(--fresh-ink);
}
.short,
:global([data-min-font] .crowded) .long {
  display: none;
}
:global([data-min-font] .crowded) .short {
  display: inline;
}
@container store (max-width: 559px) {
  .long {
    display: none;
  }
  .short {
    display: inline;
  }
  text.name {
    font-size: 13px;
  }
}
</style>
