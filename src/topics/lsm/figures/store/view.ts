import { sum } from 'd3-array';
import { formatCount } from '#core/format.ts';
import { getCompactionJob } from '../../engine/sim/background.ts';
import { getValue, isFull } from '../../engine/sim/entries.ts';
import { listInputTables } from '../../engine/sim/merge.ts';
import { formatKey } from '../../engine/sim/phrases.ts';
import { getTableLimit, mayOverlap } from '../../engine/sim/picks.ts';
import { lookUp } from '../../engine/sim/read.ts';
import { readSettings } from '../../engine/sim/settings.ts';
import type { Entry, ReadStep, SimConfig, SimState, Table } from '../../engine/sim/types.ts';
import { maxBytesForLevel, sumFileBytes } from '../../engine/tree/version.ts';
import type { SimFrame } from '../sim-view.ts';

/** Contents of a small store in one frame, entry by entry. The layouts give them positions. */

/** `current`: this step concerns the entry. `input`, `dropped`, `output`: its part in a job. */
export type CellTone = 'calm' | 'current' | 'input' | 'dropped' | 'output';

export interface Cell {
  readonly seq: number;
  readonly key: number;
  readonly letter: string;
  /** `null` for a tombstone. */
  readonly value: number | null;
  readonly tone: CellTone;
  readonly isInSnapshot: boolean;
  /** Shared element from which a new cell enters. */
  readonly from: string | undefined;
}

/** A memtable, a WAL or an SSTable. */
export interface Group {
  readonly id: string;
  /** Prefix of the shared IDs of cells that move one by one; `null` if they move with the group. */
  readonly cellPrefix: string | null;
  /** Shared element from which a new group enters. */
  readonly from: string | undefined;
  /** Versions of the label, longest first. */
  readonly labels: readonly string[];
  readonly cells: readonly Cell[];
  /** Number of cells that the group has room for, if that is more than it holds. */
  readonly capacity: number;
  /** `checked` and `skipped` are by this frame's read; `lost` is in a crash. */
  readonly status: 'normal' | 'checked' | 'skipped' | 'lost';
}

export interface Row {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  readonly shortName: string;
  readonly shortNote: string;
  /** Text in place of the groups while the row has none. */
  readonly hint: string;
  readonly groups: readonly Group[];
}

export interface StoreView {
  readonly memtable: Row;
  readonly wal: Row;
  readonly levels: readonly Row[];
  readonly output: Row;
  /** Sequence number of the input entry that a compaction has just merged. */
  readonly mergedSeq: number | null;
  /** Key that this step concerns. */
  readonly currentKey: number | null;
}

/** Highlights that follow from a frame's events. */
interface Step {
  readonly state: SimState;
  readonly written: ReadonlySet<number>;
  readonly newTables: ReadonlyMap<number, string>;
  readonly read: { readonly key: number; readonly steps: readonly ReadStep[] } | null;
  readonly inSnapshot: ReadonlySet<number>;
}

const views = new WeakMap<SimFrame, StoreView>();

/** Returns the view of a frame. Layouts ask for every frame of a run, so it is cached. */
export function getStoreView(frame: SimFrame): StoreView {
  const view = views.get(frame) ?? buildStoreView(frame);
  views.set(frame, view);
  return view;
}

function buildStoreView(frame: SimFrame): StoreView {
  const { events } = frame;
  const step = readStep(frame);
  const merged = events.find((event) => event.kind === 'merged');
  const mergedSeq = merged?.entries === 1 ? merged.last.entry.seq : null;
  const written = events.find((event) => 'entry' in event)?.entry;
  return {
    memtable: buildMemtableRow(step),
    wal: buildWalRow(step),
    levels: buildLevelRows(step, mergedSeq),
    output: buildOutputRow(step, mergedSeq),
    mergedSeq,
    currentKey: merged?.last.entry.key ?? step.read?.key ?? written?.key ?? null,
  };
}

function readStep({ state, events }: SimFrame): Step {
  const written = new Set<number>();
  const newTables = new Map<number, string>();
  let read: Step['read'] = null;
  const isWholeFlush = events.some(({ kind }) => kind === 'rotated');
  for (const event of events) {
    if ('entry' in event) written.add(event.entry.seq);
    if (event.kind === 'batch')
      for (let i = 0; i < event.puts + event.deletes; i++) written.add(state.seq - i);
    if (event.kind === 'read') read = event.trace;
    if (event.kind === 'flushed' || event.kind === 'moved')
      newTables.set(event.table.number, isWholeFlush ? 'memtable' : `new-${event.table.number}`);
    if (event.kind === 'installed')
      for (const { number } of event.outputs) newTables.set(number, `new-${number}`);
    if (event.kind === 'recovered')
      for (const { number } of event.tables) newTables.set(number, 'wal');
  }
  const inSnapshot = new Set<number>();
  for (const snapshot of state.snapshots)
    for (let key = 0; key < state.config.keys; key++)
      inSnapshot.add(lookUp(state, key, snapshot)?.seq ?? 0);
  return { state, written, newTables, read, inSnapshot };
}

function createCell(
  { state, inSnapshot }: Step,
  entry: Entry,
  tone: CellTone,
  from?: string,
): Cell {
  return {
    seq: entry.seq,
    key: entry.key,
    letter: formatKey(state.config, entry.key),
    value: entry.type === 'put' ? getValue(entry) : null,
    tone,
    isInSnapshot: inSnapshot.has(entry.seq),
    from,
  };
}

const createGroup = (group: Pick<Group, 'id' | 'labels' | 'cells'> & Partial<Group>): Group => ({
  cellPrefix: null,
  from: undefined,
  capacity: 0,
  status: 'normal',
  ...group,
});

/** Names the result of one step of a read. */
export function describeProbe(
  { outcome, place }: ReadStep,
  { readsUseFilters }: SimConfig,
): string {
  if (outcome === 'filtered') return 'skipped';
  if (outcome !== 'absent') return outcome;
  return place === 'table' && readsUseFilters ? 'false positive' : 'not here';
}

/** Adds the result of this frame's read to a group that it has probed. */
function markProbe(
  { read, state }: Step,
  group: Group,
  name: string,
  isProbe: (step: ReadStep) => boolean,
): Group {
  const index = read?.steps.findIndex(isProbe) ?? -1;
  if (!read || index < 0) return group;
  const probe = read.steps[index]!;
  const [order, result] = [`${index + 1}.`, describeProbe(probe, state.config)];
  const seq = state.lastRead?.snapshot ?? state.seq;
  const hit = group.cells.find((cell) => cell.key === read.key && cell.seq <= seq);
  return {
    ...group,
    labels: [`${order} ${name}: ${result}`, `${order} ${result}`, order],
    status: probe.outcome === 'filtered' ? 'skipped' : 'checked',
    cells: group.cells.map((cell) => (cell === hit ? { ...cell, tone: 'current' } : cell)),
  };
}

/** Whether all entries have one size, so that sizes can be given as numbers of entries. */
const countsEntries = ({ keyBytes }: SimConfig): boolean => keyBytes === 1;

function buildMemtableRow(step: Step): Row {
  const { memtable, immutable, config, isCrashed, job } = step.state;
  const { length } = memtable.entries;
  const capacity = readSettings(config).memtableEntries;
  const toCell = (entry: Entry, tone: CellTone): Cell =>
    createCell(step, entry, step.written.has(entry.seq) ? 'current' : tone, `wal-${entry.seq}`);
  const active = createGroup({
    id: 'memtable',
    cellPrefix: 'memory',
    labels: isCrashed
      ? ['Memtable: lost in the crash', 'Lost in the crash', 'Lost']
      : ['Memtable, sorted by key', 'Memtable'],
    cells: memtable.entries.map((entry) => toCell(entry, 'calm')),
    capacity,
    status: isCrashed ? 'lost' : 'normal',
  });
  const groups = [markProbe(step, active, 'Memtable', ({ place }) => place === 'memtable')];
  if (immutable && !isCrashed) {
    const tone = job?.kind === 'flush' ? 'input' : 'calm';
    const group = createGroup({
      id: 'immutable',
      cellPrefix: 'memory',
      from: 'memtable',
      labels: ['Immutable memtable', 'Immutable', 'Old'],
      cells: immutable.memtable.entries.map((entry) => toCell(entry, tone)),
    });
    groups.push(markProbe(step, group, 'Immutable', ({ place }) => place === 'immutable'));
  }
  const [note, shortNote] = countsEntries(config)
    ? [`${length} of ${capacity} entries`, `${length}/${capacity}`]
    : [isFull(memtable, config) ? 'full' : formatCount(length, 'entry', 'entries'), ''];
  return { id: 'memtable', name: 'Memtable', shortName: 'Mem', note, shortNote, hint: '', groups };
}

function buildWalRow(step: Step): Row {
  const { wal, immutable, config } = step.state;
  const toCell = (entry: Entry): Cell => ({
    ...createCell(step, entry, step.written.has(entry.seq) ? 'current' : 'calm'),
    isInSnapshot: false,
  });
  const groups = [
    createGroup({
      id: 'wal',
      cellPrefix: 'wal',
      labels: ['WAL, in write order', 'In write order', 'WAL'],
      cells: wal.entries.map(toCell),
      capacity: readSettings(config).memtableEntries,
    }),
  ];
  if (immutable)
    groups.push(
      createGroup({
        id: 'old-wal',
        cellPrefix: 'wal',
        from: 'wal',
        labels: ['Previous WAL', 'Old WAL', 'Old'],
        cells: immutable.wal.entries.map(toCell),
      }),
    );
  const note = 'write-ahead log';
  return { id: 'wal', name: 'WAL', shortName: 'WAL', note, shortNote: '', hint: '', groups };
}

/** Returns the tone of each input entry of the running compaction, by sequence number. */
function getInputTones(state: SimState, mergedSeq: number | null): ReadonlyMap<number, CellTone> {
  const job = getCompactionJob(state);
  const tones = new Map<number, CellTone>();
  if (!job) return tones;
  const kept = new Set([...job.outputs.flatMap((table) => table.entries), ...job.openEntries]);
  for (const [input, { entries }] of listInputTables(job.decision).entries())
    for (const [i, entry] of entries.entries()) {
      const isDropped = i < job.cursors[input]! && !kept.has(entry);
      tones.set(entry.seq, isDropped ? 'dropped' : entry.seq === mergedSeq ? 'current' : 'input');
    }
  return tones;
}

function labelTable({ number, smallest, largest }: Table, config: SimConfig): readonly string[] {
  const range = [...new Set([smallest, largest].map(({ user }) => formatKey(config, user)))];
  return [`SSTable ${number}, ${range.join('–')}`, `SSTable ${number}`, `#${number}`];
}

function describeFill(
  config: SimConfig,
  tables: readonly Table[],
  level: number,
): Pick<Row, 'note' | 'shortNote'> {
  if (mayOverlap(config, level)) {
    const limit = getTableLimit(config, level);
    return {
      note: `${tables.length} of ${formatCount(limit, 'file')}`,
      shortNote: `${tables.length}/${limit}`,
    };
  }
  const limit = maxBytesForLevel(level, config.options);
  if (countsEntries(config)) {
    const count = sum(tables, ({ entries }) => entries.length);
    const note = count > limit ? `${count}, limit ${limit}` : `${count} of ${limit} entries`;
    return { note, shortNote: `${count}/${limit}` };
  }
  const percent = `${Math.floor((100 * sumFileBytes(tables)) / limit)}%`;
  return { note: `${percent} full`, shortNote: percent };
}

function describeEmptyLevel({ options }: SimConfig, level: number): string {
  if (level > 0 && level === options.maxFlushLevel) return 'A flush without overlap skips to here';
  if (level > 0) return `Compaction moves L${level - 1} into level ${level}`;
  return options.maxFlushLevel === 0
    ? 'Each flush adds an SSTable to level 0'
    : 'Overlapping flushes go to level 0';
}

function buildLevelRows(step: Step, mergedSeq: number | null): readonly Row[] {
  const { config, version } = step.state;
  const inputTones = getInputTones(step.state, mergedSeq);
  const toGroup = (table: Table): Group => {
    const from = step.newTables.get(table.number);
    const group = createGroup({
      id: `table-${table.number}`,
      from,
      labels: labelTable(table, config),
      cells: table.entries.map((entry) =>
        createCell(step, entry, inputTones.get(entry.seq) ?? (from ? 'output' : 'calm')),
      ),
    });
    return markProbe(step, group, `SSTable ${table.number}`, ({ file }) => file === table.number);
  };
  return version.levels.map((tables, level) => ({
    id: `level-${level}`,
    name: `L${level}`,
    shortName: `L${level}`,
    ...describeFill(config, tables, level),
    hint: describeEmptyLevel(config, level),
    // Overlapping tables are in the order in which a read checks them.
    groups: (mayOverlap(config, level)
      ? tables.toSorted((a, b) => b.number - a.number)
      : tables
    ).map(toGroup),
  }));
}

function buildOutputRow(step: Step, mergedSeq: number | null): Row {
  const { job } = step.state;
  const toGroup = (number: number, entries: readonly Entry[]): Group =>
    createGroup({
      id: `new-${number}`,
      cellPrefix: 'output',
      labels: [`New SSTable ${number}`, `SSTable ${number}`, `#${number}`],
      cells: entries.map((entry) => {
        const from = `${job?.kind === 'flush' ? 'memory' : 'merged'}-${entry.seq}`;
        return createCell(step, entry, entry.seq === mergedSeq ? 'current' : 'output', from);
      }),
    });
  const row = { id: 'output', name: 'Output', shortName: 'Out' };
  if (job === null)
    return {
      ...row,
      note: '',
      shortNote: '',
      hint: 'No flush or compaction is running',
      groups: [],
    };
  const note = `to L${job.kind === 'flush' ? job.level : job.decision.level + 1}`;
  const tables = job.kind === 'flush' ? [job.table] : job.outputs;
  const groups = tables.map(({ number, entries }) => toGroup(number, entries));
  if (job.kind === 'compaction' && job.openFileNumber !== null)
    groups.push(toGroup(job.openFileNumber, job.openEntries));
  return { ...row, note, shortNote: note, hint: 'Nothing written yet', groups };
}

/** Numbers of levels and other rows that a run needs. */
export function listUsedRows(frames: readonly SimFrame[]): { levels: number; hasOutput: boolean } {
  let [levels, hasOutput] = [1, false];
  for (const { state } of frames) {
    levels = Math.max(levels, state.version.levels.findLastIndex(({ length }) => length > 0) + 1);
    hasOutput ||= state.job !== null;
  }
  return { levels, hasOutput };
}
