import { nextOperation } from '../workloads/generate.ts';
import { hasBackgroundWork, isMergeComplete, needsCompaction } from './background.ts';
import { countLevel0Files, isWrite, needsRotation } from './client.ts';
import type { Operation, SimAction, SimState } from './types.ts';

/** Returns the rule that an action breaks, worded for the reader; `null` if it is legal. */
export function getRefusalReason(state: SimState, action: SimAction): string | null {
  if (action.type === 'recover')
    return state.isCrashed ? null : 'The store is running: there is nothing to recover from.';
  if (state.isCrashed) return 'The store is down: it must recover first.';
  switch (action.type) {
    case 'put':
      return checkKey(state, action.key) ?? checkValueBytes(action.bytes) ?? checkWritable(state);
    case 'delete':
      return checkKey(state, action.key) ?? checkWritable(state);
    case 'insert':
      return state.pending?.stage === 'logged' ? null : 'No write waits in the log.';
    case 'acknowledge':
      return state.pending?.stage === 'inserted' ? null : 'No write waits for its answer.';
    case 'get':
      return (
        checkKey(state, action.key) ??
        checkSnapshot(state, action.snapshot) ??
        checkClientIdle(state)
      );
    case 'scan':
      return checkKey(state, action.key) ?? checkScanCount(action.count) ?? checkClientIdle(state);
    case 'operate':
      return checkOperation(state, action.operation);
    case 'next':
      return checkNext(state, action.operations);
    case 'snapshot':
      return (
        checkClientIdle(state) ??
        (state.snapshots.includes(state.seq) ? describeDuplicateSnapshot(state) : null)
      );
    case 'release':
      return checkSnapshot(state, action.seq);
    case 'crash':
      return null;
    default:
      return checkBackgroundAction(state, action);
  }
}

type BackgroundAction = Extract<
  SimAction,
  { type: 'rotate' | 'flush' | 'pick' | 'merge' | 'install' | 'compact' }
>;

function checkBackgroundAction(state: SimState, action: BackgroundAction): string | null {
  const { job } = state;
  switch (action.type) {
    case 'rotate':
      return checkRotate(state);
    case 'flush':
      if (state.immutable === null) return 'There is no immutable memtable to flush.';
      return job?.kind === 'flush' ? 'The flush has been written and waits to be installed.' : null;
    case 'pick':
      if (job !== null) return 'One background job runs at a time, and one is running.';
      if (state.immutable !== null)
        return 'The immutable memtable is flushed before anything else.';
      return needsCompaction(state) ? null : 'No level needs a compaction: every score is below 1.';
    case 'merge':
      return checkMerge(state, action.entries);
    case 'install':
      if (job === null) return 'Nothing to install: no job is running.';
      if (job.kind === 'flush' || isMergeComplete(job)) return null;
      return `The merge has ${job.totalEntries - job.readEntries} of ${job.totalEntries} entries left.`;
    case 'compact':
      if (hasBackgroundWork(state)) return null;
      if (needsRotation(state)) return checkRotate(state);
      return 'No memtable waits for a flush, and no level needs a compaction.';
  }
}

function checkMerge({ job, immutable }: SimState, entries: number | 'all'): string | null {
  if (entries !== 'all' && !(Number.isInteger(entries) && entries > 0))
    return 'A merge handles a whole number of entries, at least one.';
  if (job?.kind === 'flush') return 'The merge waits until the flush is installed.';
  if (job === null) return 'Nothing to merge: no compaction has been picked.';
  if (job.decision.trivialMove) return 'The file moves down unread, so there is nothing to merge.';
  if (isMergeComplete(job)) return 'Every entry has been merged: the outputs wait to be installed.';
  return immutable === null ? null : 'The immutable memtable is flushed before the merge goes on.';
}

function checkRotate(state: SimState): string | null {
  if (state.pending !== null) return 'The memtable cannot change while a write is on its way.';
  if (state.memtable.entries.length === 0) return 'The memtable is empty.';
  if (state.immutable !== null)
    return 'The previous memtable is still immutable: writes wait until it is flushed.';
  return checkLevel0Stop(state);
}

function checkLevel0Stop(state: SimState): string | null {
  const files = countLevel0Files(state);
  return files >= state.config.options.level0Stop
    ? `Level 0 has ${files} files, so writes wait until a compaction finishes.`
    : null;
}

function checkClientIdle(state: SimState): string | null {
  return state.pending === null ? null : 'The client waits for the answer to its write.';
}

function checkWritable(state: SimState): string | null {
  const waiting = checkClientIdle(state);
  if (waiting !== null || !needsRotation(state)) return waiting;
  return checkRotate(state) ?? 'The memtable is full: it must become immutable first.';
}

function checkKey({ config }: SimState, key: number): string | null {
  return Number.isInteger(key) && key >= 0 && key < config.keys
    ? null
    : `Keys are the whole numbers from 0 to ${config.keys - 1}.`;
}

function checkValueBytes(bytes: number): string | null {
  return Number.isInteger(bytes) && bytes >= 0 ? null : 'A value has a whole number of bytes.';
}

function checkScanCount(count: number): string | null {
  return Number.isInteger(count) && count > 0 ? null : 'A scan returns at least one key.';
}

function checkSnapshot(state: SimState, seq: number | undefined): string | null {
  if (seq === undefined || state.snapshots.includes(seq)) return null;
  return `No snapshot is held at seq ${seq}.`;
}

function describeDuplicateSnapshot(state: SimState): string {
  return `A snapshot at seq ${state.seq} is held already.`;
}

function checkOperation(state: SimState, operation: Operation): string | null {
  const { kind, key, bytes, count } = operation;
  const bad = checkKey(state, key) ?? checkValueBytes(bytes);
  if (bad !== null) return bad;
  if (kind === 'scan') return checkScanCount(count) ?? checkClientIdle(state);
  return isWrite(operation) ? checkWritable(state) : checkClientIdle(state);
}

function checkNext(state: SimState, operations: number | undefined): string | null {
  if (operations !== undefined && !(Number.isInteger(operations) && operations > 0))
    return 'The client does a whole number of operations, at least one.';
  const waiting = checkClientIdle(state);
  if (waiting !== null) return waiting;
  const { config, workload } = state;
  const { operation } = nextOperation(config.workload, config.keys, workload);
  if (operation === null) return 'The workload is over.';
  return checkOperation(state, operation);
}
