import { range, sum } from 'd3-array';
import { getCompactionJob } from '../../engine/sim/background.ts';
import { isAtStopLimit, isWriteStalled, peekWrite } from '../../engine/sim/client.ts';
import { compareEntries, findEntry } from '../../engine/sim/entries.ts';
import { listInputTables } from '../../engine/sim/merge.ts';
import { formatKey } from '../../engine/sim/phrases.ts';
import { getTableLimit, mayOverlap } from '../../engine/sim/picks.ts';
import { lookUp } from '../../engine/sim/read.ts';
import { readSettings } from '../../engine/sim/settings.ts';
import type { Entry, ReadStep, ReadTrace, SimState, Table } from '../../engine/sim/types.ts';
import { maxBytesForLevel, sumFileBytes } from '../../engine/tree/version.ts';
import type { SimFrame } from '../sim-view.ts';
import type { PickView } from './pick.ts';
import { listLevelTables, type RunShape } from './shape.ts';

/** Contents of a store with letter keys in one frame, row by row. `layout.ts` gives them positions. */

/** `current`: this step concerns the entry. `found`: a read has stopped at it, or returned it. */
export type CellTone =
  'calm' | 'current' | 'stalled' | 'output' | 'copied' | 'dropped' | 'skipped' | 'found';

export interface Cell {
  readonly entry: Entry;
  readonly tone: CellTone;
  readonly isInSnapshot: boolean;
}

/** An SSTable, a memtable or a WAL. */
export interface Box {
  /** Shared ID of an SSTable; `null` for the others, whose cells move one by one. */
  readonly id: string | null;
  /** Shared element from which a new SSTable enters. */
  readonly from?: string | undefined;
  /** `next`: an input of the next compaction. `open`: being written. `unread`: not part of a read. */
  readonly tone: 'calm' | 'input' | 'next' | 'checked' | 'output' | 'open' | 'unread' | 'result';
  readonly cells: readonly Cell[];
}

/** A text, and a version of it that fits the margin of a phone. */
export type Label = readonly [long: string, short: string];

export interface Row {
  readonly id: string;
  readonly kind: 'memory' | 'wal' | 'level' | 'output';
  readonly name: Label;
  readonly note: Label;
  readonly noteTone: 'plain' | 'full' | 'found';
  /** Text in place of the boxes while the row has none. */
  readonly hint: string;
  readonly boxes: readonly Box[];
  /** Text beside the row's first box. */
  readonly warning?: string;
  /** Entry at which a range scan has its cursor, and whether this step has read it. */
  readonly cursor?: { readonly seq: number; readonly isCurrent: boolean };
  /** Step of this frame's get that has looked into the row, and the SSTables read up to it. */
  readonly probe?: { readonly outcome: ReadStep['outcome']; readonly count: number | null };
}

/** What a frame's events have touched. */
interface Step {
  readonly state: SimState;
  /** Sequence numbers of the entries that the step has written or merged. */
  readonly current: ReadonlySet<number>;
  /** Shared element from which each new table enters, by file number. */
  readonly newTables: ReadonlyMap<number, string | undefined>;
  readonly read: ReadTrace | null;
  readonly inSnapshot: ReadonlySet<number>;
  readonly pick: PickView | null;
}

export const getTableId = ({ number }: Pick<Table, 'number'>): string => `table-${number}`;

function readStep({ state, events }: SimFrame, pick: PickView | null, memoryRow: string): Step {
  const current = new Set<number>();
  const newTables = new Map<number, string | undefined>();
  let read: ReadTrace | null = null;
  for (const event of events) {
    if ('entry' in event) current.add(event.entry.seq);
    if (event.kind === 'batch')
      for (const i of range(event.puts + event.deletes)) current.add(state.seq - i);
    if (event.kind === 'merged' && event.entries === 1 && state.job)
      current.add(event.last.entry.seq);
    if (event.kind === 'read') read = event.trace;
    if ('table' in event && event.kind !== 'cut')
      newTables.set(event.table.number, `row-${memoryRow}`);
    if (event.kind === 'installed')
      for (const { number } of event.outputs) newTables.set(number, undefined);
    if (event.kind === 'recovered')
      for (const { number } of event.tables) newTables.set(number, 'row-wal');
  }
  const seen = state.snapshots.flatMap((snapshot) =>
    range(state.config.keys).flatMap((key) => lookUp(state, key, snapshot)?.seq ?? []),
  );
  return { state, current, newTables, read, inSnapshot: new Set(seen), pick };
}

const toCells = (
  { inSnapshot }: Step,
  entries: readonly Entry[],
  getTone: (entry: Entry, index: number) => CellTone,
): readonly Cell[] =>
  entries.map((entry, i) => ({
    entry,
    tone: getTone(entry, i),
    isInSnapshot: inSnapshot.has(entry.seq),
  }));

const NO_LABEL: Label = ['', ''];

const createRow = (row: Pick<Row, 'id' | 'kind'> & Partial<Row>): Row => ({
  name: NO_LABEL,
  note: NO_LABEL,
  noteTone: 'plain',
  hint: '',
  boxes: [],
  ...row,
});

function describeFill(count: number, limit: number, unit: string): Pick<Row, 'note' | 'noteTone'> {
  const isFull = count >= limit;
  const long = isFull ? `full: ${count} of ${limit}` : `${count} of ${limit} ${unit}`;
  return { note: [long, `${count}/${limit}`], noteTone: isFull ? 'full' : 'plain' };
}

/** Whether all entries have one size, so that sizes can be given as numbers of entries. */
const countsEntries = ({ config }: SimState): boolean => config.keyBytes === 1;

function buildClientRow(step: Step): Row {
  const write = peekWrite(step.state);
  const isStalled = isWriteStalled(step.state);
  const cells = toCells(step, write ? [write] : [], () => (isStalled ? 'stalled' : 'calm'));
  return createRow({
    id: 'client',
    kind: 'memory',
    name: ['Client', 'Next'],
    note: ['next write', 'write'],
    boxes: write ? [{ id: null, tone: 'calm', cells }] : [],
    ...(write && isStalled && { warning: 'stalled' }),
  });
}

/** Builds the rows in memory. Unless the immutable memtable has its own, both memtables share one. */
function buildMemoryRows(step: Step, hasImmutableRow: boolean): readonly Row[] {
  const { state, current, pick } = step;
  const tone = pick?.takesMemtable ? 'next' : 'calm';
  const { memtable, immutable, isCrashed, job, config } = state;
  const [active, previous] = [memtable.entries, immutable?.memtable.entries ?? []];
  const getTone = (entry: Entry): CellTone => {
    if (job?.kind === 'flush' && previous.includes(entry)) return 'copied';
    return current.has(entry.seq) && !job ? 'current' : 'calm';
  };
  const build = (id: string, entries: readonly Entry[], labels: Partial<Row>): Row =>
    createRow({
      id,
      kind: 'memory',
      hint: isCrashed ? 'lost in the crash' : 'empty',
      boxes: entries.length > 0 ? [{ id: null, tone, cells: toCells(step, entries, getTone) }] : [],
      ...labels,
    });
  const activeLabels: Partial<Row> = {
    name: ['Memtable', 'Mem'],
    ...(countsEntries(state)
      ? describeFill(active.length, readSettings(config).memtableEntries, 'in RAM')
      : { note: ['in RAM', ''] }),
  };
  const previousLabels: Partial<Row> = {
    name: ['Immutable', 'Imm'],
    note: ['memtable', ''],
    ...(isWriteStalled(state) && { hint: 'closed while L0 is at its limit' }),
  };
  if (hasImmutableRow)
    return [
      markRead(step, build('memtable', active, activeLabels), ({ place }) => place === 'memtable'),
      markRead(
        step,
        build('immutable', previous, previousLabels),
        ({ place }) => place === 'immutable',
      ),
    ];
  const bothLabels: Partial<Row> = { name: ['Memtable', 'Mem'], note: ['and immutable', ''] };
  const labels = !immutable ? activeLabels : active.length > 0 ? bothLabels : previousLabels;
  const row = build('memtable', [...active, ...previous].sort(compareEntries), labels);
  const lastInMemory = step.read?.steps.findLast(({ file }) => file === null);
  return [markRead(step, row, (probe) => probe === lastInMemory)];
}

function buildWalRow(step: Step): Row {
  const { wal, immutable, config, job } = step.state;
  const toBox = (entries: readonly Entry[]): Box => ({
    id: null,
    tone: 'calm',
    cells: entries.map((entry) => ({
      entry,
      tone: step.current.has(entry.seq) && !job ? 'current' : 'calm',
      isInSnapshot: false,
    })),
  });
  return createRow({
    id: 'wal',
    kind: 'wal',
    name: ['WAL', 'WAL'],
    note: ['a log on disk', ''],
    hint: config.rules.skipLog ? 'switched off' : '',
    boxes: [immutable?.wal.entries ?? [], wal.entries]
      .filter(({ length }) => length > 0)
      .map(toBox),
  });
}

function buildTableBox(step: Step, table: Table): Box {
  const { state, newTables, current, pick } = step;
  const job = getCompactionJob(state);
  const box = { id: getTableId(table), from: newTables.get(table.number) };
  const input = job ? listInputTables(job.decision).indexOf(table) : -1;
  if (job && input >= 0) {
    const kept = [...job.outputs.flatMap(({ entries }) => entries), ...job.openEntries];
    const cells = toCells(step, table.entries, ({ seq }, i) => {
      if (i >= job.cursors[input]!) return 'calm';
      if (!kept.some((copy) => copy.seq === seq)) return 'dropped';
      return current.has(seq) ? 'current' : 'copied';
    });
    return { ...box, tone: 'input', cells };
  }
  const isNew = newTables.has(table.number);
  const cells = toCells(step, table.entries, () => (isNew ? 'output' : 'calm'));
  if (state.job?.kind === 'flush' && state.job.table === table)
    return { ...box, tone: 'open', cells };
  if (pick && listInputTables(pick.decision).includes(table))
    return { ...box, tone: 'next', cells };
  return { ...box, tone: isNew ? 'output' : 'calm', cells };
}

function describeLevel(state: SimState, level: number): Pick<Row, 'note' | 'noteTone'> {
  const { config, version } = state;
  const tables = version.levels[level]!;
  if (level === 0 && isAtStopLimit(state))
    return { note: [`stop limit: ${config.options.level0Stop}`, 'stop'], noteTone: 'full' };
  if (mayOverlap(config, level))
    return describeFill(tables.length, getTableLimit(config, level), 'files');
  const limit = maxBytesForLevel(level, config.options);
  if (countsEntries(state))
    return describeFill(
      sum(tables, ({ entries }) => entries.length),
      limit,
      'entries',
    );
  const percent = Math.floor((100 * sumFileBytes(tables)) / limit);
  return { note: [`${percent}% full`, `${percent}%`], noteTone: percent >= 100 ? 'full' : 'plain' };
}

/** Builds the rows of a level. Overlapping tables fill them from below, so that the newest is on top. */
function buildLevelRows(step: Step, level: number, count: number): readonly Row[] {
  const tables = listLevelTables(step.state, level);
  const runs =
    mayOverlap(step.state.config, level) && tables.length > 0
      ? tables.map((table) => [table])
      : [tables];
  return range(count).map((i) => {
    const age = i - count + runs.length;
    const place = { id: `level-${level}-${count - i}`, kind: 'level' } as const;
    const run = runs[age];
    if (!run) return createRow(place);
    const row = createRow({
      ...place,
      name: [`L${level}`, `L${level}`],
      ...(age === 0 ? describeLevel(step.state, level) : { note: ['older', ''] }),
      hint: 'empty',
      boxes: run.map((table) => buildTableBox(step, table)),
    });
    return markRead(step, row, ({ file }) => run.some(({ number }) => number === file));
  });
}

function describeProbe({ outcome, place }: ReadStep, { read, state }: Step): Label {
  if (outcome === 'found') return ['found', 'found'];
  if (outcome === 'tombstone') return ['tombstone', 'del'];
  if (outcome === 'filtered') return ['skipped', 'skip'];
  if (read!.kind === 'scan') return ['nothing', 'no'];
  // The row may have the key in a version that is newer than the snapshot.
  if (read!.snapshot !== null) return ['none visible', 'no'];
  if (place === 'table' && state.config.readsUseFilters) return ['false positive', 'no'];
  if (state.config.keyNames) return ['not here', 'no'];
  return [`no ${formatKey(state.config, read!.key)} here`, 'no'];
}

/** Adds the result of this frame's read to a row. `isInRow` selects the read's steps in that row. */
function markRead(step: Step, row: Row, isInRow: (probe: ReadStep) => boolean): Row {
  const { read, state } = step;
  if (!read) return row;
  const probes = read.steps.filter(isInRow);
  const isRead = ({ file, outcome }: ReadStep): boolean => file !== null && outcome !== 'filtered';
  const boxes = row.boxes.map((box): Box => {
    const probe = probes.find(
      ({ file }) => file === null || box.id === getTableId({ number: file }),
    );
    if (!probe) return { ...box, tone: 'unread' };
    if (probe.outcome === 'filtered') return box;
    const entries = box.cells.map(({ entry }) => entry);
    const hits =
      read.kind === 'scan'
        ? read.result
        : [findEntry(entries, read.key, read.snapshot ?? state.seq)];
    const cells = box.cells.map(
      (cell): Cell => (hits.includes(cell.entry) ? { ...cell, tone: 'found' } : cell),
    );
    return { ...box, tone: 'checked', cells };
  });
  const [probe] = probes;
  if (!probe) return { ...row, boxes, hint: '', note: NO_LABEL };
  const { outcome } = probe;
  const count = read.steps.slice(0, read.steps.indexOf(probe) + 1).filter(isRead).length;
  const isHit = outcome === 'found' || outcome === 'tombstone';
  return {
    ...row,
    boxes,
    hint: '',
    note: describeProbe(probe, step),
    noteTone: isHit ? 'found' : 'plain',
    probe: { outcome, count: isRead(probe) ? count : null },
  };
}

function buildOutputRow(step: Step, hint: string): Row {
  const job = getCompactionJob(step.state);
  const place = { id: 'output', kind: 'output' } as const;
  if (!job || job.readEntries === 0) return createRow({ ...place, hint: step.read ? '' : hint });
  const toBox = (number: number, entries: readonly Entry[], tone: Box['tone']): Box => ({
    id: getTableId({ number }),
    tone,
    cells: toCells(step, entries, ({ seq }) => (step.current.has(seq) ? 'current' : 'output')),
  });
  const level = `L${job.decision.level + 1}`;
  return createRow({
    ...place,
    name: [`New ${level}`, 'New'],
    note: ['being written', level],
    hint: 'nothing copied yet',
    boxes: [
      ...job.outputs.map(({ number, entries }) => toBox(number, entries, 'output')),
      ...(job.openFileNumber === null ? [] : [toBox(job.openFileNumber, job.openEntries, 'open')]),
    ],
  });
}

export interface RowOptions {
  /** Whether the write path is drawn in full: the WAL, and the immutable memtable in a row of its own. */
  readonly hasWal: boolean;
  readonly pick: PickView | null;
  /** Level below which the row for a compaction's output is; `null` if there is none. */
  readonly outputBelow: number | null;
  /** Text of that row while it has no output. */
  readonly idleHint?: string;
}

/** Lists the rows of a frame from top to bottom, which is the order in which an entry passes them. */
export function buildRows(frame: SimFrame, shape: RunShape, options: RowOptions): readonly Row[] {
  const { hasWal, pick, outputBelow, idleHint = '' } = options;
  const hasImmutableRow = (hasWal || shape.hasClientRow) && shape.hasTwoMemtables;
  const step = readStep(frame, pick, hasImmutableRow ? 'immutable' : 'memtable');
  const lastLevel = shape.levelRows.length - 1;
  return [
    ...(hasWal ? [buildWalRow(step)] : []),
    ...(shape.hasClientRow ? [buildClientRow(step)] : []),
    ...buildMemoryRows(step, hasImmutableRow),
    ...shape.levelRows.flatMap((count, level) => [
      ...buildLevelRows(step, level, count),
      ...(outputBelow !== null && level === Math.min(outputBelow, lastLevel)
        ? [buildOutputRow(step, idleHint)]
        : []),
    ]),
  ];
}
