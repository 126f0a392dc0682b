import { formatInteger } from '../../format.ts';
import type { SlicedTask } from '../../slices.ts';
import { DUPLICATE, FULL, type SetLimits, StateSet } from './state-set.ts';

export interface SearchLimits {
  /** Maximum number of distinct states. Default: no limit. */
  readonly maxStates?: number;
  /** Maximum size of all typed arrays, in bytes. Default: `DEFAULT_MAX_BYTES`. */
  readonly maxBytes?: number;
}

export interface CheckProgress {
  readonly distinct: number;
  /** The initial state and every successor, duplicates too, as TLC counts. */
  readonly generated: number;
  /** Levels begun, the initial state's included. */
  readonly depth: number;
  /** Number of states found and not yet expanded; `null` if the search does not track it. */
  readonly queueLength: number | null;
}

/** Statistics of a finished search. `distinct` and `generated` count states as TLC does. */
export interface SearchStats {
  readonly distinct: number;
  readonly generated: number;
  /** Levels, the initial state's included, as TLC counts. */
  readonly depth: number;
  /** Distinct states first reached at each level. */
  readonly levels: readonly number[];
  /** False if a violation or a limit ended the search. */
  readonly complete: boolean;
  /** Message that names the limit reached and the coverage so far; `null` if none was reached. */
  readonly stopped: string | null;
}

export interface Violation<Action> {
  readonly invariant: string;
  readonly message: string;
  /** Shortest sequence of actions from the start of the search to the violation. */
  readonly actions: readonly Action[];
}

export interface CheckResult<Action> extends SearchStats {
  readonly violation: Violation<Action> | null;
}

export const DEFAULT_MAX_BYTES = 2 ** 30;
/** Successors, and moved entries of the table, between two reports: some 2 ms of work. */
const SLICE_SIZE = 4_000;

/** Unpacked engine with the same rules, on which the result of a packed search is replayed. */
interface ReferenceEngine<State, Action> {
  enabled(state: State): readonly Action[];
  step(state: State, action: Action): { readonly state: State };
}

/**
 * Breadth-first search over states packed into a few 32-bit words. The callback of `run` fetches
 * the current state with `readCurrent` and reports each successor with `addSuccessor`. After an
 * early end, `generated` counts only the successors examined.
 */
export class BreadthFirstSearch {
  readonly #limits: SetLimits;
  readonly #set: StateSet;
  readonly #levels = [1];
  #levelEnd = 1;
  /** The number of the state that is being expanded. */
  #current = -1;
  #generated = 1;
  #insertions = 0;
  #isFull = false;
  #resultIndex = -1;

  constructor(words: number, first: Int32Array, limits: SearchLimits = {}) {
    this.#limits = {
      maxStates: limits.maxStates ?? Number.POSITIVE_INFINITY,
      maxBytes: limits.maxBytes ?? DEFAULT_MAX_BYTES,
    };
    this.#set = new StateSet(words, this.#limits);
    this.#set.insert(first, -1);
  }

  /** Expands one state after another, and reports every few thousand successors. */
  *run(expand: (search: BreadthFirstSearch) => void): SlicedTask<CheckProgress, void> {
    let reportedWork = 0;
    while (this.#advance()) {
      expand(this);
      const work = this.#insertions + this.#set.rehashCount;
      if (work - reportedWork < SLICE_SIZE) continue;
      reportedWork = work;
      yield this.#progress();
    }
  }

  #advance(): boolean {
    const { size } = this.#set;
    if (this.#current + 1 >= size || this.#isFull || this.#resultIndex >= 0) return false;
    this.#current += 1;
    if (this.#current === this.#levelEnd) {
      this.#levels.push(size - this.#levelEnd);
      this.#levelEnd = size;
    }
    return true;
  }

  /** Copies the state that is to be expanded. */
  readCurrent(key: Int32Array): void {
    const chunk = this.#set.getChunk(this.#current);
    const at = this.#set.getOffset(this.#current);
    for (let w = 0; w < this.#set.wordCount; w += 1) key[w] = chunk[at + w]!;
  }

  /** Adds a successor that `times` actions lead to. Returns whether it is new. */
  addSuccessor(key: Int32Array, times: number): boolean {
    if (this.#resultIndex >= 0 || this.#isFull) return false;
    this.#generated += times;
    this.#insertions += 1;
    const number = this.#set.insert(key, this.#current);
    if (number === FULL) this.#isFull = true;
    return number !== DUPLICATE && number !== FULL;
  }

  /** Counts actions that leave the current state unchanged. */
  countSelfLoops(times: number): void {
    this.#generated += times;
  }

  /** Marks the newest state as the result and ends the search. */
  markFound(): void {
    this.#resultIndex = this.#set.size - 1;
  }

  #progress(): CheckProgress {
    const distinct = this.#set.size;
    const queueLength = distinct - this.#current - 1;
    return { distinct, generated: this.#generated, depth: this.#levels.length, queueLength };
  }

  result(): SearchStats {
    const distinct = this.#set.size;
    const nextLevelSize = distinct - this.#levelEnd;
    const levels = nextLevelSize > 0 ? [...this.#levels, nextLevelSize] : this.#levels;
    const stopped = this.#isFull && this.#resultIndex < 0;
    return {
      distinct,
      generated: this.#generated,
      depth: levels.length,
      levels,
      complete: !this.#isFull && this.#resultIndex < 0,
      stopped: stopped ? this.#describeCoverage(this.#levels.length - 1) : null,
    };
  }

  /** Names the limit that was reached, and the depth up to which all states were checked. */
  #describeCoverage(moves: number): string {
    const { maxStates, maxBytes } = this.#limits;
    const { size } = this.#set;
    const limit =
      size >= maxStates
        ? `${formatInteger(maxStates)} states`
        : `${formatInteger(Math.round(maxBytes / 2 ** 20))} MiB`;
    const nextLevelSize = formatInteger(size - this.#levelEnd);
    const within = `every state within ${moves} ${moves === 1 ? 'move' : 'moves'}`;
    return `It reached the limit of ${limit}. It has checked ${within}, and ${nextLevelSize} of those one move further.`;
  }

  /**
   * Reconstructs the path to the marked state as actions of the reference engine. Returns `null` if
   * no state is marked; throws if the reference engine has no such path.
   */
  tracePath<State, Action>(
    reference: ReferenceEngine<State, Action>,
    start: State,
    packState: (state: State, key: Int32Array) => void,
  ): { readonly state: State; readonly actions: readonly Action[] } | null {
    if (this.#resultIndex < 0) return null;
    const set = this.#set;
    const path: number[] = [];
    for (let number = this.#resultIndex; number > 0; number = set.getParent(number))
      path.push(number);
    const key = new Int32Array(set.wordCount);
    const matchesState = (number: number, state: State): boolean => {
      packState(state, key);
      const at = set.getOffset(number);
      const chunk = set.getChunk(number);
      return key.every((bits, w) => bits === chunk[at + w]);
    };
    const actions: Action[] = [];
    let state = start;
    for (const number of path.reverse()) {
      const action = reference
        .enabled(state)
        .find((candidate) => matchesState(number, reference.step(state, candidate).state));
      if (!action) throw new Error(`The plain engine has no move ${actions.length + 1} like that.`);
      actions.push(action);
      state = reference.step(state, action).state;
    }
    return { state, actions };
  }
}
