import * as v from 'valibot';
import { type ActionOf, actionSchema } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import { megabytes } from '../grows/engine.ts';
import type { StoreName } from '../others/stores.ts';
import { type Standing, standingOf } from './standing.ts';

/** A table and the keys that it reaches over, as shares of all. */
export interface RacedFile {
  readonly number: number;
  readonly level: number;
  readonly bytes: number;
  readonly from: number;
  readonly to: number;
}

/** Something that a store finished: a flush, a merge, a move or a deletion of whole files. */
export interface LaneEdit {
  /** Bytes that the client had written by then, and when a merge began. */
  readonly at: number;
  readonly begun?: number;
  readonly removed: readonly number[];
  readonly added: readonly RacedFile[];
  /** Bytes of tables that it wrote. */
  readonly written: number;
  /** Keys that are gone since then, though nobody deleted them. */
  readonly lost?: number;
  /** Simulated milliseconds that writes have waited by then: all of them, and the longest. */
  readonly waits?: Waits;
}

export interface Waits {
  readonly all: number;
  readonly longest: number;
}

export interface Lane {
  readonly store: StoreName;
  readonly edits: readonly LaneEdit[];
  /** The run's own counters at its end, in bytes: written to tables, on disk, and at most on disk. */
  readonly counters: {
    readonly written: number;
    readonly tableBytes: number;
    readonly peakBytes: number;
  };
}

/** One load, and what became of it under each store (`record.ts`). */
export interface Race {
  /** What the client does, such as “random overwrites”. */
  readonly load: string;
  /** What the captions compare: the most that was on disk, or all that was written. */
  readonly by: 'peak' | 'written';
  readonly keys: number;
  /** Of all that the client writes, and of what it could read in the end. */
  readonly bytes: number;
  readonly alive: number;
  /** Client bytes from one frame to the next. */
  readonly step: number;
  readonly lanes: readonly Lane[];
}

export interface RaceState {
  readonly race: Race;
  /** Bytes that the client has written. */
  readonly at: number;
}

type RaceEvent = { readonly kind: 'written' | 'merging' };

const actions = v.variant('type', [actionSchema('write')]);
type RaceAction = ActionOf<typeof actions>;

export const STORE_TITLES: Readonly<Record<StoreName, string>> = {
  leveled: 'Leveled',
  lazy: 'Lazy leveling',
  universal: 'Universal',
  'size-tiered': 'Size-tiered',
  fifo: 'FIFO',
  'b-tree': 'B-tree',
  bitcask: 'Bitcask',
  jungle: 'Jungle',
};

export const standings = ({ race, at }: RaceState): readonly Standing[] =>
  race.lanes.map((lane) => standingOf(lane, at));

/** Why a store costs what it costs, after its name. */
const BECAUSE: Readonly<Record<StoreName, string>> = {
  leveled: 'merges a few files at a time',
  lazy: 'writes its one large file anew each time',
  universal: 'merges everything from time to time',
  'size-tiered': 'lets files gather before it merges them',
  fifo: 'never merges',
  'b-tree': 'writes whole pages',
  bitcask: 'copies only what old files have alive',
  jungle: 'appends to its tables',
};

/** So many times what is alive: a merge that reads as much is one of nearly everything. */
const LARGE = 1.3;

/** Jungle appends to its old files, so that none has to wait for a new one to be whole. */
const isLarge = ({ store, merging }: Standing, { alive }: Race): boolean =>
  store !== 'jungle' && merging !== null && merging.reads > LARGE * alive;

/** The stores that a frame's caption is about: one that merges all it has, or two that differ most. */
export function toldOf(state: RaceState, all = standings(state)): readonly Standing[] {
  const large = all.find((each) => isLarge(each, state.race));
  if (large) return [large];
  const merging = all.filter(({ store }) => store !== 'fifo');
  const { by } = state.race;
  const most = merging.reduce((a, b) => (b[by] > a[by] ? b : a));
  const least = merging.reduce((a, b) => (b[by] < a[by] ? b : a));
  return most === least ? [] : [most, least];
}

export const raceEngine = defineEngine<Race, RaceState, RaceAction, RaceEvent>({
  actions,
  init: (race) => ({ race, at: 0 }),
  enabled: ({ race, at }) => (at < race.bytes ? [{ type: 'write' }] : []),
  refusalReason: ({ race, at }) =>
    at < race.bytes ? null : `The client stops after ${megabytes(race.bytes)}.`,
  step({ race, at }) {
    const state = { race, at: Math.min(race.bytes, at + race.step) };
    const large = standings(state).some((each) => isLarge(each, race));
    return { state, events: [{ kind: large ? 'merging' : 'written' }] };
  },
  caption: captionOf,
  describe: ({ race }) => `Write ${megabytes(race.step)} more`,
  invariants: {
    'what is alive fits on the disk': ({ race, at }) => {
      const short = at < race.bytes ? [] : standings({ race, at }).filter((s) => s.disk === 0);
      return short[0] ? `${STORE_TITLES[short[0].store]} has nothing on disk.` : null;
    },
  },
  markKinds: [{ id: 'merging', label: 'A store merges all that it has', tone: 'active' }],
  markKind: ([event]) => (event?.kind === 'merging' ? event.kind : null),
  stepSizes: [{ id: 'write', label: 'A few megabytes' }],
  stepSize: () => 0,
});

function captionOf(state: RaceState): string {
  const { race, at } = state;
  if (at === 0)
    return `${race.lanes.length} empty stores. Each will get the same ${megabytes(race.bytes)} of ${race.load}.`;
  const [first, second] = toldOf(state);
  if (!first) return 'The first records are still in memory.';
  if (first.merging && !second) {
    const { reads, writes } = first.merging;
    return `${STORE_TITLES[first.store]} merges ${megabytes(reads)} at once. Its old files stay until the new ones are whole, which takes ${megabytes(writes)} more so far.`;
  }
  const why = ({ store }: Standing) => `${STORE_TITLES[store]} ${BECAUSE[store]}`;
  const times = ({ written }: Standing) => `${(written / at).toFixed(1)} times`;
  return `${why(first)}: ${megabytes(first.peak)} at most, each byte written ${times(first)}. ${why(second!)}: ${megabytes(second!.peak)}, and ${times(second!)}.`;
}

export const raceCourse = ({ race, at }: RaceState): RaceAction | null =>
  at < race.bytes ? { type: 'write' } : null;
