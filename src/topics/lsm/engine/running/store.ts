import { drawInt, type RandomState, seedRandom } from '#core/random.ts';
import type { SlicedTask } from '#core/slices.ts';
import { type FastRun, hasBackgroundWork } from '../fast/state.ts';
import {
  measureHeld,
  measureWritten,
  RECORD_BYTES,
  runUntil,
  startStore,
  toMB,
  type Write,
  type Written,
} from './disk.ts';

/** A service that overwrites random keys of a store at a steady rate, and can delete the even ones. */

/** Time of the store in one tick. */
const TICK_MICROS = 100_000;
export const USUAL_RATE = 10;
/** The store first runs at the usual rate until its levels have their lasting sizes. */
const WARM_UP_TICKS = 200;
/** Longest time over which rates are averaged. */
const WINDOW_TICKS = 100;
/** The deletes are sent one after another, and take this long in all. */
const DELETING_MICROS = 600_000;
/** Shares no factor with the number of keys, so that its multiples visit all in a scattered order. */
const STRIDE = 77;

export type Deletion =
  | { readonly phase: 'none' | 'waiting' }
  /** `heldBefore` is in megabytes; `null` if the keys were already gone at the start. */
  | { readonly phase: 'deleting'; readonly left: number; readonly heldBefore: number }
  | { readonly phase: 'done'; readonly heldBefore: number | null };

export interface Store {
  readonly run: FastRun;
  readonly random: RandomState;
  /** Number of ticks, including those of the warm-up. */
  readonly age: number;
  /** Rate at which the service tries to write, in MB/s. */
  readonly rate: number;
  readonly deletion: Deletion;
  /** Age at which a write was last delayed at this rate; `null` if none was. */
  readonly stalledAt: number | null;
  /** Totals after each of the latest ticks at this rate, oldest first. */
  readonly recent: readonly (Written & { readonly micros: number })[];
}

/** Runs a store for a tick. This changes its `run` in place. */
export function runTick(store: Store): Store {
  const { run, rate } = store;
  const { keys } = run.config;
  let { random, deletion } = store;
  // The deletes wait for an idle store, in which no other work changes its size.
  if (deletion.phase === 'waiting' && !hasBackgroundWork(run))
    deletion = { phase: 'deleting', left: keys / 2, heldBefore: measureHeld(run) };

  function takeWrite(): Write | null {
    if (deletion.phase === 'deleting') {
      const { heldBefore } = deletion;
      const left = deletion.left - 1;
      deletion = left > 0 ? { phase: 'deleting', left, heldBefore } : { phase: 'done', heldBefore };
      const micros = (2 * DELETING_MICROS) / keys;
      return { key: (2 * left * STRIDE) % keys, isPut: false, micros };
    }
    if (rate === 0) return null;
    const [drawn, next] = drawInt(random, 0, keys - 1);
    random = next;
    // The first writes fill the store.
    const key = run.seq < keys ? (run.seq * STRIDE) % keys : drawn;
    const micros = (1e6 * toMB(run, RECORD_BYTES)) / rate;
    return { key: deletion.phase === 'done' ? key | 1 : key, isPut: true, micros };
  }

  const age = store.age + 1;
  const { stallMicros } = run.counters;
  runUntil(run, age * TICK_MICROS, takeWrite);
  const stalledAt = run.counters.stallMicros > stallMicros ? age : store.stalledAt;
  // The first stall ends the time in which L0 could absorb the excess, and starts a new measurement.
  const kept = store.stalledAt === null && stalledAt !== null ? 1 : WINDOW_TICKS;
  const recent = [...store.recent.slice(-kept), { ...measureWritten(run), micros: run.clock }];
  return { run, random, age, rate, deletion, stalledAt, recent };
}

/** Creates a store that has run for a while. `hasHalf`: whether it has only the odd keys. */
export function* warmUp(scale: number, seed: number, hasHalf = false): SlicedTask<void, Store> {
  let store: Store = {
    run: startStore(scale),
    random: seedRandom(seed),
    age: 0,
    rate: USUAL_RATE,
    deletion: hasHalf ? { phase: 'done', heldBefore: null } : { phase: 'none' },
    stalledAt: null,
    recent: [],
  };
  for (; store.age < WARM_UP_TICKS; yield) store = runTick(store);
  return store;
}

/** Changes the service's rate, and starts a new measurement. Writing again calls off waiting deletes. */
export function setRate(store: Store, rate: number): Store {
  if (rate === store.rate) return store;
  const deletion: Deletion =
    store.deletion.phase === 'waiting' ? { phase: 'none' } : store.deletion;
  return { ...store, rate, deletion, stalledAt: null, recent: store.recent.slice(-1) };
}

export interface Rates extends Written {
  readonly disk: number;
}

/** Returns the mean rates since the last change of rate or the first stall after it, in MB/s. */
export function measureRates({ recent, rate }: Store): Rates {
  // A store that has stopped is not in a steady state, so only its latest tick counts.
  const window = rate === 0 ? recent.slice(-2) : recent;
  const [first, last] = [window[0]!, window.at(-1)!];
  const seconds = Math.max(1, last.micros - first.micros) / 1e6;
  const getRate = (name: keyof Written): number => Math.max(0, last[name] - first[name]) / seconds;
  const [log, flush, compaction] = [getRate('log'), getRate('flush'), getRate('compaction')];
  return { client: getRate('client'), log, flush, compaction, disk: log + flush + compaction };
}
