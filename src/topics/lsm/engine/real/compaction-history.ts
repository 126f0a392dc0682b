import type { FileCounts, LogEvent } from './log.ts';

/** One compaction in the info log (LOG), from `Compacting` to `Compacted`. */
export interface LoggedCompaction {
  readonly level: number;
  readonly files: FileCounts;
  /** Whether `compactRange` requested it, rather than the picker. */
  readonly manual: boolean;
  /** Numbers of the tables it wrote. */
  readonly outputs: readonly number[];
  /** File numbers of the tables flushed between its pick and its edit. */
  readonly flushes: readonly number[];
  /** Timestamps in microseconds since 1970; `null` if the line has none. */
  readonly start: number | null;
  readonly end: number | null;
}

/** Index of a store's info log (LOG), for look-ups during a MANIFEST replay. */
export interface CompactionHistory {
  /** Whether the LOG had any recognised event. */
  readonly hasEvents: boolean;
  /** Finished compactions, in order. */
  readonly compactions: readonly LoggedCompaction[];
  /** Index into `compactions` by the file number of an output. */
  readonly indexByOutput: Readonly<Record<number, number>>;
  /** Tables written from the write-ahead log while the store was opened. */
  readonly recoveredTables: Readonly<Record<number, true>>;
}

interface RunningCompaction {
  readonly level: number;
  readonly files: FileCounts;
  readonly manual: boolean;
  readonly outputs: number[];
  readonly flushes: number[];
  readonly start: number | null;
}

interface HistoryDraft {
  readonly compactions: LoggedCompaction[];
  readonly indexByOutput: Record<number, number>;
  readonly recoveredTables: Record<number, true>;
  running: RunningCompaction | null;
  manual: boolean;
  recovering: boolean;
}

/**
 * One background thread does every flush, pick and merge (db/db_impl.cc,
 * `BackgroundCall`), so its lines come in the order of the MANIFEST's edits.
 * A merge that never finished left no edit and is forgotten here too.
 */
export function buildCompactionHistory(events: readonly LogEvent[]): CompactionHistory {
  const draft: HistoryDraft = {
    compactions: [],
    indexByOutput: {},
    recoveredTables: {},
    running: null,
    manual: false,
    recovering: false,
  };
  for (const event of events) applyLogEvent(draft, event);
  const { compactions, indexByOutput, recoveredTables } = draft;
  return { hasEvents: events.length > 0, compactions, indexByOutput, recoveredTables };
}

function applyLogEvent(draft: HistoryDraft, event: LogEvent): void {
  switch (event.kind) {
    case 'manual':
      draft.manual = event.hasInputs;
      return;
    case 'recovering':
      draft.recovering = true;
      draft.running = null;
      return;
    case 'deleted':
      // Opening ends by deleting what the recovery made obsolete.
      draft.recovering = false;
      return;
    case 'flushed':
      if (draft.recovering) draft.recoveredTables[event.file] = true;
      else draft.running?.flushes.push(event.file);
      return;
    case 'compacting':
      beginCompaction(draft, event.level, event.files, event.micros);
      return;
    case 'generated':
      draft.running?.outputs.push(event.file);
      return;
    case 'compacted':
      finishCompaction(draft, event.micros);
      return;
  }
}

function beginCompaction(
  draft: HistoryDraft,
  level: number,
  files: FileCounts,
  start: number | null,
): void {
  draft.running = { level, files, manual: draft.manual, outputs: [], flushes: [], start };
  draft.manual = false;
}

function finishCompaction(draft: HistoryDraft, end: number | null): void {
  if (draft.running === null) return;
  for (const output of draft.running.outputs)
    draft.indexByOutput[output] = draft.compactions.length;
  draft.compactions.push({ ...draft.running, end });
  draft.running = null;
}

/**
 * Returns the index of the compaction that produced an edit; -1 if the LOG lacks it. One without
 * outputs is matched by level and input counts.
 */
export function findCompaction(
  history: CompactionHistory,
  outputs: readonly number[],
  level: number,
  files: FileCounts,
  afterIndex: number,
): number {
  const first = outputs[0];
  if (first !== undefined) return history.indexByOutput[first] ?? -1;
  return history.compactions.findIndex(
    (merge, index) =>
      index > afterIndex &&
      merge.outputs.length === 0 &&
      merge.level === level &&
      merge.files[0] === files[0] &&
      merge.files[1] === files[1],
  );
}
