<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import BitRow from '../../kit/BitRow.svelte';
import KeyField from '../../kit/KeyField.svelte';
import { abbreviate } from '../../kit/key-formats.ts';
import Outcome from '../../kit/Outcome.svelte';
import {
  findMatch,
  isSearching,
  KEY_FORMAT,
  QUOTIENT_BITS,
  type quotientEngine,
  SIZE,
} from './engine.ts';
import { encode, findRun } from './filter.ts';

/** A key's fingerprint, above the slots with their three bits. */
const stage = getStage<typeof quotientEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, placed, current, stage: phase } = $derived(frame.state);

const FLAGS = [
  ['isOccupied', 'occupied'],
  ['isContinuation', 'continuation'],
  ['isShifted', 'shifted'],
] as const;
const [LEFT, FLAG_TOP, FLAG_HEIGHT, CELL_TOP] = [0.27, 108, 27, 190];
/** Bars under the runs and the clusters. Each flag joins a slot to the one before it. */
const BARS = [
  { flag: 'isContinuation', y: CELL_TOP + 97 },
  { flag: 'isShifted', y: CELL_TOP + 111 },
] as const;
const toOrdinal = (number: number) => `${number}${['st', 'nd', 'rd'][number - 1] ?? 'th'}`;
const getX = toPercentScale(scaleLinear([0, SIZE], [LEFT, 1]));

const quotientShare = $derived(QUOTIENT_BITS / (QUOTIENT_BITS + config.remainderBits));
const slots = $derived(encode(placed));
const oldSlots = $derived(encode(previous.state.placed));
const run = $derived(findRun(slots, current.quotient));
const match = $derived(phase === 'answer' ? findMatch(frame.state, current) : null);

/** Slots that this phase of the lookup reads. */
const examined = $derived.by(() => {
  if (!phase) return [];
  if (!run || phase === 'home') return [current.quotient];
  if (phase === 'answer') return run.slots;
  const length = ((current.quotient - run.clusterStart + SIZE) % SIZE) + 1;
  return Array.from({ length }, (_, i) => (run.clusterStart + i) % SIZE);
});

const flagRows = $derived(
  FLAGS.map(([flag]) =>
    slots.map((slot, i) => ({
      text: Number(slot[flag]),
      tone:
        slot[flag] !== oldSlots[i]![flag]
          ? ('active' as const)
          : slot[flag]
            ? ('data' as const)
            : ('dashed' as const),
    })),
  ),
);
const remainders = $derived(
  placed.map(
    (entry, i) =>
      entry && {
        id: `key ${entry.key}`,
        text: entry.remainder,
        tone: entry === previous.state.placed[i] ? ('data' as const) : ('active' as const),
      },
  ),
);

const outcome = $derived.by(() => {
  const { key, quotient } = current;
  if (!phase) return { text: `“${key}” is in slot ${placed.indexOf(current)}.` };
  if (isSearching(frame.state))
    return {
      text:
        phase === 'home'
          ? `Where is the run of home slot ${quotient}?`
          : `The lookup needs the cluster’s ${toOrdinal(run!.number)} run.`,
    };
  if (!match) return { tone: 'good', text: `“${key}” is absent.` } as const;
  if (match.key === key) return { tone: 'good', text: `“${key}” is present.` } as const;
  return {
    tone: 'bad',
    text: `False positive for “${key}”.`,
    detail: `Its fingerprint equals that of “${match.key}”.`,
  } as const;
});

describePicture(() => ({
  'Quotient and remainder': `${current.quotient} and ${current.remainder}`,
  Slots: [
    ['Slot', 'Bits set', 'Remainder', 'Key and its home slot'],
    ...slots.map((slot, i) => [
      examined.includes(i) ? `${i}, being read` : i,
      FLAGS.flatMap(([flag, name]) => (slot[flag] ? [name] : [])).join(', ') || 'none',
      slot.remainder ?? 'none',
      placed[i] ? `${placed[i].key}, ${placed[i].quotient}` : 'none',
    ]),
  ],
}));
</script>

<Stage height={338} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">Fingerprint of “{current.key}”</text>
    <BitRow
      title="Fingerprint of “{current.key}”"
      value={(current.quotient << config.remainderBits) + current.remainder}
      count={QUOTIENT_BITS + config.remainderBits}
      y={22}
      getTone={(bit) => (bit < config.remainderBits ? 'data' : 'plain')}
    />
    <text x={toPercent(quotientShare / 2)} y="62" text-anchor="middle">
      quotient {current.quotient}
    </text>
    <text x={toPercent((1 + quotientShare) / 2)} y="62" text-anchor="middle">
      remainder {current.remainder}
    </text>

    {#each [['slot', FLAG_TOP - 7], ...FLAGS.map( ([, name], i) => [name, FLAG_TOP + 16 + i * FLAG_HEIGHT] ), ['remainder', CELL_TOP + 22], ['key', CELL_TOP + 54], ['home slot', CELL_TOP + 72], ['run in cluster', CELL_TOP + 95], ['cluster', CELL_TOP + 115]] as [name, y] (name)}
      <text class="small" {y}>{name}</text>
    {/each}
    <Cells
      title={null}
      name="bit"
      rows={flagRows}
      headings={[...slots.keys()]}
      y={FLAG_TOP}
      rowHeight={FLAG_HEIGHT}
      left={LEFT}
    />
    <Cells
      title={null}
      name="remainder"
      rows={[remainders]}
      y={CELL_TOP}
      rowHeight={38}
      left={LEFT}
      hasHollowSlots
    />
    {#each placed as entry, slot (entry?.key ?? slot)}
      {#if entry}
        <g data-shared-id="name {entry.key}" text-anchor="middle">
          <text class="small" x={getX(slot + 0.5)} y={CELL_TOP + 54}>
            {abbreviate(entry.key, 3)}
          </text>
          <text class="small" x={getX(slot + 0.5)} y={CELL_TOP + 72}>{entry.quotient}</text>
        </g>
      {/if}
    {/each}
    {#each examined as slot (slot)}
      <rect
        class="examined"
        x={getX(slot)}
        y={FLAG_TOP - 22}
        width={toPercent((1 - LEFT) / SIZE)}
        height="142"
        rx="4"
      />
    {/each}
    {#each BARS as { flag, y } (flag)}
      {#each slots as slot, i (i)}
        {#if slot.remainder !== null}
          {const isLast = $derived(!slots[(i + 1) % SIZE]![flag])}
          <line
            x1={getX(i + (slot[flag] ? 0 : 0.15))}
            x2={getX(i + (isLast ? 0.85 : 1))}
            y1={y}
            y2={y}
          />
        {/if}
      {/each}
    {/each}
    {#each placed as entry, slot (slot)}
      {#if entry && !slots[slot]!.isContinuation}
        {const { number, slots: members } = $derived(findRun(slots, entry.quotient)!)}
        <text
          class="small"
          data-shared-id="run {entry.quotient}"
          x={getX((slot + Math.min(slot + members.length, SIZE)) / 2)}
          y={CELL_TOP + 91}
          text-anchor="middle"
        >
          {toOrdinal(number)}
        </text>
      {/if}
    {/each}
    <Outcome y={332} {...outcome} />
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your key"
      format={KEY_FORMAT}
      example="owl"
      isDisabled={!controller}
      buttons={[
        ['Insert', (key) => controller?.act({ type: 'insert', key })],
        ['Look up', (key) => controller?.act({ type: 'lookUp', key })],
      ]}
    />
  {/snippet}
  {#snippet panel()}
    <p>
      The filter stores only the four rows of boxes. It does not store the keys or their home slots.
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'remainder or set bit'],
        ['active', 'changed'],
      ]}
    >
      <LegendItem meaning="read by the lookup">
        <rect class="examined" x="-6" y="-7" width="12" height="14" rx="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.examined {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2.5;
}
line {
  stroke: var(--edge);
  stroke-width: 4;
}
</style>
