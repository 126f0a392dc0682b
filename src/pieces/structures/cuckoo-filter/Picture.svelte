<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import { abbreviate } from '../../kit/key-formats.ts';
import Outcome from '../../kit/Outcome.svelte';
import { type CuckooState, type cuckooEngine, KEY_FORMAT } from './engine.ts';
import { BUCKET_SIZE, BUCKETS, type Entry } from './filter.ts';
import { formatFingerprint, RULES } from './hashing.ts';

/** The current key's fingerprint, above the buckets as columns. */
const stage = getStage<typeof cuckooEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, buckets, operation, current, writes, match, wasMember, losses } = $derived(
  frame.state,
);

const OPERATIONS = { insert: 'Insert', lookUp: 'Look up', delete: 'Delete' };
const [TOP, ROW_HEIGHT] = [76, 42];
const BOTTOM = TOP + BUCKET_SIZE * ROW_HEIGHT;

const name = ({ fingerprint }: Entry) => formatFingerprint(fingerprint, config.bits);
const last = $derived(writes.at(-1));
/** Cause of a false negative. */
const loss = $derived(
  !last && !match && wasMember ? losses.findLast(({ key }) => key === current.key) : undefined,
);
/** Entry whose two buckets are outlined: the key, or the entry that this step moves. */
const moved = $derived(writes.at(-2)?.evicted);
const pair = $derived(moved ? [writes.at(-2)!.bucket, last!.bucket] : current.pair);

/** The latest two moves, as arcs whose depths alternate so that their labels stay apart. */
const kicks = $derived(
  writes
    .slice(1)
    .map(({ bucket }, i) => ({
      number: i + 1,
      entry: writes[i]!.evicted!,
      from: writes[i]!.bucket + 0.5,
      to: bucket + 0.5,
      depth: i % 2 === 0 ? 52 : 26,
    }))
    .slice(-2),
);

/** A key has two entries if it is inserted again after a delete that took another key's entry. */
function getId(entry: Entry): string {
  const copies = [...buckets.flat(), match, loss, last?.evicted].filter(
    (each) => each?.key === entry.key,
  );
  return `${copies.indexOf(entry)} ${entry.key}`;
}

function getCell(bucket: number, slot: number) {
  const isHere = (place: { bucket: number; slot: number } | null | undefined) =>
    place?.bucket === bucket && place.slot === slot;
  const entry = buckets[bucket]![slot] ?? [match, loss].find(isHere);
  if (!entry) return null;
  const cell = { text: name(entry), note: abbreviate(entry.key, 4), id: getId(entry) };
  if (entry === loss) return { ...cell, tone: 'dashed', isStruck: true } as const;
  if (!isHere(match)) return { ...cell, tone: isHere(last) ? 'active' : 'data' } as const;
  return { ...cell, tone: wasMember ? 'done' : 'lost', isStruck: operation === 'delete' } as const;
}

const outcome = $derived.by(() => {
  const key = `“${current.key}”`;
  if (last?.evicted) return { text: `Fingerprint ${name(last.evicted)} needs a slot.` };
  if (last) return { text: `${key} is inserted.` };
  if (!match && wasMember)
    return {
      tone: 'bad',
      text: `False negative: ${key} is not found.`,
      detail: loss && `Deleting “${loss.deletedKey}” removed its fingerprint.`,
    } as const;
  if (!match) return { tone: 'good', text: `${key} is absent.` } as const;
  if (wasMember)
    return {
      tone: 'good',
      text: `${key} is ${operation === 'delete' ? 'deleted' : 'present'}.`,
    } as const;
  const text =
    operation === 'delete' ? `“${match.key}” loses its fingerprint.` : `False positive for ${key}.`;
  return { tone: 'bad', text, detail: `Key ${key} was never inserted.` } as const;
});

function getRows({ buckets }: CuckooState) {
  const count = buckets.flat().filter(Boolean).length;
  return [['Slots in use', `${count} of ${BUCKETS * BUCKET_SIZE}`]] as const;
}

describePicture(() => ({
  [`${OPERATIONS[operation]} “${current.key}”`]: `fingerprint ${name(current)}, buckets ${current.pair.join(' and ')}`,
  'Fingerprints in each bucket': buckets.map(
    (entries, bucket) =>
      `bucket ${bucket}: ${entries.flatMap((entry) => (entry ? [`${name(entry)} of “${entry.key}”`] : [])).join(', ') || 'empty'}`,
  ),
}));
</script>

<Stage height={334} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">{OPERATIONS[operation]} “{current.key}”</text>
    <text class="lane" x="100%" y="14" text-anchor="end">
      {moved ? 'moving fingerprint' : 'fingerprint'}
      {name(moved ?? current)}
    </text>
    <text class="small" y="38">
      <tspan class="is-wide-only">
        {moved ? `${name(moved)} was kicked out of` : 'The key’s hash selects'} bucket {pair[0]}.{' '}
      </tspan>Other bucket: {pair[0]} XOR hash({name(moved ?? current)}) = {pair[0]} XOR {RULES.getOffset(
        (moved ?? current).fingerprint,
      )} = {pair[1]}
    </text>
    <Cells
      title={null}
      name="entry"
      rows={Array.from({ length: BUCKET_SIZE }, (_, slot) =>
        buckets.map((_, bucket) => getCell(bucket, slot)),
      )}
      y={TOP}
      rowHeight={ROW_HEIGHT}
      gap={0.014}
      hasHollowSlots
    />
    {#each buckets as _, bucket (bucket)}
      <text class="small" x={toPercent((bucket + 0.5) / BUCKETS)} y={TOP - 8} text-anchor="middle">
        <tspan class="is-wide-only">bucket{' '}</tspan>{bucket}
      </text>
    {/each}
    {#each pair as bucket (bucket)}
      <rect
        class="pair"
        x={toPercent(bucket / BUCKETS)}
        y={TOP - 24}
        width={toPercent(1 / BUCKETS)}
        height={BOTTOM - TOP + 24}
        rx="5"
      />
    {/each}
    {#if kicks.length === 0}
      {#each buckets as entries, bucket (bucket)}
        {const x = $derived(toPercent((bucket + 0.5) / BUCKETS))}
        {const free = $derived(BUCKET_SIZE - entries.filter(Boolean).length)}
        <g text-anchor="middle">
          <text
            class={['small', { 'is-wide-only': free > 0 && !pair.includes(bucket) }]}
            {x}
            y={BOTTOM + 17}
          >
            {free > 0 ? `${free} free` : 'full'}
          </text>
          {#if pair.includes(bucket)}
            {const role = $derived(bucket === pair[0] ? 'first' : 'other')}
            <g class="role" data-shared-id="{role} bucket">
              <text {x} y={BOTTOM + 35}>{role}</text>
              {#if !last?.evicted}<text class="is-wide-only" {x} y={BOTTOM + 50}>bucket</text>{/if}
            </g>
          {/if}
        </g>
      {/each}
    {/if}
    <svg y={BOTTOM} width="100%" height="42" viewBox="0 0 {BUCKETS} 42" preserveAspectRatio="none">
      {#each kicks as { number, from, to, depth } (number)}
        <path class="kick" d="M{from} 2C{from} {depth} {to} {depth} {to} 2m-.07 9 .07-9 .07 9" />
      {/each}
    </svg>
    {#each kicks as { number, from, to, depth, entry } (number)}
      <text
        class="small kick-label"
        x={toPercent((from + to) / 2 / BUCKETS)}
        y={BOTTOM + 0.75 * depth - 4}
      >
        kick {number}: {name(entry)}
      </text>
    {/each}
    {#if last?.evicted}
      <DataCell
        name="entry {getId(last.evicted)}"
        left={(last.bucket + 0.06) / BUCKETS}
        width={0.88 / BUCKETS}
        y={BOTTOM + 41}
        height={26}
        tone="plain"
        text={name(last.evicted)}
      />
    {/if}
    <Outcome y={328} {...outcome} />
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your key"
      format={KEY_FORMAT}
      example="owl"
      isDisabled={!controller}
      buttons={(['insert', 'lookUp', 'delete'] as const).map(
        (type) => [OPERATIONS[type], (key: string) => controller?.act({ type, key })] as const,
      )}
    />
  {/snippet}
  {#snippet panel()}
    <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'fingerprint (bold) and its key (not stored)'],
        ['active', 'written'],
        ['fresh', 'match'],
        ['danger', 'wrong match'],
      ]}
    >
      <LegendItem meaning="possible bucket">
        <rect class="pair" x="-6" y="-7" width="12" height="14" rx="2" />
      </LegendItem>
      <LegendItem meaning="deleted"><text class="struck" y="4">a3</text></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.pair,
.kick {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2.5;
}
.kick {
  stroke: var(--active-line);
  stroke-width: 2;
  vector-effect: non-scaling-stroke;
}
.role {
  font-size: var(--stage-small);
  font-weight: 700;
}
.kick-label {
  stroke: var(--board);
  stroke-width: 3;
  paint-order: stroke;
  text-anchor: middle;
}
.struck {
  fill: var(--ink);
  font-size: 13px;
  text-anchor: middle;
  text-decoration: line-through;
}
</style>
