import {
  BreadthFirstSearch,
  type CheckProgress,
  type CheckResult,
  type SearchLimits,
} from '../../../../lab/packed/breadth-first.ts';
import { type BitLayout, createLayout, pack, unpack } from '../../../../lab/packed/layout.ts';
import type { SlicedTask } from '../../../../lab/slices.ts';
import { raftEngine } from '../engine.ts';
import { INVARIANT_IDS, INVARIANTS, type InvariantId } from '../invariants.ts';
import { isLate } from '../menu.ts';
import type { RaftAction, RaftConfig, RaftState } from '../types.ts';
import { BROKEN } from './breach.ts';
import { Fields } from './fields.ts';
import { type Heard, Moves } from './moves.ts';
import { canonicaliser } from './symmetry.ts';
import { tidier } from './tidy.ts';

export interface CheckOptions extends SearchLimits, Heard {
  /** Count states that differ in names of servers alone as one. */
  readonly symmetry?: boolean;
  /** Throw away messages that nobody will ever take. */
  readonly tidy?: boolean;
  /** What to look for; all that there is unless told. */
  readonly invariants?: readonly InvariantId[];
  /** The state to begin at, where that is not the first one. */
  readonly from?: RaftState;
}

/**
 * Breadth-first search over every state of a board. The first violation found is a shortest one,
 * and it is replayed on the plain engine, which has to agree, move by move. Throws a `RangeError`
 * where the board's states cannot be packed.
 */
export function* packedSearch(
  config: RaftConfig,
  options: CheckOptions = {},
): SlicedTask<CheckProgress, CheckResult<RaftAction>> {
  if (config.members && config.broken === 'stamp-anew') {
    throw new RangeError('Where members change, no term is put on an entry anew.');
  }
  const fields = new Fields(config);
  const layout = createLayout(fields.widths);
  if (layout === null) throw new RangeError('The logs of such a board are too long to be packed.');
  const expander = new Expander(fields, layout, options);
  const start = options.from ?? raftEngine.init(config, 0);
  const first = new Int32Array(layout.wordCount);
  expander.write(start, first);
  const search = new BreadthFirstSearch(layout.wordCount, first, options);
  yield* search.run((states) => expander.expand(states));
  const enabled = (state: RaftState) =>
    raftEngine.enabled(state).filter((action) => options.late !== false || !isLate(state, action));
  const plain = { ...raftEngine, enabled };
  const way = search.tracePath(plain, start, (state, key) => expander.write(state, key));
  return {
    ...search.result(),
    violation: way && { ...breachOf(way.state, options), actions: way.actions },
  };
}

function breachOf(state: RaftState, { invariants = INVARIANT_IDS }: CheckOptions) {
  for (const invariant of invariants) {
    const message = INVARIANTS[invariant](state);
    if (message !== null) return { invariant, message };
  }
  throw new Error('The plain engine sees nothing wrong there.');
}

class Expander {
  readonly #fields: Fields;
  readonly #layout: BitLayout;
  readonly #tidy: ((state: Int32Array) => void) | null;
  readonly #canonicalise: ((state: Int32Array) => void) | null;
  readonly #invariants: readonly InvariantId[];
  readonly #moves: Moves;
  readonly #now: Int32Array;
  readonly #key: Int32Array;
  #states!: BreadthFirstSearch;

  constructor(fields: Fields, layout: BitLayout, options: CheckOptions) {
    this.#fields = fields;
    this.#layout = layout;
    this.#tidy = options.tidy ? tidier(fields, options.late) : null;
    this.#canonicalise = options.symmetry ? canonicaliser(fields) : null;
    this.#invariants = options.invariants ?? INVARIANT_IDS;
    this.#moves = new Moves(fields, (next) => this.#visit(next), options);
    this.#now = new Int32Array(fields.count);
    this.#key = new Int32Array(layout.wordCount);
  }

  expand(states: BreadthFirstSearch): void {
    this.#states = states;
    states.readCurrent(this.#key);
    unpack(this.#layout, this.#key, 0, this.#now);
    this.#moves.expand(this.#now);
  }

  #visit(next: Int32Array): void {
    this.#tidy?.(next);
    // What changes nothing is no move.
    if (isSame(next, this.#now)) return;
    this.#canonicalise?.(next);
    pack(this.#layout, next, this.#key);
    if (!this.#states.addSuccessor(this.#key, 1)) return;
    if (this.#invariants.some((id) => BROKEN[id](this.#fields, next))) this.#states.markFound();
  }

  /** A state of the plain engine, packed. */
  write(state: RaftState, key: Int32Array): void {
    const next = new Int32Array(this.#fields.count);
    this.#fields.encode(state, next);
    this.#tidy?.(next);
    this.#canonicalise?.(next);
    pack(this.#layout, next, key);
  }
}

function isSame(one: Int32Array, other: Int32Array): boolean {
  for (let i = 0; i < one.length; i += 1) if (one[i] !== other[i]) return false;
  return true;
}
