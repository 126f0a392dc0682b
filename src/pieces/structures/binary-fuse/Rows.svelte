<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { toPercentScale } from '#drawing/scale.ts';
import { abbreviate } from '../../kit/key-formats.ts';
import { type FuseState, getNextStep, getValues, listAssigned, toHex } from './engine.ts';
import { listUsers, SEGMENT_SIZE, SEGMENTS, SIZE } from './filter.ts';

/** A row for each key with a mark in each of its slots, above each slot's count and value. */
interface Props {
  fuse: FuseState;
  /** Index of the key that this step touches, and the slots that it reads or writes. */
  currentKey: number;
  currentSlots: readonly number[];
}
const { fuse, currentKey, currentSlots }: Props = $props();
const { keys, hashed, peeled } = $derived(fuse);

const [LEFT, TOP, BOTTOM] = [0.25, 38, 260];
const getX = toPercentScale(scaleLinear([0, SIZE], [LEFT, 1]));
const getWidth = (slots: number) => toPercent(((1 - LEFT) * slots) / SIZE);

const rowHeight = $derived((BOTTOM - TOP) / keys.length);
const users = $derived(listUsers(hashed, peeled, SIZE));
const values = $derived(getValues(fuse));
const assigned = $derived(listAssigned(fuse).map(({ slot }) => slot));
const isStuck = $derived(getNextStep(fuse) === 'reseed');

/** Peeled keys come first, in the order of peeling. */
const order = $derived([...new Set([...peeled.map(({ index }) => index), ...keys.keys()])]);

describePicture(() => ({
  Keys: [
    ['Key', 'Fingerprint', 'Slots', 'Peeled at slot'],
    ...order.map((index, row) => [
      keys[index],
      toHex(hashed[index]!.fingerprint),
      hashed[index]!.slots.join(', '),
      peeled[row]?.slot ?? 'not yet',
    ]),
  ],
  'Values assigned, in hex': assigned.map((slot) => `slot ${slot}: ${toHex(values[slot]!)}`),
}));
</script>

<text class="small" x={getX(SIZE / 2)} y="12" text-anchor="middle">slot</text>
<text class="small" y={TOP - 8}>key</text>
<text class="small" x={getX(0)} dx="-6" y={TOP - 8} text-anchor="end">
  <tspan class="is-wide-only">fingerprint</tspan><tspan class="brief">fp</tspan>
</text>
{#each { length: SEGMENTS }, segment (segment)}
  <rect
    class="segment"
    x={getX(segment * SEGMENT_SIZE + 0.06)}
    y={TOP}
    width={getWidth(SEGMENT_SIZE - 0.12)}
    height={BOTTOM - TOP}
  />
{/each}
{#each currentSlots as slot (slot)}
  <rect class="current" x={getX(slot)} y={TOP} width={getWidth(1)} height={BOTTOM - TOP + 45} />
{/each}
{#each order as index, row (index)}
  {const { slots, fingerprint } = $derived(hashed[index]!)}
  {const y = $derived(TOP + (row + 0.5) * rowHeight)}
  <g
    data-shared-id="key {index}"
    class={{ peeled: row < peeled.length, stuck: isStuck && row >= peeled.length }}
  >
    {#if index === currentKey}<rect
        class="row"
        y={y - rowHeight / 2}
        width="100%"
        height={rowHeight}
        rx="3"
      />{/if}
    <text y={y + 4.5}>{abbreviate(keys[index]!, 5)}</text>
    <text class="bold" x={getX(0)} dx="-10" y={y + 4.5} text-anchor="end">
      {toHex(fingerprint)}
    </text>
    <line x1={getX(slots[0]! + 0.5)} x2={getX(slots[2]! + 0.5)} y1={y} y2={y} />
    {#each slots as slot (slot)}
      <circle class={{ own: peeled[row]?.slot === slot }} cx={getX(slot + 0.5)} cy={y} r="4.5" />
    {/each}
  </g>
{/each}
<text class="small" y={BOTTOM + 16}>keys left<tspan class="is-wide-only">{' '}in slot</tspan></text>
<text class="small" y={BOTTOM + 38}>value (hex)</text>
{#each users as { length }, slot (slot)}
  {const x = $derived(getX(slot + 0.5))}
  {const isSet = $derived(assigned.includes(slot))}
  <g text-anchor="middle">
    <text class={['small', { 'is-wide-only': slot % SEGMENT_SIZE > 0 }]} {x} y={TOP - 8}>
      {slot}
    </text>
    <text class={{ bold: length === 1 }} {x} y={BOTTOM + 16}>{length}</text>
    <rect
      class={['value', { set: isSet }]}
      x={getX(slot)}
      y={BOTTOM + 22}
      width={getWidth(1)}
      height="23"
    />
    <text class={{ bold: isSet }} {x} y={BOTTOM + 38}>{toHex(values[slot]!)}</text>
  </g>
{/each}

<style>
g text {
  font-size: var(--stage-small);
}
.bold {
  font-weight: 700;
}
.segment {
  fill: var(--card);
  stroke: var(--hairline);
}
.current {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.row {
  fill: none;
  stroke: var(--active-line);
  stroke-width: 2;
}
line {
  stroke: var(--edge);
}
circle {
  fill: var(--tile);
}
.peeled circle {
  fill: var(--card);
  stroke: var(--edge);
}
.peeled .own {
  fill: var(--fresh);
  stroke: var(--fresh);
  stroke-width: 3;
}
.stuck circle {
  fill: var(--danger);
}
.value {
  fill: none;
  stroke: var(--edge);
}
.set {
  fill: color-mix(in oklab, var(--fresh) 25%, transparent);
}
@container (min-width: 560px) {
  .brief {
    display: none;
  }
}
</style>
