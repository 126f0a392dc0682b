/**
 * Result of a vote in one voter set. An empty set counts as won, so outside a joint configuration
 * the other set decides alone.
 */
export type VoteResult = 'VotePending' | 'VoteLost' | 'VoteWon';

/** Returns the highest index that a majority has acknowledged; infinite without voters. */
export function committedIndex(
  voters: readonly number[],
  getMatchIndex: (id: number) => number | undefined,
): number {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  const sorted = voters.map((id) => getMatchIndex(id) ?? 0).sort((a, b) => a - b);
  return sorted[Math.ceil(voters.length / 2) - 1]!;
}

export function voteResult(
  voters: readonly number[],
  votes: (id: number) => boolean | undefined,
): VoteResult {
  const majority = Math.floor(voters.length / 2) + 1;
  const granted = voters.filter((id) => votes(id) === true).length;
  const missing = voters.filter((id) => votes(id) === undefined).length;
  if (voters.length === 0 || granted >= majority) return 'VoteWon';
  return granted + missing >= majority ? 'VotePending' : 'VoteLost';
}

/** Combines the results of both voter sets of a joint configuration; both must be won. */
export function jointResult(one: VoteResult, other: VoteResult): VoteResult {
  if (one === other) return one;
  return one === 'VoteLost' || other === 'VoteLost' ? 'VoteLost' : 'VotePending';
}
