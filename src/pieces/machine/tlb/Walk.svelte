<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import { getWalk, type TlbState } from './engine.ts';
import { getFrame, toHex, translate } from './model.ts';

/** The fields of the address, and the page-table entry that each selects. */
const { state, layout }: { state: TlbState; layout: 'wide' | 'narrow' } = $props();
const { size, blocks } = $derived(state.config);
const { indices, offset, offsetBits, block, reads, isTranslated } = $derived(getWalk(state));

const [ROOT_WIDTH, GAP, ROW_PX, TABLE_Y] = [0.085, 0.028, 23, 96];
const pitch = $derived((1 - ROOT_WIDTH + GAP) / (indices.length + 1));
const getLeft = (level: number) => ROOT_WIDTH + level * pitch;
const isHit = $derived(isTranslated && reads === 0);

function getEntry(level: number, shift: number): string {
  const next = indices[level + 1];
  if (next) return shift === 0 ? next.table : '–';
  const isMapped = shift === 0 || (size === 'small' && block + shift < blocks);
  return isMapped ? toHex(getFrame(block + shift, size)) : '–';
}

const levels = $derived(
  indices.map(({ table, bits, index }, level) => {
    const isRead = level < reads;
    const shifts = index === 0 ? [0, 1, 2] : [-1, 0, 1];
    return {
      table,
      index,
      isRead,
      field: { heading: `bits ${bits}`, text: `index ${index}` },
      target: level < indices.length - 1 ? 'table' : 'frame',
      selectedY: TABLE_Y + ROW_PX * (shifts.indexOf(0) + 1.5),
      lines: shifts.map((shift) => ({
        text: `${index + shift}`,
        result: getEntry(level, shift),
        tone: isRead && shift === 0 ? ('active' as const) : ('plain' as const),
      })),
    };
  }),
);
const offsetField = $derived({
  heading: `bits ${offsetBits - 1}–0`,
  text: `offset ${toHex(offset)}`,
});
const ram = $derived({
  tone: isTranslated ? ('active' as const) : ('empty' as const),
  heading: isTranslated ? `frame ${toHex(getFrame(block, size))}` : 'physical address',
  text: isTranslated ? toHex(translate(block, size)) : '?',
});

/** On a phone, each field is beside its entry. */
const narrowRows = $derived([
  ...levels.map(({ field, table, index, isRead, target }, level) => ({
    field,
    entry: {
      tone: isRead ? ('active' as const) : ('empty' as const),
      heading: `${table}, entry ${index}`,
      text: isRead ? `${target} ${getEntry(level, 0)}` : 'not read',
    },
  })),
  { field: offsetField, entry: ram },
]);

describePicture(() => ({
  'Physical address': isTranslated ? ram.text : 'not known yet',
  'Page-table walk': narrowRows.slice(0, -1).map(({ entry }) => `${entry.heading}: ${entry.text}`),
}));
</script>

{#snippet arrow(from: number, y1: number, to: number, y2: number)}
  {const middle = $derived(toPercent(from + (to - from) / 3))}
  <line x1={toPercent(from)} x2={middle} {y1} y2={y1} />
  <line x1={middle} x2={middle} {y1} {y2} />
  <line x1={middle} x2={toPercent(to - 0.006)} y1={y2} {y2} />
  <svg x={toPercent(to)} y={y2}><path d="M-8-5 0 0-8 5z" /></svg>
{/snippet}

{#if layout === 'wide'}
  {const width = $derived(pitch - GAP)}
  {const last = $derived(levels.length)}
  {#each [...levels.map(({ field }) => field), offsetField] as field, level (level)}
    {const isUsed = $derived(level < last ? level < reads : isTranslated)}
    {const x = $derived(toPercent(getLeft(level) + 0.03))}
    <DataCell
      name="field {level}"
      left={getLeft(level) - GAP}
      width={pitch - (level < last ? 0.003 : 0)}
      y={24}
      height={42}
      tone={isUsed ? 'active' : 'plain'}
      {...field}
    />
    <g class="selector">
      <line x1={x} x2={x} y1="68" y2={TABLE_Y - 8} />
      <svg {x} y={TABLE_Y - 1}><path d="M-5-8 0 0 5-8z" /></svg>
    </g>
  {/each}
  <DataCell name="root" left={0} width={0.06} y={TABLE_Y} height={ROW_PX} tone="plain" text="CR3" />
  <text class="small" y={TABLE_Y + 40}>root</text>
  <text class="small" y={TABLE_Y + 55}>pointer</text>
  {@render arrow(0.06, TABLE_Y + 12, ROOT_WIDTH, TABLE_Y + 12)}
  {#each levels as { table, lines, isRead, selectedY, target }, level (table)}
    {const left = $derived(getLeft(level))}
    <text class="lane" x={toPercent(left + 0.055)} y={TABLE_Y - 7}>{table}</text>
    <text class="small" x={toPercent(left)} dx="7" y={TABLE_Y + 17}>index</text>
    <text class="small" x={toPercent(left + width)} dx="-7" y={TABLE_Y + 17} text-anchor="end">
      {target}
    </text>
    <CodeListing
      title={null}
      name={table}
      {left}
      {width}
      y={TABLE_Y + ROW_PX}
      lineHeight={ROW_PX}
      {lines}
    />
    <text class="small" x={toPercent(left + width / 2)} y="204" text-anchor="middle">
      level {4 - level}: {isRead ? 'read' : 'not read'}
    </text>
    {#if isRead}
      {@render arrow(left + width, selectedY, left + pitch, TABLE_Y + (level < last - 1 ? 12 : 57))}
    {/if}
  {/each}
  <text class="lane" x={toPercent(getLeft(last) + 0.055)} y={TABLE_Y - 7}>RAM</text>
  <DataCell name="ram" left={getLeft(last)} {width} y={TABLE_Y} height={4 * ROW_PX} {...ram} />
  <text class="small" x="100%" y="204" text-anchor="end">
    {isTranslated ? (isHit ? 'frame from the TLB' : 'physical address') : ''}
  </text>
{:else}
  <NodeLink
    title={null}
    nodes={narrowRows.flatMap(({ field, entry }, row) => {
      const box = { y: 21 + 41 * row, height: 38, width: 0.45 };
      return [
        { ...box, ...field, name: `narrow field ${row}`, left: 0, tone: 'plain' as const },
        { ...box, ...entry, name: `narrow entry ${row}`, left: 0.55 },
      ];
    })}
    links={narrowRows.map((_, row) => ({ from: `narrow field ${row}`, to: `narrow entry ${row}` }))}
  />
{/if}

<style>
svg {
  overflow: visible;
}
line {
  stroke: var(--arrow, var(--ink));
  stroke-width: 1.75;
  stroke-linecap: square;
}
path {
  fill: var(--arrow, var(--ink));
}
.selector {
  --arrow: var(--edge);
}
</style>
