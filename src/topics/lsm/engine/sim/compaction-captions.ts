import { sum } from 'd3-array';
import { getCompactionJob } from './background.ts';
import {
  findKeepReason,
  findNewest,
  findNewestVersion,
  findOlderValueLevel,
  type KeepReason,
  takesOnlyOverlaps,
} from './compaction-facts.ts';
import { logsWrites } from './log-facts.ts';
import { listInputTables, mayRemainElsewhere } from './merge.ts';
import {
  formatKey,
  formatKeyRange,
  formatUngroupedCount,
  joinWithAnd,
  nameEntry,
  nameKey,
  nameTable,
} from './phrases.ts';
import { getTableLimit, mayOverlap } from './picks.ts';
import type { Entry, SimConfig, SimEvent, SimState, Table } from './types.ts';

type Event<Kind extends SimEvent['kind']> = Extract<SimEvent, { kind: Kind }>;

const countTables = (count: number): string => formatUngroupedCount(count, 'SSTable');

/** Describes a frame of a flush or compaction by the furthest stage that it reaches. */
export function describeBackgroundStep(state: SimState, events: readonly SimEvent[]): string {
  const event = events.findLast(({ kind }) => kind !== 'cut')!;
  const { config } = state;
  switch (event.kind) {
    case 'flush-started':
      return `The flush writes the immutable memtable to disk as ${nameTable(config, event.table)}, a file sorted by key.`;
    case 'flushed':
      return event.level === 0
        ? `The memtable has been flushed to L0 as ${nameTable(config, event.table)}${logsWrites(config) ? ', so the store deletes its WAL' : ''}.`
        : `The flush puts ${nameTable(config, event.table)} directly into L${event.level}, because it overlaps no SSTable there or above.`;
    case 'picked':
      return describePick(state, event);
    case 'merged':
      return describeMerge(state, event);
    case 'moved':
      return `${nameTable(config, event.table)} moves from L${event.from} to L${event.to} without being rewritten. This is a trivial move.`;
    case 'installed':
      return describeTrackedKey(state, event) ?? describeInstall(state, event);
    default:
      return `Before it is flushed, the memtable becomes immutable, and a new memtable ${logsWrites(config) ? 'and WAL take' : 'takes'} the next writes.`;
  }
}

const formatShortRange = (config: SimConfig, table: Table): string =>
  formatKeyRange(config, [table], '–');

/** Explains the choice of an SSTable below L0. The level's pointer moves only after the compaction. */
function describeTurn({ config, pointers }: SimState, { decision }: Event<'picked'>): string {
  const { level, seed, wrapped, inputs } = decision;
  const rule = `L${level} is full. Its SSTables take turns`;
  const keys = formatShortRange(config, seed);
  const pointer = pointers[level];
  if (!pointer)
    return `${rule}, starting with ${keys}, which overlaps ${inputs[1].length || 'nothing'} in L${level + 1}.`;
  const end = nameKey(config, pointer.user);
  return wrapped
    ? `${rule}: the last turn ended at ${end}, so they restart with ${keys}.`
    : `L${level} is full. Its last compaction ended at ${end}, and ${keys} is the first SSTable that ends after that.`;
}

function describePick(state: SimState, event: Event<'picked'>): string {
  const { config } = state;
  const { decision, isManual } = event;
  const { level, seed, inputs, trivialMove } = decision;
  const [upper, lower] = [inputs[0].length, inputs[1].length];
  const [from, to] = [`L${level}`, `L${level + 1}`];
  if (isManual)
    return upper === 0
      ? `A manual compaction rewrites all of ${to}, to drop any old versions and tombstones.`
      : `A manual compaction merges all of ${from} into ${to}. Its inputs are ${countTables(upper + lower)}.`;
  if (config.hasLetterKeys && !mayOverlap(config, level)) return describeTurn(state, event);
  if (
    config.hasLetterKeys &&
    upper < state.version.levels[level]!.length &&
    takesOnlyOverlaps(decision)
  )
    return `${from} is full. Its SSTables take turns: ${formatShortRange(config, seed)} is next, and compaction adds only SSTables that overlap it.`;
  const cause = mayOverlap(config, level)
    ? `${from} has reached its limit of ${countTables(getTableLimit(config, level))}.`
    : `${from} has reached its size limit.`;
  if (trivialMove)
    return `${cause} Compaction picks ${nameTable(config, seed)}, which overlaps nothing in ${to}.`;
  if (config.strategy === 'tiered')
    return lower === 0
      ? `${cause} Tiered compaction merges them into one new SSTable in ${to}.`
      : `${from} and ${to} are both full, so tiered compaction merges all their SSTables into one.`;
  if (config.hasLetterKeys && lower > 0)
    return `${from} is full. Compaction takes ${countTables(upper)} (${formatKeyRange(config, inputs[0])}), and the ${lower} in ${to} with overlapping keys.`;
  return lower === 0
    ? `${cause} Compaction merges ${countTables(upper)} into ${to}.`
    : `${cause} Compaction merges ${countTables(upper)} from ${from} with ${lower} from ${to}.`;
}

function describeMerge(state: SimState, event: Event<'merged'>): string {
  if (event.entries === 1) return describeEntryOutcome(state, event.last);
  const dropped = [
    ...(event.shadowed > 0 ? [formatUngroupedCount(event.shadowed, 'old version')] : []),
    ...(event.tombstones > 0 ? [formatUngroupedCount(event.tombstones, 'tombstone')] : []),
  ];
  const result = dropped.length === 0 ? 'keeps them all' : `drops ${joinWithAnd(dropped)}`;
  if (state.manual?.command !== 'random-writes')
    return `Compaction merges the next ${event.entries} entries in key order, and ${result}.`;
  const isContinued = getCompactionJob(state)!.readEntries > event.entries;
  const batch = isContinued ? 'more entries' : 'entries in one step';
  return `Random writes run in batches, so compaction merges ${event.entries} ${batch}, and ${result}.`;
}

const KEEP_REASONS: Readonly<Record<Exclude<KeepReason, 'newest'>, string>> = {
  'seen-by-snapshot': 'a snapshot still sees it',
  'newer-than-snapshot': 'a snapshot may see it',
  'hides-from-snapshot': 'a snapshot may still need the value that it hides',
  'released-snapshot': 'a snapshot was open when this compaction began',
  'older-table': 'an SSTable outside this compaction may hold an older value',
};

function describeEntryOutcome(state: SimState, { entry, fate }: Event<'merged'>['last']): string {
  const { config } = state;
  const job = getCompactionJob(state)!;
  const name = nameEntry(config, entry);
  const newest = findNewestVersion(job, entry.key);
  if (fate.kept) {
    const reason = findKeepReason(state, entry);
    return reason === 'newest'
      ? `The smallest key at the cursors is ${formatKey(config, entry.key)}. Compaction copies its newest version${config.hasLetterKeys ? `, ${name}` : ''}.`
      : `Compaction keeps ${name}${entry === newest ? '' : ' despite a newer version'}, because ${KEEP_REASONS[reason]}.`;
  }
  if (fate.why === 'shadowed') {
    const newer = newest.type === 'delete' ? 'a newer tombstone' : 'a newer value';
    const unchecked = config.rules.ignoreSnapshots ? ' It does not check for snapshots.' : '';
    return `Compaction drops ${name}, because ${newer} hides it.${unchecked}`;
  }
  return mayRemainElsewhere(job, entry.key, config)
    ? `Compaction drops ${name} without checking whether a deeper level holds this key.`
    : `Compaction drops ${name}, because no SSTable outside this compaction can hold an older value.`;
}

/** Describes what a compaction did with the tombstone of a letter key that the figure follows. */
function describeTrackedKey(
  { config, version }: SimState,
  { decision, outputs }: Event<'installed'>,
): string | null {
  const { trackedKey, hasLetterKeys } = config;
  if (trackedKey === undefined || !hasLetterKeys) return null;
  const listVersions = (tables: readonly Table[]): readonly Entry[] =>
    tables.flatMap(({ entries }) => entries.filter(({ key }) => key === trackedKey));
  const [read, kept] = [listVersions(listInputTables(decision)), listVersions(outputs)];
  const values = read.filter(({ type }) => type === 'put');
  const tombstone = findNewest(read);
  if (tombstone?.type !== 'delete' || kept.length > 1) return null;
  const hidden = formatUngroupedCount(values.length, 'hidden value');
  const below = findOlderValueLevel(version, tombstone);
  if (below === null)
    return kept.length > 0
      ? null
      : `Compaction drops ${hidden}. The tombstone has nothing left to hide, so it is dropped too.`;
  return kept.length > 0
    ? `Compaction drops ${hidden}. It keeps the tombstone, because L${below} still holds an older value.`
    : `Compaction drops the tombstone, although L${below} still holds an older value.`;
}

/** Explains the tombstones that a compaction had to keep for a snapshot; `null` if it has none. */
function describeHeldTombstone(
  { snapshots }: SimState,
  { outputs, oldestSnapshot }: Event<'installed'>,
): string | null {
  const held = outputs
    .flatMap(({ entries }) => entries)
    .filter(({ type, seq }) => type === 'delete' && seq > oldestSnapshot);
  if (held.length === 0) return null;
  const kept = formatUngroupedCount(held.length, 'tombstone');
  return `Compaction ends. It has kept ${kept}, because an older snapshot ${snapshots.includes(oldestSnapshot) ? 'is' : 'was'} open.`;
}

function describeInstall(state: SimState, event: Event<'installed'>): string {
  const [{ config }, { decision, outputs }] = [state, event];
  const inputs = listInputTables(decision);
  const read = sum(inputs, ({ entries }) => entries.length);
  const dropped = read - sum(outputs, ({ entries }) => entries.length);
  const keptKeys = new Set(outputs.flatMap(({ entries }) => entries.map(({ key }) => key)));
  const removed = inputs.flatMap(({ entries }) => entries).find(({ key }) => !keptKeys.has(key));
  const result =
    outputs.length === 0
      ? `deletes its ${countTables(inputs.length)} and has no output`
      : `replaces ${countTables(inputs.length)} with ${outputs.length} in L${decision.level + 1}`;
  // A key leaves a compaction entirely only if its newest version was a tombstone.
  if (removed && config.hasLetterKeys)
    return `Compaction ${result}. The tombstone for ${nameKey(config, removed.key)} is gone.`;
  const count = dropped ? `${dropped} of ${formatUngroupedCount(read, 'entry')}` : 'nothing';
  return describeHeldTombstone(state, event) ?? `Compaction ${result}. It has dropped ${count}.`;
}
