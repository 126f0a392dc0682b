import { isLessThan, listPermutations } from '#core/search/packed/symmetry.ts';
import { listMembers } from '../spec/model-config.ts';
import type { ModelConfig, Quorum } from '../spec/types.ts';
import { FIRST_ACCEPTOR_PART, type Kernel } from './kernel.ts';

/** Replaces a packed state, in place, by the least state that is symmetric to it. */
export type Canonicalise = (parts: Int32Array) => void;

/** Beyond this, permutations of acceptors are too many to try one by one. */
const MAX_PERMUTED_ACCEPTORS = 8;

/**
 * The exact canonical form under every renaming of values, and every renaming of
 * acceptors that keeps both quorum systems: two states have the same one if, and only
 * if, such a renaming turns one into the other. Throws a `RangeError` where quorums
 * are not all sets of some sizes and there are more than eight acceptors.
 */
export function createCanonicaliser(board: ModelConfig, kernel: Kernel): Canonicalise {
  const renamings = listPermutations(board.values);
  const first = FIRST_ACCEPTOR_PART;
  const count = board.acceptors;
  const orders = hasSizeBasedQuorums(board) ? null : listAcceptorSymmetries(board);
  const candidate = new Int32Array(first + count);
  const best = new Int32Array(first + count);
  const renamed = new Int32Array(first + count);
  const keepBest = (isFirst: boolean): void => {
    if (isFirst || isLessThan(candidate, best)) best.set(candidate);
  };
  return (parts) => {
    let isFirst = true;
    for (const permutation of renamings) {
      for (let part = 0; part < parts.length; part += 1) {
        renamed[part] = kernel.permuteValues(part, parts[part]!, permutation);
      }
      candidate.set(renamed);
      if (orders === null) {
        sortFrom(candidate, first);
        keepBest(isFirst);
      } else {
        for (const order of orders) {
          for (let a = 0; a < count; a += 1) candidate[first + order[a]!] = renamed[first + a]!;
          keepBest(isFirst);
          isFirst = false;
        }
      }
      isFirst = false;
    }
    parts.set(best);
  };
}

/** Counts the permutations of acceptors and values that leave the model unchanged. */
export function countSymmetries(board: ModelConfig): number {
  const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1));
  const orders = hasSizeBasedQuorums(board)
    ? factorial(board.acceptors)
    : listAcceptorSymmetries(board).length;
  return orders * factorial(board.values);
}

/** Insertion sort: there are few acceptors, and they are often in order. */
function sortFrom(parts: Int32Array, first: number): void {
  for (let i = first + 1; i < parts.length; i += 1) {
    const part = parts[i]!;
    let at = i;
    while (at > first && parts[at - 1]! > part) {
      parts[at] = parts[at - 1]!;
      at -= 1;
    }
    parts[at] = part;
  }
}

/** Whether both quorum systems depend on size alone, so that all acceptors are interchangeable. */
function hasSizeBasedQuorums({ acceptors, quorums1, quorums2 }: ModelConfig): boolean {
  return [quorums1, quorums2].every((quorums) => {
    const sizes = new Map<number, number>();
    for (const quorum of new Set(quorums)) {
      const size = listMembers(quorum).length;
      sizes.set(size, (sizes.get(size) ?? 0) + 1);
    }
    return [...sizes].every(([size, count]) => count === binomial(acceptors, size));
  });
}

function binomial(n: number, k: number): number {
  let result = 1;
  for (let i = 1; i <= k; i += 1) result = (result * (n - k + i)) / i;
  return result;
}

/** The permutations of acceptors under which both quorum systems stay what they are. */
function listAcceptorSymmetries({
  acceptors,
  quorums1,
  quorums2,
}: ModelConfig): readonly (readonly number[])[] {
  if (acceptors > MAX_PERMUTED_ACCEPTORS) {
    throw new RangeError(
      `Symmetry with such quorums takes ${MAX_PERMUTED_ACCEPTORS} members at most.`,
    );
  }
  const preserves = (quorums: readonly Quorum[], order: readonly number[]) => {
    const quorumSet = new Set(quorums);
    return quorums.every((quorum) =>
      quorumSet.has(listMembers(quorum).reduce((set, a) => set | (1 << order[a]!), 0)),
    );
  };
  return listPermutations(acceptors).filter(
    (order) => preserves(quorums1, order) && preserves(quorums2, order),
  );
}
