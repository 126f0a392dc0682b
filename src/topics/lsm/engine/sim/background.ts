import { sum } from 'd3-array';
import { pickFlushLevel } from '../tree/placement.ts';
import type { CompactPointers } from '../tree/types.ts';
import { applyChanges } from '../tree/version.ts';
import type { StepDraft } from './client.ts';
import { isAtStopLimit, isWriteStalled, needsRotation } from './client.ts';
import {
  computeTableBytes,
  copyToDisk,
  createLog,
  createMemTable,
  createTable,
  getLayoutRules,
} from './entries.ts';
import { createCompactionJob, listInputTables, mergeEntries } from './merge.ts';
import { getScores, isLastManualPick, pickManual, pickNext } from './picks.ts';
import { countLiveBytes } from './recovery.ts';
import type { CompactionJob, FlushJob, SimState } from './types.ts';

/** Whether some level's score reaches 1 (`VersionSet::NeedsCompaction`), or the reader has asked. */
export function needsCompaction(state: SimState): boolean {
  return state.manual?.isCompactingAll || getScores(state).some((score) => score >= 1);
}

/** Whether the background thread has something to do (`DBImpl::MaybeScheduleCompaction`). */
export function hasBackgroundWork(state: SimState): boolean {
  return state.job !== null || state.immutable !== null || needsCompaction(state);
}

/** Whether the background thread has work and its clock is not ahead of the client's. */
export function isBackgroundDue(state: SimState): boolean {
  return state.backgroundClock <= state.clock && hasBackgroundWork(state);
}

/** Returns the running compaction, also while a flush interrupts it. */
export function getCompactionJob({ job }: SimState): CompactionJob | null {
  return job?.kind === 'flush' ? job.pausedCompaction : job;
}

export function isMergeComplete(job: CompactionJob): boolean {
  return job.readEntries === job.totalEntries;
}

/** The full memtable becomes immutable, and new ones take the writes (`MakeRoomForWrite`). */
export function rotateMemTable(draft: StepDraft): void {
  const { state } = draft;
  // An idle thread starts on the flush now; a busy one is wherever its work has got to.
  const idle = !hasBackgroundWork(state);
  draft.events.push({
    kind: 'rotated',
    entries: state.memtable.entries.length,
    log: state.nextFile,
  });
  draft.state = {
    ...state,
    backgroundClock: idle ? Math.max(state.backgroundClock, state.clock) : state.backgroundClock,
    immutable: { memtable: state.memtable, wal: state.wal },
    memtable: createMemTable(state.config),
    wal: createLog(state.nextFile),
    nextFile: state.nextFile + 1,
  };
}

/**
 * Writes the immutable memtable as a table, every version of it, and chooses
 * its level (`DBImpl::WriteLevel0Table`). A merge in progress waits meanwhile,
 * as in `DBImpl::DoCompactionWork`.
 */
export function startFlush(draft: StepDraft): void {
  const { state } = draft;
  const { config, version } = state;
  const entries = state.immutable!.memtable.entries.map(copyToDisk);
  const bytes = computeTableBytes(entries, getLayoutRules(config));
  const table = createTable(state.nextFile, entries, bytes);
  const level = pickFlushLevel(version, table.smallest.user, table.largest.user, config.options);
  const micros = Math.floor(bytes / config.timing.backgroundBytesPerMicro);
  const pausedCompaction =
    state.job?.kind === 'compaction'
      ? { ...state.job, startedAt: state.job.startedAt + micros }
      : null;
  draft.events.push({ kind: 'flush-started', table, level });
  draft.state = {
    ...state,
    nextFile: state.nextFile + 1,
    backgroundClock: state.backgroundClock + micros,
    job: { kind: 'flush', table, level, pausedCompaction },
  };
}

/** `VersionSet::PickCompaction`. Requires `needsCompaction`. */
export function startCompaction(draft: StepDraft): void {
  const { state } = draft;
  const manual = state.manual?.isCompactingAll ? state.manual : undefined;
  const decision = manual ? pickManual(state) : pickNext(state);
  draft.events.push({ kind: 'picked', decision, ...(manual && { isManual: true }) });
  draft.state = {
    ...state,
    ...(manual && { manual: { ...manual, isCompactingAll: !isLastManualPick(state, decision) } }),
    decision,
    job: createCompactionJob(state, decision, state.backgroundClock),
  };
}

export function advanceMerge(draft: StepDraft, entries: number | 'all'): void {
  const { state } = draft;
  const before = state.job as CompactionJob;
  const limit = entries === 'all' ? before.totalEntries : entries;
  const { job, nextFile, events } = mergeEntries(before, limit, state.nextFile, state.config);
  draft.events.push(...events);
  const micros = Math.floor(job.processedBytes / state.config.timing.backgroundBytesPerMicro);
  draft.state = { ...state, job, nextFile, backgroundClock: job.startedAt + micros };
}

/** Applies the version edit of the current flush or compaction. */
export function installJob(draft: StepDraft): void {
  const { job } = draft.state;
  const waiting = isWriteStalled(draft.state);
  if (job?.kind === 'flush') installFlush(draft, job);
  else if (job?.decision.trivialMove) installMove(draft, job);
  else if (job !== null) installCompaction(draft, job);
  if (waiting && !isWriteStalled(draft.state)) endWriteStall(draft);
}

/** Moves the client clock up to the background clock and records the stall. */
function endWriteStall(draft: StepDraft): void {
  const { state } = draft;
  const micros = Math.max(0, state.backgroundClock - state.clock);
  if (micros === 0) return;
  draft.events.push({ kind: 'waited', micros });
  draft.state = {
    ...state,
    clock: state.clock + micros,
    counters: { ...state.counters, stallMicros: state.counters.stallMicros + micros },
  };
}

function installFlush(draft: StepDraft, job: FlushJob): void {
  const { state } = draft;
  const { table, level } = job;
  const { counters } = state;
  draft.events.push({ kind: 'flushed', table, level });
  draft.state = {
    ...state,
    version: applyChanges(state.version, { deleted: [], added: [{ level, file: table }] }),
    immutable: null,
    job: job.pausedCompaction,
    counters: {
      ...counters,
      flushBytes: counters.flushBytes + table.bytes,
      flushes: counters.flushes + 1,
      tableBytes: counters.tableBytes + table.bytes,
    },
  };
}

function installMove(draft: StepDraft, job: CompactionJob): void {
  const { state } = draft;
  const { decision } = job;
  const from = decision.level;
  const table = decision.inputs[0][0]!;
  draft.events.push({ kind: 'moved', table, from, to: from + 1 });
  draft.state = {
    ...state,
    version: applyChanges(state.version, {
      deleted: [{ level: from, number: table.number }],
      added: [{ level: from + 1, file: table }],
    }),
    pointers: decision.pointers as CompactPointers<number>,
    job: null,
    counters: { ...state.counters, moves: state.counters.moves + 1 },
  };
}

function installCompaction(draft: StepDraft, job: CompactionJob): void {
  const { state } = draft;
  const { decision, outputs, oldestSnapshot } = job;
  const { level, inputs } = decision;
  const { counters } = state;
  const read = sum(listInputTables(decision), (table) => table.bytes);
  const written = sum(outputs, (table) => table.bytes);
  draft.events.push({ kind: 'installed', decision, outputs, written, oldestSnapshot });
  // The files go before the thread does anything else (`DBImpl::DeleteObsoleteFiles`).
  const deleting = (state.config.timing.deleteMicros ?? 0) * (inputs[0].length + inputs[1].length);
  draft.state = {
    ...state,
    backgroundClock: state.backgroundClock + deleting,
    version: applyChanges(state.version, {
      deleted: inputs.flatMap((files, which) =>
        files.map(({ number }) => ({ level: level + which, number })),
      ),
      added: outputs.map((file) => ({ level: level + 1, file })),
    }),
    pointers: decision.pointers as CompactPointers<number>,
    job: null,
    counters: {
      ...counters,
      compactionRead: addAt(counters.compactionRead, level, read),
      compactionWritten: addAt(counters.compactionWritten, level, written),
      tableBytes: counters.tableBytes + written - read,
      compactions: counters.compactions + 1,
      mergedEntries: counters.mergedEntries + job.totalEntries,
      droppedEntries: counters.droppedEntries + job.totalEntries - job.keptEntries,
    },
  };
  if (!state.config.rules.dropTombstonesEarly) return;
  // A deleted key may be back, and so count as live again.
  const liveBytes = countLiveBytes(draft.state);
  draft.state = { ...draft.state, counters: { ...draft.state.counters, liveBytes } };
}

/** Returns a copy with `amount` added to the element at `index`. */
export function addAt(values: readonly number[], index: number, amount: number): readonly number[] {
  return values.map((value, each) => (each === index ? value + amount : value));
}

function canRotate(state: SimState): boolean {
  return (
    needsRotation(state) &&
    state.immutable === null &&
    state.pending === null &&
    !isAtStopLimit(state)
  );
}

/** Runs one job to completion; a flush takes priority over a compaction, as in LevelDB. */
export function runBackgroundJob(draft: StepDraft): void {
  const job = draft.state.job;
  if (job?.kind !== 'flush') {
    if (job === null && canRotate(draft.state)) rotateMemTable(draft);
    if (draft.state.immutable !== null) startFlush(draft);
    else if (job === null) startCompaction(draft);
  }
  const now = draft.state.job;
  if (now?.kind === 'compaction' && !isMergeComplete(now)) advanceMerge(draft, 'all');
  installJob(draft);
}
