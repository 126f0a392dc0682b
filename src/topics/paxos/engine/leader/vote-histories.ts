import { applyAction, createInitialState, listAllowedProposals } from '../spec/rules.ts';
import {
  type ModelConfig,
  NONE,
  type Quorum,
  type SpecAction,
  type SpecState,
} from '../spec/types.ts';

/** All votes of a run. */
export interface VoteHistory {
  /** By ballot: the value voted for; `NONE` if there is no vote. */
  readonly values: readonly number[];
  /** By ballot: bit set of the acceptors that voted. */
  readonly voters: readonly Quorum[];
}

/**
 * Returns the acceptors that must and that may have voted for a value in a ballot; `null` if the
 * value is impossible there.
 */
export type VoteConstraint = (
  ballot: number,
  value: number,
) => { readonly required: Quorum; readonly optional: Quorum } | null;

/**
 * Yields every reachable history that satisfies `constraint`, ballot by ballot. Any run of Paxos
 * can be reordered like that, since no acceptor votes below its promise. A value can thus get votes
 * if some quorum's latest earlier vote is for it, or that quorum has none.
 */
export function* enumerateHistories(
  board: ModelConfig,
  constraint: VoteConstraint,
): Generator<VoteHistory> {
  const empty = { values: [], voters: [] };
  yield* extendHistory(board, constraint, empty);
}

function* extendHistory(
  board: ModelConfig,
  constraint: VoteConstraint,
  votes: VoteHistory,
): Generator<VoteHistory> {
  const ballot = votes.values.length;
  if (ballot === board.ballots) {
    yield votes;
    return;
  }
  const withVotes = (value: number, voters: Quorum): VoteHistory => ({
    values: [...votes.values, value],
    voters: [...votes.voters, voters],
  });
  if (constraint(ballot, NONE)) yield* extendHistory(board, constraint, withVotes(NONE, 0));
  for (let value = 0; value < board.values; value += 1) {
    const allowed = constraint(ballot, value);
    if (!allowed || !isProposable(board, votes, value)) continue;
    for (let subset = allowed.optional; ; subset = (subset - 1) & allowed.optional) {
      if ((allowed.required | subset) !== 0)
        yield* extendHistory(board, constraint, withVotes(value, allowed.required | subset));
      if (subset === 0) break;
    }
  }
}

function isProposable(
  { quorums1 }: ModelConfig,
  { values, voters }: VoteHistory,
  value: number,
): boolean {
  return quorums1.some((quorum) => {
    const latest = voters.findLastIndex((voterSet) => (voterSet & quorum) !== 0);
    return latest < 0 || values[latest] === value;
  });
}

/**
 * Finds the first ballot in which a quorum voted, with its value and voters; `null` if there is
 * none.
 */
export function findChosenValue({ quorums2 }: ModelConfig, { values, voters }: VoteHistory) {
  const ballot = voters.findIndex((voterSet) =>
    quorums2.some((quorum) => (quorum & ~voterSet) === 0),
  );
  return ballot < 0 ? null : { ballot, value: values[ballot]!, voters: voters[ballot]! };
}

/**
 * Builds a legal run with these votes, in which all acceptors promise each ballot that has votes.
 */
export function replayHistory(
  board: ModelConfig,
  { values, voters }: VoteHistory,
): { readonly state: SpecState; readonly actions: readonly SpecAction[] } {
  const acceptors = Array.from({ length: board.acceptors }, (_, acceptor) => acceptor);
  const actions: SpecAction[] = [];
  let state = createInitialState(board);
  const perform = (action: SpecAction) => {
    actions.push(action);
    state = applyAction(state, action);
  };
  for (const [ballot, value] of values.entries()) {
    if (value === NONE) continue;
    perform({ type: '1a', ballot });
    for (const acceptor of acceptors) perform({ type: '1b', ballot, acceptor });
    perform(listAllowedProposals(state, ballot).find((proposal) => proposal.value === value)!);
    for (const acceptor of acceptors) {
      if ((voters[ballot]! >>> acceptor) & 1) perform({ type: '2b', ballot, acceptor, value });
    }
  }
  return { state, actions };
}
