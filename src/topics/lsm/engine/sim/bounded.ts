import type { Engine } from '#core/engine.ts';
import { simEngine } from './engine.ts';
import type {
  CompactionJob,
  Entry,
  SimAction,
  SimConfig,
  SimEvent,
  SimState,
  Table,
} from './types.ts';

/** Limits that make the state space finite. */
export interface SearchBounds {
  /** Maximum number of puts and deletes. */
  readonly writes: number;
  /** Maximum number of snapshots held at once. */
  readonly snapshots: number;
  /** Whether crashes are explored. */
  readonly crashes: boolean;
}

/**
 * The simulator with a bounded client, for exhaustive search. Reads are left
 * out, for they change nothing and the invariants read every key anyway, and
 * so are the actions that only do several others at once.
 */
export function createBoundedEngine(
  bounds: SearchBounds,
): Engine<SimConfig, SimState, SimAction, SimEvent> {
  const isAllowed = (state: SimState, action: SimAction): boolean => {
    switch (action.type) {
      case 'get':
      case 'scan':
      case 'next':
      case 'compact':
        return false;
      case 'put':
      case 'delete':
      case 'operate':
        return state.seq < bounds.writes;
      case 'crash':
        return bounds.crashes;
      case 'snapshot':
        return state.snapshots.length < bounds.snapshots;
      case 'merge':
        return action.entries !== 'all' || mergesInOneStep(state);
      default:
        return true;
    }
  };
  return {
    ...simEngine,
    enabled: (state) => simEngine.enabled(state).filter((action) => isAllowed(state, action)),
  };
}

/** Beyond entry grain, a merge is one action. */
function mergesInOneStep({ config }: SimState): boolean {
  return config.grain !== 'entry';
}

/**
 * Returns a key for deduplicating states. It ignores clocks, counters, the last read and pick, and
 * file numbers beyond their order.
 */
export function getStateKey(state: SimState): string {
  const { version, job, immutable, pending } = state;
  const ranks = rankFilesByAge(state);
  const file = (table: Table) => `${ranks.get(table.number)}=${serializeEntries(table.entries)}`;
  const parts = [
    state.isCrashed ? 'down' : 'up',
    state.seq,
    pending === null ? '' : `${pending.stage} ${serializeEntries([pending.entry])}`,
    serializeEntries(state.wal.entries),
    serializeEntries(state.memtable.entries),
    immutable === null
      ? ''
      : `${serializeEntries(immutable.wal.entries)}/${serializeEntries(immutable.memtable.entries)}`,
    version.levels.map((files) => files.map(file).join(' ')).join('|'),
    state.pointers.map((pointer) => (pointer === null ? '' : `${pointer.user}.${pointer.seq}`)),
    state.snapshots,
    serializeSeqs(state.acknowledged),
    (state.snapshotModels ?? []).map(serializeSeqs).join('/'),
    job === null
      ? ''
      : job.kind === 'flush'
        ? serializeFlush(state, ranks)
        : serializeCompaction(job, ranks),
  ];
  return parts.join(';');
}

/** Maps each file number to its rank, oldest first. */
function rankFilesByAge({ version, job }: SimState): Map<number, number> {
  const merging = job?.kind === 'flush' ? job.pausedCompaction : job;
  const numbers = [
    ...version.levels.flat(),
    ...(merging?.outputs ?? []),
    ...(job?.kind === 'flush' ? [job.table] : []),
  ].map(({ number }) => number);
  if (merging?.openFileNumber != null) numbers.push(merging.openFileNumber);
  numbers.sort((a, b) => a - b);
  return new Map(numbers.map((number, age) => [number, age]));
}

function serializeFlush({ job }: SimState, ranks: Map<number, number>): string {
  if (job?.kind !== 'flush') return '';
  const paused =
    job.pausedCompaction === null ? '' : serializeCompaction(job.pausedCompaction, ranks);
  return `flush ${ranks.get(job.table.number)}@${job.level} ${paused}`;
}

function serializeCompaction(job: CompactionJob, ranks: Map<number, number>): string {
  const { decision, cursors, outputs, openEntries } = job;
  const named = (tables: readonly Table[]) => tables.map(({ number }) => ranks.get(number));
  return [
    `merge@${decision.level}`,
    decision.inputs.map(named).join('+'),
    job.version.levels.map(named).join('|'),
    cursors,
    outputs
      .map(({ number, entries }) => `${ranks.get(number)}=${serializeEntries(entries)}`)
      .join(' '),
    `${job.openFileNumber === null ? '' : ranks.get(job.openFileNumber)}=${serializeEntries(openEntries)}`,
    job.oldestSnapshot,
    job.grandparentIndex,
    job.grandparentBytes,
    job.seenKey,
    `${job.previousKey}.${job.previousSeq}`,
  ].join(' ');
}

function serializeEntries(entries: readonly Entry[]): string {
  return entries
    .map(({ key, seq, type, bytes }) => `${key}.${seq}${type === 'put' ? bytes : 'x'}`)
    .join(',');
}

function serializeSeqs(model: readonly (Entry | null)[] | null): string {
  return (model ?? []).map((entry) => entry?.seq ?? 0).join(',');
}
