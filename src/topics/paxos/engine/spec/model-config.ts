import { isRuleOff, type RuleSettings } from './broken-rules.ts';
import type { BrokenRule, ModelConfig, Quorum } from './types.ts';

/** Lists all sets of exactly `size` of the first `acceptors` acceptors, ascending. */
export function listQuorums(acceptors: number, size: number): readonly Quorum[] {
  const quorums: Quorum[] = [];
  for (let set = 0; set < 2 ** acceptors; set += 1) {
    if (listMembers(set).length === size) quorums.push(set);
  }
  return quorums;
}

/** Lists the acceptors of a bit set, ascending. */
export function listMembers(quorum: Quorum): readonly number[] {
  const members: number[] = [];
  for (let acceptor = 0, rest = quorum; rest > 0; acceptor += 1, rest >>>= 1) {
    if (rest & 1) members.push(acceptor);
  }
  return members;
}

export function getMinQuorumSize(quorums: readonly Quorum[]): number {
  return Math.min(...quorums.map((quorum) => listMembers(quorum).length));
}

/** Returns the smallest size at which any two quorums intersect. */
export function getMajoritySize(acceptors: number): number {
  return Math.floor(acceptors / 2) + 1;
}

/**
 * Counts the members that lead ballots in turn. A late promise can only be counted by the leader
 * that requested it, so with `late-promises` two leaders alternate.
 */
export function countLeaders(board: Pick<ModelConfig, 'acceptors'> & RuleSettings): number {
  return isRuleOff(board, 'late-promises') ? Math.min(2, board.acceptors) : board.acceptors;
}

/**
 * Lists the sets of acceptors whose promises can allow a proposal. With `count-twice` that is every
 * non-empty subset of a quorum, since a sent message may be received any number of times.
 */
export function listPromiseQuorums(board: ModelConfig): readonly Quorum[] {
  if (!isRuleOff(board, 'count-twice')) return board.quorums1;
  const subsets = new Set(board.quorums1);
  for (const set of subsets) {
    for (const member of listMembers(set)) subsets.add(set & ~(1 << member));
  }
  subsets.delete(0);
  return [...subsets];
}

/** Counts the members that a set lacks to be a phase 1 quorum; infinite if it is part of none. */
export function countMissingPromises({ quorums1 }: ModelConfig, set: Quorum): number {
  const supersets = quorums1.filter((quorum) => (set & ~quorum) === 0);
  return Math.min(...supersets.map((quorum) => listMembers(quorum & ~set).length));
}

/** Short form of a `ModelConfig`, with quorums given by size. */
export interface ModelOptions {
  readonly acceptors: number;
  readonly values: number;
  readonly ballots: number;
  /** Size of a phase 1 quorum; a majority by default. */
  readonly quorum1?: number;
  /** Size of a phase 2 quorum; a majority by default. */
  readonly quorum2?: number;
  /** Disabled rule; none by default. */
  readonly broken?: BrokenRule | null;
}

export function createModelConfig(options: ModelOptions): ModelConfig {
  const { acceptors, values, ballots, broken = null } = options;
  const { quorum1 = getMajoritySize(acceptors), quorum2 = getMajoritySize(acceptors) } = options;
  return {
    acceptors,
    values,
    ballots,
    quorums1: listQuorums(acceptors, quorum1),
    quorums2: listQuorums(acceptors, quorum2),
    broken,
  };
}

/**
 * Throws a `RangeError` with plain words unless there are 1 to 20 acceptors, a value
 * and a ballot at least, and every quorum is a set of some of the acceptors, listed once.
 */
export function assertValidModel({
  acceptors,
  values,
  ballots,
  quorums1,
  quorums2,
}: ModelConfig): void {
  const isInRange = (n: number, max: number) => Number.isInteger(n) && n >= 1 && n <= max;
  if (!isInRange(acceptors, 20)) throw new RangeError('A board has 1 to 20 acceptors.');
  if (!isInRange(values, 20)) throw new RangeError('A board has 1 to 20 values.');
  if (!isInRange(ballots, 30)) throw new RangeError('A board has 1 to 30 ballots.');
  for (const quorums of [quorums1, quorums2]) {
    if (quorums.some((quorum) => !isInRange(quorum, 2 ** acceptors - 1))) {
      throw new RangeError('A quorum is a set of one or more of the board’s acceptors.');
    }
    if (new Set(quorums).size < quorums.length) throw new RangeError('A quorum is listed twice.');
  }
}
