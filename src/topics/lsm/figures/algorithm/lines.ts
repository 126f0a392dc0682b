import type { AlgorithmLine } from '#player/views/algorithm/source.ts';
import type { StepNotes } from '#player/views/algorithm/step-notes.ts';

const fold = <Id extends string>(
  id: Id,
  depth: number,
  text: string,
): AlgorithmLine & { readonly id: Id } => ({ id, depth, text, isFolded: true });

/**
 * LevelDB's algorithm, as `engine/sim` runs it. A rule is named as in `SimConfig`. The folded lines
 * add snapshots, concurrency and optimizations, with the conditions that keep them safe.
 */
export const LINES = [
  { id: 'state', depth: 0, text: 'State' },
  { id: 'logs', depth: 1, text: 'on disk: a WAL for each memtable' },
  { id: 'tables', depth: 1, text: 'on disk: SSTables, sorted by key' },
  { id: 'manifest', depth: 1, text: 'on disk: the MANIFEST, a list of each level’s SSTables' },
  fold('flushed-logs', 2, 'and of the WALs that have been flushed'),
  fold('atomic', 2, 'each change is atomic, and is synced before the store acts on it'),
  { id: 'memtables', depth: 1, text: 'in memory: the memtable, and at most one immutable one' },
  fold('sequence', 1, 'in memory: seq, the number of the last inserted entry'),
  fold('held', 1, 'in memory: snapshots, the values of seq at which clients read'),

  { id: 'write', depth: 0, text: 'Put or delete, one at a time' },
  { id: 'full', depth: 1, text: 'if the memtable is full:' },
  { id: 'wait', depth: 2, text: 'wait for the last flush, and for room in L0' },
  { id: 'rotate', depth: 2, text: 'make it immutable; start a new one and a new WAL' },
  fold('sleep', 1, 'if L0 is near its stop limit: sleep once'),
  fold('number', 1, 'give the new entry the number seq + 1'),
  { id: 'log', depth: 1, text: 'append the value or a tombstone to the WAL', rule: 'skipLog' },
  {
    ...fold('sync', 2, 'sync the WAL, if the write must survive a power failure'),
    alsoStruckBy: ['skipLog'],
  },
  { id: 'insert', depth: 1, text: 'insert it into the memtable' },
  fold('versions', 2, 'in front of the key’s older entries, which stay'),
  { id: 'acknowledge', depth: 1, text: 'acknowledge the write' },

  { id: 'get', depth: 0, text: 'Get: stop at the key’s first entry' },
  fold('pin', 1, 'hold on to the current memtables and SSTables until the read ends'),
  fold('visible', 1, 'in a snapshot: skip entries that are newer than it'),
  { id: 'memory', depth: 1, text: 'search the memtable, then the immutable one' },
  { id: 'level-0', depth: 1, text: 'then the SSTables of L0, newest first' },
  { id: 'deeper', depth: 1, text: 'then in L1, L2, …, the SSTable whose range has the key' },
  fold('continued', 2, 'if the key spans several: search them in order'),
  {
    id: 'filter',
    depth: 1,
    text: 'skip SSTables that a Bloom filter rules out',
    rule: 'readsUseFilters',
  },
  { id: 'answer', depth: 1, text: 'return the value; for a tombstone or no entry, “not found”' },

  { id: 'range', depth: 0, text: 'Range scan' },
  { id: 'scan', depth: 1, text: 'put a cursor into each memtable, L0 SSTable and deeper level' },
  fold('scan-pin', 2, 'hold on to them, and skip newer entries, until the scan ends'),
  { id: 'scan-key', depth: 1, text: 'take the smallest key at the cursors; move past it' },
  { id: 'scan-version', depth: 1, text: 'return its newest version, unless it is a tombstone' },
  { id: 'scan-end', depth: 1, text: 'repeat until no cursor is in the range' },

  { id: 'flush', depth: 0, text: 'Flush the immutable memtable' },
  fold('priority', 1, 'compaction waits until the flush ends'),
  { id: 'table', depth: 1, text: 'write and sync it as an SSTable' },
  { id: 'add', depth: 1, text: 'record the flush to L0 in the MANIFEST' },
  fold('skip-levels', 2, 'or to L1 or L2, if it overlaps no SSTable there or above,'),
  fold('running', 2, 'nor the key range of an unfinished compaction'),
  { id: 'delete-log', depth: 1, text: 'then delete that memtable and its WAL' },

  { id: 'compaction', depth: 0, text: 'Compact a full level L' },
  fold('level', 1, 'run one compaction at a time, for the fullest level that has a next one'),
  { id: 'seed', depth: 1, text: 'inputs = the next SSTable of L, in turn' },
  { id: 'overlaps', depth: 1, text: 'in L0: add overlapping SSTables until none is left' },
  fold('boundary', 1, 'while the last key continues in the next SSTable: add that one'),
  { id: 'below', depth: 1, text: 'add the SSTables of L+1 that overlap the inputs’ key range' },
  fold('lower-boundary', 2, 'in L+1 too, add those in which the last key continues'),
  fold('expand', 1, 'try these steps again from all SSTables of L that overlap the inputs'),
  fold('expand-fully', 2, 'use that choice only if it needs no more of L+1'),
  fold('move', 1, 'a single input may skip the merge: record its move to L+1'),
  fold('manual', 1, 'a manual compaction takes all of L and L+1 instead'),

  { id: 'merge', depth: 0, text: 'Merge the inputs' },
  { id: 'each', depth: 1, text: 'for each entry, by key and then newest first:' },
  {
    ...fold('snapshots', 2, 'if it is newer than a snapshot: copy it, and let it hide nothing'),
    rule: 'ignoreSnapshots',
  },
  { id: 'hidden', depth: 2, text: 'drop it if a newer input entry hides it' },
  { id: 'tombstone', depth: 2, text: 'drop it if it is a tombstone' },
  {
    id: 'covered',
    depth: 3,
    text: 'and no older value can exist elsewhere',
    rule: 'dropTombstonesEarly',
  },
  {
    ...fold('covered-where', 3, 'that is, in L+1 and deeper, only inputs have its key in range'),
    alsoStruckBy: ['dropTombstonesEarly'],
  },
  { id: 'copy', depth: 2, text: 'otherwise copy it to a new SSTable of L+1' },
  fold('cut', 3, 'start another when it is full, or overlaps too much of L+2'),
  { id: 'install', depth: 1, text: 'sync the output; swap it for the inputs in the MANIFEST' },
  { id: 'delete-inputs', depth: 1, text: 'then delete the inputs' },

  { id: 'recovery', depth: 0, text: 'After a crash' },
  fold('sync-manifest', 1, 'sync the MANIFEST, whose last change may not be durable yet'),
  { id: 'reopen', depth: 1, text: 'keep only the SSTables in the MANIFEST' },
  { id: 'replay', depth: 1, text: 'replay and flush each unflushed WAL, oldest first' },
  fold('torn', 2, 'a WAL ends before its first incomplete entry'),
  fold('resume', 1, 'seq = the highest stored number; start a WAL under a name never used before'),
] as const satisfies readonly AlgorithmLine[];

type LineId = (typeof LINES)[number]['id'];

/** Texts that differ in a tiered store; `null` for a line that it does not have. */
const TIERED_TEXTS: Readonly<Partial<Record<LineId, string | null>>> = {
  deeper: 'then those of L1, L2, …, each level newest first',
  continued: null,
  scan: 'put a cursor into each memtable and SSTable',
  'skip-levels': null,
  running: null,
  seed: 'inputs = all SSTables of L',
  overlaps: null,
  boundary: null,
  below: 'if L+1 is the last level and is full: add all its SSTables',
  'lower-boundary': null,
  expand: null,
  'expand-fully': null,
  move: null,
  copy: 'otherwise copy it to the one new SSTable of L+1',
  cut: null,
};

export const TIERED_LINES: readonly AlgorithmLine[] = LINES.flatMap((line): AlgorithmLine[] => {
  const text = TIERED_TEXTS[line.id];
  return text === null ? [] : [{ ...line, text: text ?? line.text }];
});

export type Notes = StepNotes<LineId>;
