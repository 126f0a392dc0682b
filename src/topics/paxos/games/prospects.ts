import { range } from 'd3-array';
import { isRuleOff } from '../engine/spec/broken-rules.ts';
import { listPromises, listProposals, listVotes, type Promise1b } from '../engine/spec/messages.ts';
import { listMembers } from '../engine/spec/model-config.ts';
import { listForcingPromises, mayVote } from '../engine/spec/rules.ts';
import { NONE, type SpecState } from '../engine/spec/types.ts';

/** What a ballot of a game can still do for a value. Each message is delivered at most once. */

/**
 * `taken`: the ballot has proposed another value. `blocked`: too many acceptors are in higher
 * ballots. `forced`: every quorum of promises demands another value. `open`: none of these is certain.
 */
export type Prospect = 'taken' | 'blocked' | 'forced' | 'open';

/** Returns an acceptor's promise for a ballot, or else the best that it can still send, if any. */
function getPromise(spec: SpecState, ballot: number, acceptor: number): Promise1b | undefined {
  const sent = listPromises(spec.messages, ballot).find((each) => each.acceptor === acceptor);
  if (sent) return sent;
  const empty = { type: '1b', ballot, acceptor, votedBallot: NONE, votedValue: NONE } as const;
  if (isRuleOff(spec.board, 'amnesia')) return empty;
  if (spec.maxBal[acceptor]! >= ballot) return undefined;
  return { ...empty, votedBallot: spec.maxVBal[acceptor]!, votedValue: spec.maxVal[acceptor]! };
}

/** Lists the promises of each quorum that a ballot has, or can still get. */
const listQuorumPromises = (spec: SpecState, ballot: number): readonly (readonly Promise1b[])[] =>
  spec.board.quorums1
    .map((quorum) => listMembers(quorum).map((acceptor) => getPromise(spec, ballot, acceptor)))
    .filter((promises): promises is Promise1b[] => !promises.includes(undefined));

/** Whether a value is proposed in a ballot or may yet be. It errs towards true. */
export function mayBeProposed(spec: SpecState, ballot: number, value: number): boolean {
  const { board, messages } = spec;
  const proposed = listProposals(messages, ballot).map((each) => each.value);
  if (proposed.includes(value)) return true;
  if (proposed.length > 0 && !isRuleOff(board, 'equivocate')) return false;
  if (isRuleOff(board, 'skip-phase-1')) return true;
  const sent = listPromises(messages, ballot);
  const sources = range(ballot).filter((lower) => mayBeProposed(spec, lower, value));
  const mayYetReport = (promise: Promise1b): boolean =>
    !sent.includes(promise) && sources.some((lower) => mayVote(spec, promise.acceptor, lower));
  return listQuorumPromises(spec, ballot).some((promises) => {
    const forcing = listForcingPromises(board, promises);
    const isAllowed = forcing.length === 0 || forcing.some((each) => each.votedValue === value);
    return isAllowed || promises.some(mayYetReport);
  });
}

function isBlocked(spec: SpecState, ballot: number, value: number): boolean {
  const { board, messages } = spec;
  if (isRuleOff(board, 'amnesia')) return false;
  const voters = listVotes(messages, ballot).flatMap((vote) =>
    vote.value === value ? vote.acceptor : [],
  );
  const hasVoters = board.quorums2.some((quorum) =>
    listMembers(quorum).every((each) => voters.includes(each) || mayVote(spec, each, ballot)),
  );
  const needsPromises =
    !isRuleOff(board, 'skip-phase-1') && listProposals(messages, ballot).length === 0;
  return !hasVoters || (needsPromises && listQuorumPromises(spec, ballot).length === 0);
}

export function getProspect(spec: SpecState, ballot: number, value: number): Prospect {
  const isPossible = mayBeProposed(spec, ballot, value);
  if (!isPossible && listProposals(spec.messages, ballot).length > 0) return 'taken';
  if (isBlocked(spec, ballot, value)) return 'blocked';
  return isPossible ? 'open' : 'forced';
}
