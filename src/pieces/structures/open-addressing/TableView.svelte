<script lang="ts">
import { formatCount } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { NAMES, type ProbingState, SIZE, type Table } from './engine.ts';
import { FUNNEL_LEVELS, getHome, isLive, measure } from './table.ts';

/** Slots of one table, with each key's probe length as a bar. */
interface Props extends Pick<ProbingState, 'key' | 'operation'> {
  table: Table;
  y: number;
  /** Probe length of a bar of full height. */
  scale: number;
  isMeasured: boolean;
}
const { table, key, operation, y, scale, isMeasured }: Props = $props();
const { strategy, slots, made } = $derived(table);

const WRITES = ['stored', 'swapped', 'shifted'];
const RULES = {
  linear: ['A key starts at its home slot,', 'and takes the first free slot.'],
  'robin-hood': ['A key also displaces a stored key', 'that is nearer to its own home slot.'],
  funnel: ['A key tries one bucket in each level,', 'and takes the first free slot.'],
};
const [BAR_HEIGHT, MIN_LABELLED_SLOTS] = [32, 4];
const base = $derived(y + 103);
const last = $derived(made.at(-1));
const isWritten = (slot: number) =>
  made.some((each) => each.slot === slot && WRITES.includes(each.outcome));

const toCell = (key: number, tone: 'data' | 'active' | 'plain') => ({
  id: `key ${key}`,
  text: key,
  tone,
  ...(strategy !== 'funnel' && { note: String(getHome(key, SIZE)) }),
});
const cells = $derived(
  slots.map((entry, slot) =>
    entry?.isDeleted
      ? ({ text: '✕', tone: 'dead' } as const)
      : entry && toCell(entry.key, isWritten(slot) ? 'active' : 'data'),
  ),
);

/** Levels of the funnel, or stretches of taken slots. */
const brackets = $derived.by(() => {
  if (strategy === 'funnel')
    return FUNNEL_LEVELS.map(({ start, buckets, bucketSize }, i) => ({
      start,
      length: buckets * bucketSize,
      name: `level ${i + 1}`,
    }));
  const pattern = slots.map((entry) => (entry ? 'x' : ' ')).join('');
  return [...pattern.matchAll(/x{2,}/g)].map(({ index: start, 0: { length } }) => ({
    start,
    length,
    name: length < MIN_LABELLED_SLOTS ? '' : `cluster of ${length}`,
  }));
});

const need = $derived(operation === 'insert' ? 'needs a slot' : 'not found yet');
const status = $derived.by(() => {
  const { total, longest } = measure(slots);
  if (isMeasured) return `${total} probes, longest ${longest}`;
  if (!last || last.carried) return '';
  if (operation === 'insert') return `${slots[last.slot]!.key} stored`;
  const probes = formatCount(made.length, 'probe');
  if (last.outcome === 'found') return `${key} found, ${probes}`;
  return made.some(({ outcome }) => outcome === 'found')
    ? `${key} deleted`
    : `${key} absent, ${probes}`;
});

describePicture(() => ({
  [`${NAMES[strategy]}, status`]: last?.carried ? `${last.carried.key} ${need}` : status,
  [NAMES[strategy]]: [
    ['Slot', 'Key', 'Probes'],
    ...slots.flatMap((entry, slot) => (isLive(entry) ? [[slot, entry.key, entry.probes]] : [])),
  ],
}));
</script>

<text class="lane" y={y + 14}>{NAMES[strategy]}</text>
<text class="lane" x="100%" y={y + 14} text-anchor="end">{status}</text>
{#each slots as entry, slot (isLive(entry) ? entry.key : -slot)}
  {#if isLive(entry)}
    {const height = $derived((BAR_HEIGHT * entry.probes) / scale)}
    <g data-shared-id="{strategy} bar {entry.key}">
      <rect
        class="bar"
        x={toPercent((slot + 0.3) / SIZE)}
        y={base - height}
        width={toPercent(0.4 / SIZE)}
        {height}
      />
      <text class="length" x={toPercent((slot + 0.5) / SIZE)} y={base - height - 3}>
        {entry.probes}
      </text>
    </g>
  {/if}
{/each}
<Cells
  title={null}
  name={strategy}
  rows={[cells]}
  y={base + 3}
  rowHeight={40}
  gap={0.004}
  hasHollowSlots
/>
{#if last?.carried}
  {const [slot, carried] = $derived([last.slot, last.carried])}
  {const isLabelLeft = $derived(slot >= SIZE / 2)}
  <Cells
    title={null}
    name={operation === 'insert' ? strategy : `${strategy} lookup`}
    rows={[[toCell(carried.key, 'plain')]]}
    left={slot / SIZE}
    right={(slot + 1) / SIZE}
    y={y + 20}
    rowHeight={40}
    gap={0.004}
  />
  <text
    class="carried"
    data-shared-id="{strategy} carried"
    x={toPercent((slot + (isLabelLeft ? -0.2 : 1.2)) / SIZE)}
    y={y + 42}
    text-anchor={isLabelLeft ? 'end' : 'start'}
  >
    {need}{strategy === 'funnel' ? '' : `, home ${getHome(carried.key, SIZE)}`}
  </text>
{:else}
  {#each RULES[strategy] as line, i (line)}
    <text class="small rule-line" y={y + 34 + 16 * i}>{line}</text>
  {/each}
{/if}
{#each new Set(made.map(({ slot }) => slot)) as slot (slot)}
  <rect
    class={['probed', { current: slot === last?.slot }]}
    x={toPercent(slot / SIZE)}
    y={base + 2}
    width={toPercent(1 / SIZE)}
    height="38"
    rx="3"
  />
{/each}
{#each slots as _, slot (slot)}
  <text class="small" x={toPercent((slot + 0.5) / SIZE)} y={base + 54}>{slot}</text>
{/each}
{#each brackets as { start, length, name } (start)}
  <line
    x1={toPercent((start + 0.15) / SIZE)}
    x2={toPercent((start + length - 0.15) / SIZE)}
    y1={base + 60}
    y2={base + 60}
  />
  <text
    class="small"
    data-shared-id="{strategy} bracket {start}"
    x={toPercent((start + length / 2) / SIZE)}
    y={base + 74}
  >
    {name}
  </text>
{/each}

<style>
.small,
.length {
  font-size: var(--stage-small);
  text-anchor: middle;
}
.rule-line {
  text-anchor: start;
}
.carried {
  font-size: var(--stage-small);
}
.bar {
  fill: var(--tile);
}
.probed {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.5;
}
.current {
  stroke-width: 3.5;
}
line {
  stroke: var(--edge);
  stroke-width: 2;
}
</style>
