import {
  BreadthFirstSearch,
  type CheckProgress,
  type CheckResult,
  type SearchLimits,
} from '#core/search/packed/breadth-first.ts';
import { type BitLayout, createLayout, pack, unpack } from '#core/search/packed/layout.ts';
import type { SlicedTask } from '#core/slices.ts';
import { isStaleMessage } from '../candidate-actions.ts';
import { raftEngine } from '../engine.ts';
import { INVARIANT_IDS, INVARIANTS, type InvariantId } from '../invariants.ts';
import type { RaftAction, RaftConfig, RaftState } from '../types.ts';
import { StateCodec } from './codec.ts';
import { VIOLATES } from './invariants.ts';
import { createPruner } from './prune.ts';
import { type DeliveryOptions, SuccessorGenerator } from './successors.ts';
import { createCanonicaliser } from './symmetry.ts';

export interface CheckOptions extends SearchLimits, DeliveryOptions {
  /** Whether states that differ only by a permutation of servers count as one. */
  readonly symmetry?: boolean;
  /** Whether messages that can no longer have an effect are discarded. */
  readonly pruneMessages?: boolean;
  /** Invariants to check. Default: all. */
  readonly invariants?: readonly InvariantId[];
  /** Start state. Default: the initial state. */
  readonly from?: RaftState;
}

/**
 * Breadth-first search over every state of a model. The first violation found is a shortest one,
 * and is replayed on the plain engine, which must agree at each step. Throws a `RangeError` if the
 * states cannot be packed.
 */
export function* packedSearch(
  config: RaftConfig,
  options: CheckOptions = {},
): SlicedTask<CheckProgress, CheckResult<RaftAction>> {
  if (config.members && config.broken === 'stamp-anew') {
    throw new RangeError('Where members change, no term is put on an entry anew.');
  }
  const codec = new StateCodec(config);
  const layout = createLayout(codec.widths);
  if (layout === null) throw new RangeError('The logs of such a board are too long to be packed.');
  const expander = new Expander(codec, layout, options);
  const start = options.from ?? raftEngine.init(config, 0);
  const first = new Int32Array(layout.wordCount);
  expander.write(start, first);
  const search = new BreadthFirstSearch(layout.wordCount, first, options);
  yield* search.run((states) => expander.expand(states));
  const enabled = (state: RaftState) =>
    raftEngine
      .enabled(state)
      .filter((action) => options.staleMessages !== false || !isStaleMessage(state, action));
  const plain = { ...raftEngine, enabled };
  const path = search.tracePath(plain, start, (state, key) => expander.write(state, key));
  return {
    ...search.result(),
    violation: path && { ...getViolation(path.state, options), actions: path.actions },
  };
}

function getViolation(state: RaftState, { invariants = INVARIANT_IDS }: CheckOptions) {
  for (const invariant of invariants) {
    const message = INVARIANTS[invariant](state);
    if (message !== null) return { invariant, message };
  }
  throw new Error('The plain engine sees nothing wrong there.');
}

class Expander {
  readonly #codec: StateCodec;
  readonly #layout: BitLayout;
  readonly #prune: ((state: Int32Array) => void) | null;
  readonly #canonicalise: ((state: Int32Array) => void) | null;
  readonly #invariants: readonly InvariantId[];
  readonly #moves: SuccessorGenerator;
  readonly #current: Int32Array;
  readonly #key: Int32Array;
  #states!: BreadthFirstSearch;

  constructor(codec: StateCodec, layout: BitLayout, options: CheckOptions) {
    this.#codec = codec;
    this.#layout = layout;
    this.#prune = options.pruneMessages ? createPruner(codec, options.staleMessages) : null;
    this.#canonicalise = options.symmetry ? createCanonicaliser(codec) : null;
    this.#invariants = options.invariants ?? INVARIANT_IDS;
    this.#moves = new SuccessorGenerator(codec, (next) => this.#visit(next), options);
    this.#current = new Int32Array(codec.count);
    this.#key = new Int32Array(layout.wordCount);
  }

  expand(states: BreadthFirstSearch): void {
    this.#states = states;
    states.readCurrent(this.#key);
    unpack(this.#layout, this.#key, 0, this.#current);
    this.#moves.expand(this.#current);
  }

  #visit(next: Int32Array): void {
    this.#prune?.(next);
    // Self-loops are not counted.
    if (isSame(next, this.#current)) return;
    this.#canonicalise?.(next);
    pack(this.#layout, next, this.#key);
    if (!this.#states.addSuccessor(this.#key, 1)) return;
    if (this.#invariants.some((id) => VIOLATES[id](this.#codec, next))) this.#states.markFound();
  }

  /** Packs a state of the plain engine into `key`. */
  write(state: RaftState, key: Int32Array): void {
    const next = new Int32Array(this.#codec.count);
    this.#codec.encode(state, next);
    this.#prune?.(next);
    this.#canonicalise?.(next);
    pack(this.#layout, next, key);
  }
}

function isSame(one: Int32Array, other: Int32Array): boolean {
  for (let i = 0; i < one.length; i += 1) if (one[i] !== other[i]) return false;
  return true;
}
