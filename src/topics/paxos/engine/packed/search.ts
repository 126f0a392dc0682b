import {
  BreadthFirstSearch,
  type CheckProgress,
  type CheckResult,
  type SearchLimits,
} from '#core/search/packed/breadth-first.ts';
import { type BitLayout, createLayout, pack, unpack } from '#core/search/packed/layout.ts';
import type { SlicedTask } from '#core/slices.ts';
import { checkAgreement } from '../spec/invariants.ts';
import { assertValidModel } from '../spec/model-config.ts';
import { specEngine } from '../spec/paxos.ts';
import type { ModelConfig, SpecAction, SpecState } from '../spec/types.ts';
import { createDerivedKernel } from './derived-kernel.ts';
import { type EmitSuccessor, type Kernel, NO_VOTE, STORED_KERNEL_RULES } from './kernel.ts';
import { createStoredKernel } from './stored-kernel.ts';
import { type Canonicalise, createCanonicaliser } from './symmetry.ts';

export interface CheckOptions extends SearchLimits {
  /** Whether states that differ only by a permutation of members and values count as one. */
  readonly symmetry?: boolean;
  /** Whether to check agreement; true by default. */
  readonly agreement?: boolean;
  /** Start state; the initial state by default. */
  readonly from?: SpecState;
}

const MAX_STATE_WORDS = 8;
const MAX_ACCEPTORS = 12;

interface PackedEncoding {
  readonly kernel: Kernel;
  readonly layout: BitLayout;
}

/** Creates the lossless encoding of a model's states; `null` if they are wider than 256 bits. */
export function createPackedEncoding(board: ModelConfig): PackedEncoding | null {
  if (board.acceptors > MAX_ACCEPTORS) return null;
  const kernel = STORED_KERNEL_RULES.includes(board.broken)
    ? createStoredKernel(board)
    : createDerivedKernel(board);
  const layout = createLayout(kernel.widths);
  return layout && layout.wordCount <= MAX_STATE_WORDS ? { kernel, layout } : null;
}

/**
 * Searches all states breadth-first, with TLC's counts for Paxos.tla. The first violation is a
 * shortest one, and is verified by replaying it on `specEngine`. Checks only agreement: the
 * unpacked search covers the other invariants for sound models, and disabled rules violate them
 * earlier. Throws a `RangeError` if the model cannot be packed.
 */
export function* searchPacked(
  board: ModelConfig,
  options: CheckOptions = {},
): SlicedTask<CheckProgress, CheckResult<SpecAction>> {
  assertValidModel(board);
  const encoding = createPackedEncoding(board);
  if (encoding === null)
    throw new RangeError('The states of such a board are too wide to be packed.');
  const start = options.from ?? specEngine.init(board, 0);
  const expander = new Expander(board, encoding, options);
  const first = new Int32Array(encoding.layout.wordCount);
  expander.encode(start, first);
  const search = new BreadthFirstSearch(encoding.layout.wordCount, first, options);
  yield* search.run((states) => expander.expand(states));
  const path = search.tracePath(specEngine, start, (state, key) => expander.encode(state, key));
  const message = path && checkAgreement(path.state);
  if (path && !message) throw new Error('The plain engine sees no disagreement there.');
  const violation = path && { invariant: 'agreement', message: message!, actions: path.actions };
  return { ...search.result(), violation };
}

class Expander {
  readonly #kernel: Kernel;
  readonly #layout: BitLayout;
  readonly #canonicalise: Canonicalise | null;
  readonly #agreement: boolean;
  /** The state being expanded, and one successor of it. */
  readonly #parts: Int32Array;
  readonly #changed: Int32Array;
  readonly #base: Int32Array;
  readonly #key: Int32Array;
  readonly #emit: EmitSuccessor;
  #states!: BreadthFirstSearch;

  constructor(board: ModelConfig, { kernel, layout }: PackedEncoding, options: CheckOptions) {
    this.#kernel = kernel;
    this.#layout = layout;
    this.#canonicalise = options.symmetry ? createCanonicaliser(board, kernel) : null;
    this.#agreement = options.agreement ?? true;
    this.#parts = new Int32Array(kernel.widths.length);
    this.#changed = new Int32Array(kernel.widths.length);
    this.#base = new Int32Array(layout.wordCount);
    this.#key = new Int32Array(layout.wordCount);
    this.#emit = (part, value, times, ballot) => this.#visit(part, value, times, ballot);
  }

  expand(states: BreadthFirstSearch): void {
    this.#states = states;
    states.readCurrent(this.#base);
    unpack(this.#layout, this.#base, 0, this.#parts);
    states.countSelfLoops(this.#kernel.expand(this.#parts, this.#emit));
  }

  #visit(part: number, value: number, times: number, ballot: number): void {
    const key = this.#key;
    if (this.#canonicalise === null) {
      key.set(this.#base);
      const { word, shift } = this.#layout;
      key[word[part]!]! ^= (this.#parts[part]! ^ value) << shift[part]!;
    } else {
      this.#change(part, value);
      this.#canonicalise(this.#changed);
      pack(this.#layout, this.#changed, key);
    }
    if (!this.#states.addSuccessor(key, times) || ballot === NO_VOTE || !this.#agreement) return;
    // Renaming leaves ballots as they are, so that either form of the state will do.
    if (this.#canonicalise === null) this.#change(part, value);
    if (this.#kernel.violatesAgreement(this.#changed, ballot)) this.#states.markFound();
  }

  #change(part: number, value: number): void {
    this.#changed.set(this.#parts);
    this.#changed[part] = value;
  }

  /** Packs a `SpecState` into `key`. */
  encode(state: SpecState, key: Int32Array): void {
    this.#kernel.encode(state, this.#changed);
    this.#canonicalise?.(this.#changed);
    pack(this.#layout, this.#changed, key);
  }
}
