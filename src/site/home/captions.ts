import { formatInteger } from '#core/format.ts';
import {
  getLeader,
  getPromiseSenders,
  listReceivedPromises,
} from '#topics/paxos/engine/game/messages.ts';
import { memberName, valueName } from '#topics/paxos/engine/game/names.ts';
import type { GameEvent, GameState } from '#topics/paxos/engine/game/types.ts';
import { checkAgreement } from '#topics/paxos/engine/spec/invariants.ts';
import { NONE } from '#topics/paxos/engine/spec/types.ts';
import type { AttemptEvent, RefusalEvent } from './attempt.ts';

/** Creates a frame's caption. `stateCount`: the number of states that are safe with all rules on. */
export function createCaption(
  state: GameState,
  events: readonly AttemptEvent[],
  stateCount = 0,
): string {
  const event = events[0];
  if (!event) return 'Three acceptors, and no value is chosen yet.';
  switch (event.kind) {
    case 'ask':
      return `Proposer ${memberName(event.member)} starts ballot ${event.ballot}, and asks what the acceptors have accepted.`;
    case 'promise':
      return describePromise(state, event);
    case 'propose':
      return describeProposal(state, event);
    case 'vote':
      return describeVote(
        state,
        event,
        events.some(({ kind }) => kind === 'decide'),
        stateCount,
      );
    case 'refuse':
      return describeRefusal(state, event.action);
    default:
      return '';
  }
}

const listReportedVotes = (state: GameState, ballot: number) =>
  listReceivedPromises(state, ballot)
    .filter(({ votedBallot }) => votedBallot !== NONE)
    .toSorted((a, b) => b.votedBallot - a.votedBallot);

function describePromise(state: GameState, { ballot, member }: GameEvent): string {
  const name = memberName(member);
  const reports = listReportedVotes(state, ballot);
  const ownReport = reports.find(({ acceptor }) => acceptor === member);
  if (!ownReport) return `${name} promises ballot ${ballot}, and reports no accepted value.`;
  const value = valueName(ownReport.votedValue);
  if (member === getLeader(state, ballot)) {
    return `${name} itself has accepted ${value}, in ballot ${ownReport.votedBallot}.`;
  }
  return `${name} reports ${value} from ballot ${ownReport.votedBallot}. ${describeSilentMember(state, ballot)}`;
}

/** Explains why the leader proceeds without the remaining member. */
function describeSilentMember(state: GameState, ballot: number): string {
  const promisedMask = getPromiseSenders(state, ballot);
  const silent = state.spec.maxBal.findIndex((_, member) => (promisedMask & (1 << member)) === 0);
  return `${memberName(silent)} does not respond, but two of three are a quorum.`;
}

function describeProposal(state: GameState, { ballot, member, value }: GameEvent): string {
  const name = memberName(member);
  const colour = valueName(value);
  const [newest] = listReportedVotes(state, ballot);
  if (!newest) return `No value was reported, so ${name} proposes ${colour}.`;
  if (newest.votedValue === value)
    return `${name} proposes ${colour}, the reported value with the highest ballot.`;
  return `${name} should adopt ${valueName(newest.votedValue)}, which has the highest ballot. That rule is off, so it proposes ${colour}.`;
}

function describeVote(
  state: GameState,
  { member, value }: GameEvent,
  decides: boolean,
  stateCount: number,
): string {
  const [name, colour] = [memberName(member), valueName(value)];
  const votes = state.spec.messages.filter((m) => m.type === '2b' && m.acceptor === member);
  const verb =
    votes.filter((m) => 'value' in m && m.value === value).length > 1 ? 'keeps' : 'accepts';
  if (!decides) return `${name} ${verb} ${colour}.`;
  if (checkAgreement(state.spec) !== null) {
    return `${name} accepts ${colour} in place of your write. Now ${colour} is chosen too, and your write is lost.`;
  }
  if (verb === 'keeps')
    return `${name} keeps ${colour}. Your write is safe, as it is in all ${formatInteger(stateCount)} states that the rules allow.`;
  return `Your write is ${colour}. Two of three acceptors have accepted it, so it is chosen.`;
}

function describeRefusal(state: GameState, action: RefusalEvent['action']): string {
  if (action.type !== 'propose') return 'The rules do not allow that.';
  const name = memberName(getLeader(state, action.ballot));
  const [newest] = listReportedVotes(state, action.ballot);
  return `${name} may not propose ${valueName(action.value)}: it must adopt ${valueName(newest!.votedValue)}, the reported value with the highest ballot.`;
}
