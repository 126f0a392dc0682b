import {
  BreadthFirstSearch,
  type CheckProgress,
  type CheckResult,
  type SearchLimits,
} from '../../../../lab/packed/breadth-first.ts';
import { type BitLayout, createLayout, pack, unpack } from '../../../../lab/packed/layout.ts';
import type { SlicedTask } from '../../../../lab/slices.ts';
import { assertBoard } from '../spec/board.ts';
import { disagreement } from '../spec/invariants.ts';
import { specEngine } from '../spec/paxos.ts';
import type { Board, SpecAction, SpecState } from '../spec/types.ts';
import { derivedKernel } from './derived-kernel.ts';
import { type Emit, type Kernel, NO_VOTE, STORED } from './kernel.ts';
import { storedKernel } from './stored-kernel.ts';
import { type Canonicalise, canonicaliser } from './symmetry.ts';

export interface CheckOptions extends SearchLimits {
  /** Count states that differ in names of members and values as one. */
  readonly symmetry?: boolean;
  /** Whether to look for two chosen values; true unless told. */
  readonly agreement?: boolean;
  /** The state to begin at, where that is not the first one. */
  readonly from?: SpecState;
}

const MOST_WORDS = 8;
const MOST_ACCEPTORS = 12;

interface Packed {
  readonly kernel: Kernel;
  readonly layout: BitLayout;
}

/** How a board's states are packed, exactly; null where they are wider than 256 bits. */
export function packedForm(board: Board): Packed | null {
  if (board.acceptors > MOST_ACCEPTORS) return null;
  const kernel = STORED.includes(board.broken) ? storedKernel(board) : derivedKernel(board);
  const layout = createLayout(kernel.widths);
  return layout && layout.wordCount <= MOST_WORDS ? { kernel, layout } : null;
}

/**
 * Breadth-first search over every state of a board, with the counts of Paxos.tla. The
 * first violation found is a shortest one, and it is replayed on the plain engine,
 * which has to agree, move by move. Checks agreement alone: while rules are kept the
 * other invariants are the plain search's, and broken rules break them sooner. Throws a
 * `RangeError` where the board cannot be packed.
 */
export function* packedSearch(
  board: Board,
  options: CheckOptions = {},
): SlicedTask<CheckProgress, CheckResult<SpecAction>> {
  assertBoard(board);
  const form = packedForm(board);
  if (form === null) throw new RangeError('The states of such a board are too wide to be packed.');
  const start = options.from ?? specEngine.init(board, 0);
  const expander = new Expander(board, form, options);
  const first = new Int32Array(form.layout.wordCount);
  expander.write(start, first);
  const search = new BreadthFirstSearch(form.layout.wordCount, first, options);
  yield* search.run((states) => expander.expand(states));
  const way = search.tracePath(specEngine, start, (state, key) => expander.write(state, key));
  const message = way && disagreement(way.state);
  if (way && !message) throw new Error('The plain engine sees no disagreement there.');
  const violation = way && { invariant: 'agreement', message: message!, actions: way.actions };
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
  readonly #emit: Emit;
  #states!: BreadthFirstSearch;

  constructor(board: Board, { kernel, layout }: Packed, options: CheckOptions) {
    this.#kernel = kernel;
    this.#layout = layout;
    this.#canonicalise = options.symmetry ? canonicaliser(board, kernel) : null;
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
    if (this.#kernel.disagrees(this.#changed, ballot)) this.#states.markFound();
  }

  #change(part: number, value: number): void {
    this.#changed.set(this.#parts);
    this.#changed[part] = value;
  }

  /** A state of the plain engine, packed. */
  write(state: SpecState, key: Int32Array): void {
    this.#kernel.encode(state, this.#changed);
    this.#canonicalise?.(this.#changed);
    pack(this.#layout, this.#changed, key);
  }
}
