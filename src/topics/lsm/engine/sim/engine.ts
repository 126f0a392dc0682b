import { sum } from 'd3-array';
import { defineEngine, type Step } from '#core/engine.ts';
import { runToEnd, type SlicedTask, withoutProgress } from '#core/slices.ts';
import type { CompactPointers } from '../tree/types.ts';
import { NUM_LEVELS } from '../tree/types.ts';
import { createEmptyVersion } from '../tree/version.ts';
import { initWorkload } from '../workloads/generate.ts';
import { getRefusalReason } from './action-rules.ts';
import { simActions } from './actions.ts';
import {
  advanceMerge,
  hasBackgroundWork,
  installJob,
  isBackgroundDue,
  rotateMemTable,
  runBackgroundJob,
  startCompaction,
  startFlush,
} from './background.ts';
import { describeAction, formatCaption } from './captions.ts';
import {
  acknowledgeWrite,
  beginWrite,
  countLevel0Files,
  createNextEntry,
  insertPending,
  needsRotation,
  recordRead,
  runOperation,
  runOperations,
  type StepDraft,
  startOperation,
  takeOperation,
  traceGet,
  traceScan,
} from './client.ts';
import { NO_COUNTERS } from './counters.ts';
import { listEnabledActions } from './enabled.ts';
import { createLog, createMemTable } from './entries.ts';
import { invariants } from './invariants.ts';
import { applyCommand, getPendingAction, writeRandomly } from './manual.ts';
import { getMarkKind, getStepSize, MARK_KINDS, STEP_SIZES } from './marks.ts';
import { advanceScan } from './range-scan.ts';
import { crash, recover } from './recovery.ts';
import { releaseSnapshot, takeSnapshot } from './snapshots.ts';
import type { SimAction, SimConfig, SimEvent, SimState, Table } from './types.ts';

/** The simulated store: LevelDB's rules, one step at a time. */
export const simEngine = defineEngine<SimConfig, SimState, SimAction, SimEvent>({
  actions: simActions,
  init: (config, seed) => runToEnd(warmUp(config, seed)),
  initSliced: (config, seed) => withoutProgress(warmUp(config, seed)),
  enabled: listEnabledActions,
  refusalReason: getRefusalReason,
  step,
  // A preset's workload interleaves its writes with the background work.
  pendingAction: (state) => (state.manual ? getPendingAction(state) : null),
  caption: formatCaption,
  describe: describeAction,
  invariants,
  markKinds: MARK_KINDS,
  markKind: getMarkKind,
  stepSizes: STEP_SIZES,
  stepSize: getStepSize,
});

// A new LevelDB has used 1 and 2 for its first two MANIFESTs when it opens its first log.
const FIRST_LOG_NUMBER = 3;

/**
 * Runs operations and background jobs before the first frame, until the store is idle. Yields the
 * state after each job and each batch of operations.
 */
export function* warmUp(config: SimConfig, seed: number): SlicedTask<SimState, SimState> {
  const operations = config.warmUpOperations ?? 0;
  let state = createEmptyStore(config, seed);
  for (;;) {
    const busy = hasBackgroundWork(state) || needsRotation(state);
    const left = operations - state.workload.issued;
    if (!busy && left <= 0) return state;
    const next: SimAction = busy ? { type: 'compact' } : { type: 'next', operations: left };
    if (getRefusalReason(state, next) !== null) return state;
    state = step(state, next).state;
    yield state;
  }
}

function createEmptyStore(config: SimConfig, seed: number): SimState {
  const model = config.hasReferenceModel ? Array.from({ length: config.keys }, () => null) : null;
  return {
    config,
    clock: 0,
    backgroundClock: 0,
    workload: initWorkload(config.workload, config.keys, seed),
    seq: 0,
    nextFile: FIRST_LOG_NUMBER + 1,
    pending: null,
    wal: createLog(FIRST_LOG_NUMBER),
    memtable: createMemTable(config),
    immutable: null,
    version: createEmptyVersion<Table>(),
    pointers: Array.from({ length: NUM_LEVELS }, () => null) as CompactPointers<number>,
    snapshots: [],
    job: null,
    decision: null,
    lastRead: null,
    counters: NO_COUNTERS,
    stall: 'none',
    isCrashed: false,
    acknowledged: model,
    snapshotModels: model === null ? null : [],
  };
}

function step(state: SimState, action: SimAction): Step<SimState, SimEvent> {
  const draft: StepDraft = { state, events: [] };
  applyAction(draft, action);
  return { state: updateDerivedState(draft.state), events: draft.events };
}

function applyAction(draft: StepDraft, action: SimAction): void {
  const { state } = draft;
  switch (action.type) {
    case 'put':
      beginWrite(draft, createNextEntry(state, 'put', action.key, action.bytes));
      return;
    case 'delete':
      beginWrite(draft, createNextEntry(state, 'delete', action.key, 0));
      return;
    case 'insert':
      insertPending(draft);
      return;
    case 'acknowledge':
      acknowledgeWrite(draft);
      return;
    case 'get':
      recordRead(draft, traceGet(state, action.key, action.snapshot ?? null));
      return;
    case 'scan':
      recordRead(draft, traceScan(state, action.key, action.count));
      return;
    case 'operate':
      runOperation(draft, action.operation);
      return;
    case 'next':
      if (action.operations === undefined) startOperation(draft, takeOperation(draft));
      else runOperations(draft, action.operations, isBackgroundDue);
      return;
    case 'snapshot':
      takeSnapshot(draft);
      return;
    case 'release':
      releaseSnapshot(draft, action.seq);
      return;
    case 'rotate':
      rotateMemTable(draft);
      return;
    case 'flush':
      startFlush(draft);
      return;
    case 'pick':
      startCompaction(draft);
      return;
    case 'merge':
      advanceMerge(draft, action.entries);
      return;
    case 'install':
      installJob(draft);
      return;
    case 'compact':
      runBackgroundJob(draft);
      return;
    case 'crash':
      crash(draft);
      return;
    case 'recover':
      recover(draft);
      return;
    case 'manual':
      applyCommand(draft, action.command);
      return;
    case 'write-randomly':
      writeRandomly(draft);
      return;
    case 'advance-scan':
      advanceScan(draft);
      return;
  }
}

/** Recomputes the stall condition and the peak disk usage. */
function updateDerivedState(state: SimState): SimState {
  const stall = getStallCondition(state);
  const peak = state.counters.tableBytes + unfinishedBytes(state);
  const higher = peak > state.counters.peakBytes;
  if (!higher && stall === state.stall) return state;
  const counters = higher ? { ...state.counters, peakBytes: peak } : state.counters;
  return { ...state, stall, counters };
}

function getStallCondition(state: SimState): SimState['stall'] {
  if (state.isCrashed) return 'none';
  const files = countLevel0Files(state);
  const { level0Slowdown, level0Stop } = state.config.options;
  if (needsRotation(state) && (state.immutable !== null || files >= level0Stop)) return 'stop';
  return files >= level0Slowdown ? 'slowdown' : 'none';
}

/** Bytes of tables that are written or being written, and not part of the tree yet. */
function unfinishedBytes({ job }: SimState): number {
  if (job === null) return 0;
  const merging = job.kind === 'flush' ? job.pausedCompaction : job;
  const flushing = job.kind === 'flush' ? job.table.bytes : 0;
  if (merging === null) return flushing;
  const finished = sum(merging.outputs, ({ bytes }) => bytes);
  return flushing + finished + merging.openBytes;
}
