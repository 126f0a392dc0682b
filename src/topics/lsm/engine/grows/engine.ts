import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { formatInteger } from '../../../../lab/format.ts';
import { megabytes } from '../sizes.ts';

export { megabytes };

/** A table; its keys are numbers of records, in the order in which they were written. */
export interface GrownFile {
  readonly number: number;
  readonly level: number;
  readonly from: number;
  readonly to: number;
  readonly bytes: number;
}

/** What a round changed, and the bytes on disk after each flush and merge in it. */
export interface GrownRound {
  readonly removed: readonly number[];
  readonly added: readonly GrownFile[];
  readonly disk: readonly number[];
}

/**
 * A store that a job writes to in rounds: each appends `records`, then deletes all that is alive
 * but the newest. Recorded from the fast engine (`record.ts`).
 */
export interface Growth {
  readonly records: number;
  readonly recordBytes: number;
  readonly writeBufferBytes: number;
  /** What each level holds before it is merged: files in level 0, bytes in the others. */
  readonly limits: readonly number[];
  readonly rounds: readonly GrownRound[];
}

export interface GrownState {
  readonly growth: Growth;
  /** Rounds that are over, and how many of them were before everything was last merged by hand. */
  readonly round: number;
  readonly merged: number;
  readonly files: readonly GrownFile[];
  /** Bytes on disk, from the beginning. */
  readonly disk: readonly number[];
}

export type GrownEvent = { readonly kind: 'round' | 'merge' | 'by-hand' };

const { engine } = createEngineTables<Growth, GrownState, GrownEvent>();

/** What a table takes besides its one record, as `compactRange` left it in a real store. */
const TABLE_BYTES = 205;
/** More than the tables of a run, so that those of another beside them have numbers of their own. */
const NUMBERS = 1000;

/** A delete takes some ten bytes; with any records in it, a file takes thirty or more for a key. */
export const holdsDeletes = ({ from, to, bytes }: GrownFile): boolean =>
  bytes < 20 * (to - from + 1);

export const bytesOn = ({ disk }: GrownState): number => disk.at(-1) ?? 0;

/**
 * Runs a round. To new records a store in which everything has been merged is an empty one, so it
 * grows as it did from the beginning; a real store did so to the byte, twice.
 */
function runRound(state: GrownState): GrownState {
  const { growth, round, merged } = state;
  const { removed, added, disk } = growth.rounds[round - merged]!;
  const [number, key] = [merged * NUMBERS, merged * growth.records];
  const gone = new Set(removed.map((each) => each + number));
  const kept = state.files.filter((file) => !gone.has(file.number));
  const fresh = added.map((file) => ({
    ...file,
    number: file.number + number,
    from: file.from + key,
    to: file.to + key,
  }));
  const left = merged > 0 ? growth.recordBytes + TABLE_BYTES : 0;
  return {
    ...state,
    round: round + 1,
    files: [...kept, ...fresh].sort((a, b) => a.from - b.from || a.number - b.number),
    disk: [...state.disk, ...disk.map((bytes) => bytes + left)],
  };
}

/** One file is left, with the one record that is alive. */
function mergeAll(state: GrownState): GrownState {
  const { growth, round } = state;
  const key = round * growth.records - 1;
  const bytes = growth.recordBytes + TABLE_BYTES;
  const file = { number: -round, level: 2, from: key, to: key, bytes };
  return { ...state, merged: round, files: [file], disk: [...state.disk, bytes] };
}

export const growingEngine = engine({
  init: (growth) => ({ growth, round: 0, merged: 0, files: [], disk: [] }),
  actions: {
    round: {
      refusal: ({ growth, round }) =>
        round < growth.rounds.length ? null : `The job ends after ${growth.rounds.length} rounds.`,
      label: ({ round }) => `Run round ${round + 1}`,
      apply(state) {
        const { removed } = state.growth.rounds[state.round - state.merged]!;
        const kind = removed.length > 0 ? 'merge' : 'round';
        return { state: runRound(state), events: [{ kind }] };
      },
    },
    'merge-all': {
      refusal: ({ round, merged }) => (round > merged ? null : 'There is nothing to merge.'),
      label: () => 'Merge everything by hand',
      apply: (state) => ({ state: mergeAll(state), events: [{ kind: 'by-hand' }] }),
    },
  },
  events: {
    merge: { mark: ['Files merged or moved down', 'active'] },
    'by-hand': { mark: ['Merged by hand', 'accent'] },
  },
  stepSizes: { round: 'Round' },
  caption: captionOf,
  invariants: {
    'files of a level do not overlap': ({ files }) => {
      for (const level of [1, 2, 3, 4, 5, 6]) {
        const own = files.filter((file) => file.level === level);
        const at = own.findIndex((file, i) => i > 0 && own[i - 1]!.to >= file.from);
        if (at > 0) return `Files ${own[at - 1]!.number} and ${own[at]!.number} overlap.`;
      }
      return null;
    },
  },
});

function captionOf(state: GrownState, [event]: readonly GrownEvent[]): string {
  const { growth, round, merged } = state;
  const records = formatInteger(growth.records);
  if (round === 0)
    return `An empty store. Each round will write ${records} records, and delete all but one.`;
  if (event?.kind === 'by-hand')
    return 'Everything is merged by hand. What was deleted is gone, and 9 KB are on disk.';
  const size = `${megabytes(bytesOn(state))} are on disk, for 9 KB alive.`;
  if (round < growth.rounds.length)
    return `Round ${round}: ${records} records are written, and all but one deleted. ${size}`;
  const after = `After ${round} rounds ${size}`;
  if (growth.records * growth.recordBytes <= growth.writeBufferBytes)
    return `${after} It grows no more: a round fits into one memtable, so records and their deletes stay close together, and leave together.`;
  return merged > 0
    ? `${after} It has grown again since everything was merged by hand.`
    : `${after} Only a full level sends its files down, and the deletes never fill level 1. So what they should erase stays below.`;
}

/** A run's own course: round after round. */
export const growingCourse = ({ growth, round }: GrownState): { type: 'round' } | null =>
  round < growth.rounds.length ? { type: 'round' } : null;
