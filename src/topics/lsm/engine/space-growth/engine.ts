import { createEngineTables } from '#core/engine-tables.ts';
import { formatInteger } from '#core/format.ts';
import { formatDecimalBytes } from '../sizes.ts';

export { formatDecimalBytes };

/** SSTable with the inclusive key range `from` to `to`. Keys are record numbers in write order. */
export interface GrowthTable {
  readonly number: number;
  readonly level: number;
  readonly from: number;
  readonly to: number;
  readonly bytes: number;
}

/** Net change of the tree in one round. */
export interface GrowthRound {
  /** Numbers of the removed files. */
  readonly removed: readonly number[];
  readonly added: readonly GrowthTable[];
  /** Bytes on disk after each version edit of the round. */
  readonly disk: readonly number[];
}

/**
 * Run recorded from the fast engine (`record.ts`). Each round appends `records` records, then
 * deletes every live one but the newest.
 */
export interface SpaceGrowthRun {
  readonly records: number;
  readonly recordBytes: number;
  readonly writeBufferBytes: number;
  /** Compaction threshold by level: a file count for level 0, bytes for the others. */
  readonly limits: readonly number[];
  readonly rounds: readonly GrowthRound[];
}

export interface SpaceGrowthState {
  readonly growth: SpaceGrowthRun;
  /** Number of completed rounds. */
  readonly round: number;
  /** Value of `round` at the last manual full compaction; 0 if there was none. */
  readonly lastFullCompactionRound: number;
  readonly files: readonly GrowthTable[];
  /** Bytes on disk after each version edit so far. */
  readonly diskBytesHistory: readonly number[];
}

/** `merge` is a round that compacted or moved files; `by-hand` is a manual full compaction. */
export type SpaceGrowthEvent = { readonly kind: 'round' | 'merge' | 'by-hand' };

const { engine } = createEngineTables<SpaceGrowthRun, SpaceGrowthState, SpaceGrowthEvent>();

/** Size of a one-record table less its record, as `compactRange` left it in a real store. */
const TABLE_OVERHEAD_BYTES = 205;
/**
 * Offset that keeps file numbers unique after a full compaction; exceeds the table count of a run.
 */
const FILE_NUMBER_STRIDE = 1000;

/**
 * Whether a table holds only tombstones, judged by size: about ten bytes per key, against thirty or
 * more with any records.
 */
export const isTombstoneOnly = ({ from, to, bytes }: GrowthTable): boolean =>
  bytes < 20 * (to - from + 1);

export const getDiskBytes = ({ diskBytesHistory }: SpaceGrowthState): number =>
  diskBytesHistory.at(-1) ?? 0;

/**
 * Runs a round. After a full compaction the recording restarts, since the store then grows like an
 * empty one; a real store did so to the byte, twice.
 */
function runRound(state: SpaceGrowthState): SpaceGrowthState {
  const { growth, round, lastFullCompactionRound } = state;
  const { removed, added, disk } = growth.rounds[round - lastFullCompactionRound]!;
  const [number, key] = [
    lastFullCompactionRound * FILE_NUMBER_STRIDE,
    lastFullCompactionRound * growth.records,
  ];
  const removedNumbers = new Set(removed.map((each) => each + number));
  const kept = state.files.filter((file) => !removedNumbers.has(file.number));
  const fresh = added.map((file) => ({
    ...file,
    number: file.number + number,
    from: file.from + key,
    to: file.to + key,
  }));
  const left = lastFullCompactionRound > 0 ? growth.recordBytes + TABLE_OVERHEAD_BYTES : 0;
  return {
    ...state,
    round: round + 1,
    files: [...kept, ...fresh].sort((a, b) => a.from - b.from || a.number - b.number),
    diskBytesHistory: [...state.diskBytesHistory, ...disk.map((bytes) => bytes + left)],
  };
}

/** Replaces all files by one that holds the single live record. */
function compactAll(state: SpaceGrowthState): SpaceGrowthState {
  const { growth, round } = state;
  const key = round * growth.records - 1;
  const bytes = growth.recordBytes + TABLE_OVERHEAD_BYTES;
  const file = { number: -round, level: 2, from: key, to: key, bytes };
  return {
    ...state,
    lastFullCompactionRound: round,
    files: [file],
    diskBytesHistory: [...state.diskBytesHistory, bytes],
  };
}

export const spaceGrowthEngine = engine({
  init: (growth) => ({
    growth,
    round: 0,
    lastFullCompactionRound: 0,
    files: [],
    diskBytesHistory: [],
  }),
  actions: {
    round: {
      refusal: ({ growth, round }) =>
        round < growth.rounds.length ? null : `The job ends after ${growth.rounds.length} rounds.`,
      label: ({ round }) => `Run round ${round + 1}`,
      apply(state) {
        const { removed } = state.growth.rounds[state.round - state.lastFullCompactionRound]!;
        const kind = removed.length > 0 ? 'merge' : 'round';
        return { state: runRound(state), events: [{ kind }] };
      },
    },
    'merge-all': {
      refusal: ({ round, lastFullCompactionRound }) =>
        round > lastFullCompactionRound ? null : 'There is nothing to compact.',
      label: () => 'Run a manual compaction',
      apply: (state) => ({ state: compactAll(state), events: [{ kind: 'by-hand' }] }),
    },
  },
  events: {
    merge: { mark: ['Compaction or trivial move', 'active'] },
    'by-hand': { mark: ['Manual compaction', 'accent'] },
  },
  stepSizes: { round: 'Round' },
  caption: formatCaption,
  invariants: {
    'files of a level do not overlap': ({ files }) => {
      for (const level of [1, 2, 3, 4, 5, 6]) {
        const levelFiles = files.filter((file) => file.level === level);
        const at = levelFiles.findIndex((file, i) => i > 0 && levelFiles[i - 1]!.to >= file.from);
        if (at > 0)
          return `Files ${levelFiles[at - 1]!.number} and ${levelFiles[at]!.number} overlap.`;
      }
      return null;
    },
  },
});

function formatCaption(state: SpaceGrowthState, [event]: readonly SpaceGrowthEvent[]): string {
  const { growth, round, lastFullCompactionRound } = state;
  const records = formatInteger(growth.records);
  if (round === 0)
    return `The store is empty. In each round, a job writes ${records} records and deletes all but one.`;
  if (event?.kind === 'by-hand')
    return 'A manual compaction drops all deleted records and their tombstones, which leaves 9 KB on disk.';
  const size = formatDecimalBytes(getDiskBytes(state));
  if (round < growth.rounds.length)
    return `Round ${round} writes and deletes ${records} records. The store uses ${size} for 9 KB of live data.`;
  const after = `After ${round} rounds the store uses ${size}`;
  if (growth.records * growth.recordBytes <= growth.writeBufferBytes)
    return `${after}. It stays small, because compaction merges the tombstones with their records.`;
  return lastFullCompactionRound > 0
    ? `${after}. It has grown again since the manual compaction.`
    : `${after}, because the tombstones are too small to trigger a compaction.`;
}

/** Default next action: the next round; `null` after the last. */
export const spaceGrowthCourse = ({ growth, round }: SpaceGrowthState): { type: 'round' } | null =>
  round < growth.rounds.length ? { type: 'round' } : null;
