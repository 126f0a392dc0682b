import { least, range } from 'd3-array';
import { VOTERS } from '../protocols/voting.ts';
import { flpEngine } from '../run/engine.ts';
import type { FlpAction, FlpState, SentMessage } from '../run/types.ts';
import { deliver } from './actions.ts';
import {
  canStartRound,
  findDueVote,
  hasCounted,
  listInFlight,
  type Round,
  type Route,
  toRoute,
} from './round.ts';
import { forecastVotes, getCountedValency, isTie } from './tally.ts';

/** Schedulers of the voting protocols. */

/** p0 and p3 are opposite corners of the square, and so are p1 and p2. */
const isDiagonal = ([from, to]: Route): boolean => from + to === VOTERS - 1;

/** The eight votes along the sides of the square, by receiver. */
export const SIDES: readonly Route[] = range(VOTERS)
  .flatMap((to) => range(VOTERS).map((from): Route => [from, to]))
  .filter((route) => route[0] !== route[1] && !isDiagonal(route));

export const applyActions = (start: FlpState, actions: readonly FlpAction[]): FlpState =>
  actions.reduce((state, action) => flpEngine.step(state, action).state, start);

/** Lists a scheduler's actions until it has none, and returns them with the state that they reach. */
export function runScheduler(
  start: FlpState,
  choose: (state: FlpState) => FlpAction | null,
): { readonly actions: readonly FlpAction[]; readonly state: FlpState } {
  const actions: FlpAction[] = [];
  let state = start;
  for (let action = choose(state); action; action = choose(state)) {
    actions.push(action);
    state = applyActions(state, [action]);
  }
  return { actions, state };
}

/** Delivers the remaining votes at once if all of them are late; otherwise `null`. */
export function deliverLateVotes(state: FlpState): FlpAction | null {
  const votes = listInFlight(state);
  const areLate = votes.length > 0 && votes.every(({ to }) => hasCounted(state, to));
  return areLate ? deliver(votes.map(toRoute)) : null;
}

/** Plays whole rounds until every live process has decided. The votes of `slow` arrive last. */
export function playRound(state: FlpState, slow?: number): FlpAction | null {
  const votes = listInFlight(state).toSorted((a, b) => +(a.from === slow) - +(b.from === slow));
  if (votes.length > 0) return deliver(votes.map(toRoute));
  return canStartRound(state) ? { type: 'next-round' } : null;
}

/** Like `playRound`, but delivers one vote at a time, by receiver, and the late votes last. */
function playVote(state: FlpState): FlpAction | null {
  const vote = least(listInFlight(state), ({ to }) => (hasCounted(state, to) ? VOTERS : to));
  return vote ? deliver([toRoute(vote)]) : playRound(state);
}

const keepsBivalence = (state: FlpState, vote: SentMessage): boolean =>
  getCountedValency(applyActions(state, [deliver([toRoute(vote)])])) === 'bivalent';

/** Returns a move that keeps the tie, and prefers the sides. Without a tie it plays to the decision. */
export function keepTie(state: FlpState): FlpAction | null {
  if (getCountedValency(state) !== 'bivalent') return playVote(state);
  const vote = listInFlight(state)
    .filter(({ to }) => !hasCounted(state, to))
    .toSorted((a, b) => a.to - b.to || +isDiagonal(toRoute(a)) - +isDiagonal(toRoute(b)))
    .find((each) => keepsBivalence(state, each));
  return vote ? deliver([toRoute(vote)]) : playRound(state);
}

/** Lists the processes by their votes, so that equal positions have equal votes in any two ties. */
const rankByVote = ({ votes }: Round): readonly number[] =>
  range(VOTERS).toSorted((p, q) => votes[p]! - votes[q]!);

/**
 * Continues a repeated round with the previous round's order. If processes have swapped their votes,
 * they swap their roles in that order too. `null` if the round is not a repeat, or has left that order.
 */
export function repeatRound(state: FlpState): FlpAction | null {
  const round = state.round!;
  if (!round.isRepeat || state.stopped.includes(true)) return null;
  if (round.arrived.length > 0) {
    if (!isTie(forecastVotes(state))) return null;
    return canStartRound(state) ? { type: 'repeat-round' } : deliverLateVotes(state);
  }
  const { arrived } = round.previous!;
  const [before, now] = [rankByVote(round.previous!), rankByVote(round)];
  const rename = (p: number): number => now[before.indexOf(p)]!;
  const counted = arrived.filter((vote) => vote !== arrived.findLast(({ to }) => to === vote.to));
  return deliver(counted.map(({ from, to }) => [rename(from), rename(to)]));
}

/**
 * Returns the move of the proof's adversary: the due vote, or first another vote for the same process
 * if the due one would end bivalence. `null` once the round is over.
 */
export function takeTurn(state: FlpState): FlpAction | null {
  const due = findDueVote(state);
  const vote = listInFlight(state).find(
    (each) => each.to === due?.to && keepsBivalence(state, each),
  );
  return vote ? deliver([toRoute(vote)]) : null;
}
