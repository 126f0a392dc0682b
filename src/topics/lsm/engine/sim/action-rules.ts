import { nextOperation } from '../workloads/generate.ts';
import { hasBackgroundWork, isMergeComplete, needsCompaction } from './background.ts';
import { countLevel0Files, isWrite, needsRotation } from './client.ts';
import { describeKeySpace, nameKey } from './phrases.ts';
import { type Command, MAX_VALUE, type Operation, type SimAction, type SimState } from './types.ts';

/** Returns the rule that an action breaks, worded for the reader; `null` if it is legal. */
export function getRefusalReason(state: SimState, action: SimAction): string | null {
  if (action.type === 'recover')
    return state.isCrashed ? null : 'The store is running, so there is nothing to recover.';
  if (state.isCrashed)
    return 'The store has crashed. It must recover before it can do anything else.';
  if (action.type === 'advance-scan')
    return state.manual?.scan ? null : 'No range scan is in progress.';
  if (state.manual?.scan) return 'A range scan is in progress.';
  switch (action.type) {
    case 'put':
      return checkKey(state, action.key) ?? checkValueBytes(action.bytes) ?? checkWritable(state);
    case 'delete':
      return checkKey(state, action.key) ?? checkWritable(state);
    case 'insert':
      return state.pending?.stage === 'logged' ? null : 'No write is waiting in the WAL.';
    case 'acknowledge':
      return state.pending?.stage === 'inserted'
        ? null
        : 'No write is waiting for its acknowledgement.';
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
    case 'manual':
      return checkCommand(state, action.command);
    case 'write-randomly':
      return state.manual?.writesLeft ? checkWritable(state) : 'No random writes are left.';
    default:
      return checkBackgroundAction(state, action);
  }
}

function checkCommand(state: SimState, command: Command): string | null {
  switch (command.kind) {
    case 'put':
      return (
        checkKey(state, command.key) ?? checkValue(state, command.value) ?? checkWritable(state)
      );
    case 'delete':
      return checkKey(state, command.key) ?? checkWritable(state);
    case 'get':
      return checkKey(state, command.key) ?? checkClientIdle(state);
    case 'scan':
      return checkRange(state, command) ?? checkClientIdle(state) ?? checkNoJob(state);
    case 'random-writes':
      return checkKeys(state, command.keys ?? []) ?? checkWritable(state);
    case 'flush':
      return checkRotate(state);
    case 'compact-all':
      if (checkNoJob(state)) return checkNoJob(state);
      if (state.memtable.entries.length > 0) return checkRotate(state);
      if (state.counters.tableBytes > 0) return checkClientIdle(state);
      return 'The store is empty, so there is nothing to compact. Put a key first.';
    case 'snapshot':
      return getRefusalReason(state, { type: 'snapshot' });
    case 'release':
      return state.snapshots.length > 0 ? null : 'No snapshot is held, so take one first.';
    case 'crash':
      return null;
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
      return job?.kind === 'flush' ? 'The flush has already written its SSTable.' : null;
    case 'pick':
      if (job !== null) return 'One background job runs at a time, and one is running.';
      if (state.immutable !== null)
        return 'The immutable memtable is flushed before anything else.';
      return needsCompaction(state) ? null : 'No level needs a compaction: every score is below 1.';
    case 'merge':
      return checkMerge(state, action.entries);
    case 'install':
      if (job === null) return 'No flush or compaction is running.';
      if (job.kind === 'flush' || isMergeComplete(job)) return null;
      return `The compaction has ${job.totalEntries - job.readEntries} of ${job.totalEntries} entries left.`;
    case 'compact':
      if (hasBackgroundWork(state)) return null;
      if (needsRotation(state)) return checkRotate(state);
      return 'No memtable needs a flush, and no level needs a compaction.';
  }
}

function checkMerge({ job, immutable }: SimState, entries: number | 'all'): string | null {
  if (entries !== 'all' && !(Number.isInteger(entries) && entries > 0))
    return 'A compaction merges a whole number of entries, at least one.';
  if (job?.kind === 'flush') return 'The compaction waits until the flush is complete.';
  if (job === null) return 'Nothing to merge: no compaction has been picked.';
  if (job.decision.trivialMove)
    return 'This compaction is a trivial move, so there is nothing to merge.';
  if (isMergeComplete(job)) return 'Every entry has been merged: the outputs wait to be installed.';
  return immutable === null
    ? null
    : 'The immutable memtable is flushed before the compaction continues.';
}

function checkRotate(state: SimState): string | null {
  if (state.pending !== null) return 'The memtable cannot change while a write is in progress.';
  if (state.memtable.entries.length === 0)
    return 'The memtable is empty, so there is nothing to flush. Put a key first.';
  if (state.immutable !== null)
    return 'The previous memtable is still being flushed, so writes stall.';
  return checkLevel0Stop(state);
}

function checkLevel0Stop(state: SimState): string | null {
  const files = countLevel0Files(state);
  return files >= state.config.options.level0Stop
    ? `L0 has ${files} SSTables, so writes stall until a compaction finishes.`
    : null;
}

function checkClientIdle(state: SimState): string | null {
  return state.pending === null ? null : 'The client is waiting for an acknowledgement.';
}

function checkWritable(state: SimState): string | null {
  const waiting = checkClientIdle(state);
  if (waiting !== null || !needsRotation(state)) return waiting;
  return checkRotate(state) ?? 'The memtable is full, so it must be flushed first.';
}

function checkKey({ config }: SimState, key: number): string | null {
  return Number.isInteger(key) && key >= 0 && key < config.keys ? null : describeKeySpace(config);
}

const checkKeys = (state: SimState, keys: readonly number[]): string | null =>
  keys.map((key) => checkKey(state, key)).find(Boolean) ?? null;

function checkRange(state: SimState, { from, to }: Command & { kind: 'scan' }): string | null {
  if (!state.config.hasLetterKeys) return 'This preset has too many keys to draw a scan’s cursors.';
  const wrongKey = checkKeys(state, [from ?? 0, to ?? 0]);
  if (wrongKey || from === null || to === null || from <= to) return wrongKey;
  return `A scan runs in key order, and ${nameKey(state.config, from)} comes after ${nameKey(state.config, to)}.`;
}

const checkNoJob = ({ job, immutable }: SimState): string | null =>
  job || immutable ? 'A flush or compaction is still running.' : null;

const checkValue = ({ config }: SimState, value: number): string | null =>
  value <= MAX_VALUE + (config.valueNames?.length ?? 0) ? null : `The value ${value} has no name.`;

function checkValueBytes(bytes: number): string | null {
  return Number.isInteger(bytes) && bytes >= 0 ? null : 'A value has a whole number of bytes.';
}

function checkScanCount(count: number): string | null {
  return Number.isInteger(count) && count > 0 ? null : 'A scan returns at least one key.';
}

function checkSnapshot(state: SimState, seq: number | undefined): string | null {
  if (seq === undefined || state.snapshots.includes(seq)) return null;
  return `No snapshot is held at sequence number ${seq}.`;
}

function describeDuplicateSnapshot(state: SimState): string {
  return `A snapshot at sequence number ${state.seq} is already held.`;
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
