import { listPromiseQuorums } from '../spec/model-config.ts';
import type { BrokenRule, ModelConfig, Quorum, SpecState } from '../spec/types.ts';

/**
 * Indices of the integers (“parts”) of a packed state: 1a messages, 2a messages, then one per
 * acceptor.
 */
export const PREPARES_PART = 0;
export const PROPOSALS_PART = 1;
export const FIRST_ACCEPTOR_PART = 2;

/** Disabled rules under which an acceptor's variables do not follow from its sent messages. */
export const STORED_KERNEL_RULES: readonly (BrokenRule | null)[] = [
  'amnesia',
  'break-promise',
  'equivocate',
  'vote-no-promise',
  'lower-overwrites',
  'one-number',
  'late-promises',
  'prune',
];

/** `ballot` argument of `EmitSuccessor` for a step that is not a vote. */
export const NO_VOTE = -1;

/**
 * Receives a successor that differs from its state in one part. `times` is how many
 * witnesses lead there, each of which TLC generates. `ballot` is that of a new vote,
 * else `NO_VOTE`.
 */
export type EmitSuccessor = (part: number, value: number, times: number, ballot: number) => void;

/** Transition relation of a model over packed states, each an array of integer parts. */
export interface Kernel {
  /** Width of each part in bits. */
  readonly widths: readonly number[];
  /** Writes the packed form of a state to `parts`. */
  encode(state: SpecState, parts: Int32Array): void;
  /**
   * Emits every successor but the state itself, in an order that only the state decides.
   * Returns how many times the state itself is generated.
   */
  expand(parts: Int32Array, emit: EmitSuccessor): number;
  /** Whether two values are chosen after a new vote in `ballot`. */
  violatesAgreement(parts: Int32Array, ballot: number): boolean;
  /** Returns the bits of a part with each value v replaced by `permutation[v]`. */
  permuteValues(part: number, value: number, permutation: readonly number[]): number;
}

/** Creates a table by bit set of acceptors: 1 if the set contains a quorum, otherwise 0. */
export function createQuorumTable(acceptors: number, quorums: readonly Quorum[]): Uint8Array {
  const cover = new Uint8Array(2 ** acceptors);
  for (let set = 0; set < cover.length; set += 1) {
    if (quorums.some((quorum) => (quorum & ~set) === 0)) cover[set] = 1;
  }
  return cover;
}

/** Creates a memoized lookup of the phase 1 quorums within a bit set of acceptors. */
export function createQuorumLookup(board: ModelConfig): (set: number) => readonly Quorum[] {
  const quorums = listPromiseQuorums(board);
  const cache: (readonly Quorum[] | undefined)[] = Array.from({ length: 2 ** board.acceptors });
  return (set) => {
    const cached = cache[set];
    if (cached) return cached;
    const within = quorums.filter((quorum) => (quorum & ~set) === 0);
    cache[set] = within;
    return within;
  };
}
