import { range } from 'd3-array';
import { drawInt } from '#core/random.ts';
import { getRefusalReason } from './action-rules.ts';
import { RANDOM_WRITE_COUNT } from './actions.ts';
import { hasBackgroundWork, rotateMemTable, startCompaction } from './background.ts';
import {
  beginWrite,
  createNextEntry,
  finishWrite,
  needsRotation,
  recordRead,
  type StepDraft,
  traceGet,
} from './client.ts';
import { getBackgroundAction } from './course.ts';
import { compareEntries, getValueBytes } from './entries.ts';
import { listInputTables } from './merge.ts';
import { startScan } from './range-scan.ts';
import { lookUp } from './read.ts';
import { crash } from './recovery.ts';
import { releaseSnapshot, takeSnapshot } from './snapshots.ts';
import type { Command, CompactionJob, Entry, ManualControl, SimAction, SimState } from './types.ts';

/** The reader's commands, and the work that the store does after each. */

/** Number of letter keys to which random writes go in the links of earlier releases. */
const RANDOM_LETTER_KEYS = 12;

/** Starts a command. `getPendingAction` lists the steps that finish it. */
export function applyCommand(draft: StepDraft, command: Command): void {
  const { kind } = command;
  const before = draft.state.manual;
  // A read or a snapshot does not interrupt the previous command.
  const manual =
    ['get', 'scan', 'snapshot', 'release'].includes(kind) && before
      ? before
      : {
          command: kind,
          writesLeft: kind === 'random-writes' ? RANDOM_WRITE_COUNT : 0,
          isCompactingAll: kind === 'compact-all',
          random: before?.random ?? draft.state.workload.random,
        };
  const state = { ...draft.state, manual };
  draft.state = state;
  switch (command.kind) {
    case 'put':
      write(draft, { ...createPut(state, command.key), value: command.value });
      return;
    case 'delete':
      write(draft, createNextEntry(state, 'delete', command.key, 0));
      return;
    case 'get':
      recordRead(draft, traceGet(state, command.key, null));
      return;
    case 'scan':
      startScan(draft, command);
      return;
    case 'random-writes':
      if (command.keys) draft.state = { ...state, manual: { ...manual, drawnKeys: command.keys } };
      else if (command.usesAllKeys) draft.state = { ...state, manual: drawKeys(state, manual) };
      writeRandomly(draft);
      return;
    case 'flush':
      rotateMemTable(draft);
      return;
    case 'compact-all':
      if (state.memtable.entries.length > 0) rotateMemTable(draft);
      else startCompaction(draft);
      return;
    case 'snapshot':
      takeSnapshot(draft);
      return;
    case 'release':
      releaseSnapshot(draft, state.snapshots[0]!);
      return;
    case 'crash':
      crash(draft);
      return;
  }
}

const createPut = (state: SimState, key: number): Entry =>
  createNextEntry(state, 'put', key, getValueBytes(state.config));

function write(draft: StepDraft, entry: Entry): void {
  beginWrite(draft, entry);
  finishWrite(draft);
}

/** Lists the keys of random writes. A key with a tombstone is left alone, so that it can be followed. */
function listRandomKeys(state: SimState): readonly number[] {
  const { keys, hasLetterKeys } = state.config;
  const all = range(hasLetterKeys ? Math.min(keys, RANDOM_LETTER_KEYS) : keys);
  const undeleted = all.filter((key) => lookUp(state, key, state.seq)?.type !== 'delete');
  return undeleted.length > 0 ? undeleted : all;
}

/**
 * Draws the keys of all random writes, without repeating one before each has had its turn. They do
 * not depend on the store's settings, so that another strategy gets the same writes. A key that the
 * client has deleted is left alone, so that its tombstone can be followed.
 */
function drawKeys({ config, acknowledged }: SimState, manual: ManualControl): ManualControl {
  const all = range(config.keys);
  const undeleted = all.filter((key) => acknowledged?.[key]?.type !== 'delete');
  const drawnKeys: number[] = [];
  let [pool, random] = [[] as number[], manual.random];
  while (drawnKeys.length < manual.writesLeft) {
    if (pool.length === 0) pool = [...(undeleted.length > 0 ? undeleted : all)];
    const [index, next] = drawInt(random, 0, pool.length - 1);
    drawnKeys.push(...pool.splice(index, 1));
    random = next;
  }
  return { ...manual, drawnKeys, random };
}

/** Puts random keys until the memtable is full or no writes are left. */
export function writeRandomly(draft: StepDraft): void {
  const manual = draft.state.manual!;
  const keys = manual.drawnKeys ? [] : listRandomKeys(draft.state);
  const steps: StepDraft = { state: draft.state, events: [] };
  let { writesLeft, random } = manual;
  do {
    let key = manual.drawnKeys?.at(-writesLeft);
    if (key === undefined) {
      const [index, next] = drawInt(random, 0, keys.length - 1);
      [key, random] = [keys[index]!, next];
    }
    write(steps, createPut(steps.state, key));
    writesLeft -= 1;
  } while (writesLeft > 0 && !needsRotation(steps.state));
  draft.events.push({
    kind: 'batch',
    puts: manual.writesLeft - writesLeft,
    deletes: 0,
    reads: 0,
    slowdowns: steps.state.counters.slowdowns - draft.state.counters.slowdowns,
    ended: needsRotation(steps.state) ? 'full' : 'count',
  });
  draft.state = { ...steps.state, manual: { ...manual, writesLeft, random } };
}

/**
 * Returns the next step of the work in progress; `null` if the store is idle. Background work ends
 * before the next write. Between random writes it takes larger steps.
 */
export function getPendingAction(state: SimState): SimAction | null {
  const { isCrashed, pending, job, immutable, manual } = state;
  if (isCrashed) return { type: 'recover' };
  if (manual?.scan) return { type: 'advance-scan' };
  if (pending !== null) return { type: pending.stage === 'logged' ? 'insert' : 'acknowledge' };
  const isCoarse = manual?.command === 'random-writes';
  if (needsRotation(state) && getRefusalReason(state, { type: 'rotate' }) === null)
    return { type: isCoarse && job === null && immutable === null ? 'compact' : 'rotate' };
  if (!hasBackgroundWork(state)) return manual?.writesLeft ? { type: 'write-randomly' } : null;
  const action = getBackgroundAction(state);
  if (action?.type !== 'merge' || !isCoarse) return action;
  return { type: 'merge', entries: Math.max(1, countEntriesBeforeTombstone(job as CompactionJob)) };
}

/** Counts the entries that a compaction merges before its next tombstone, or else its end. */
function countEntriesBeforeTombstone({ decision, cursors }: CompactionJob): number {
  const left = listInputTables(decision)
    .flatMap(({ entries }, input) => entries.slice(cursors[input]))
    .sort(compareEntries);
  const index = left.findIndex(({ type }) => type === 'delete');
  return index < 0 ? left.length : index;
}
