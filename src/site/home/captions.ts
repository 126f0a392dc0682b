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

/** Returns the letter that denotes a value in the picture. */
export const getValueLetter = (value: number): string => valueName(value).charAt(0);

/** Creates a frame's caption. `stateCount`: the number of states that are safe with all rules on. */
export function createCaption(
  state: GameState,
  events: readonly AttemptEvent[],
  stateCount = 0,
): string {
  const event = events[0];
  if (!event) return 'Three machines, and nothing saved yet.';
  switch (event.kind) {
    case 'ask':
      return `${memberName(event.member)} takes the lead, and asks what everybody holds.`;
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
  if (!ownReport) return `${name} holds nothing yet.`;
  const value = getValueLetter(ownReport.votedValue);
  if (member === getLeader(state, ballot)) {
    return `${name} itself holds ${value}, which is older.`;
  }
  const newer = reports.length > 1 && reports[0] === ownReport ? ', which is newer' : '';
  return `${name} answers: ${value}${newer}. ${describeSilentMember(state, ballot)}`;
}

/** Explains why the leader proceeds without the remaining member. */
function describeSilentMember(state: GameState, ballot: number): string {
  const promisedMask = getPromiseSenders(state, ballot);
  const silent = state.spec.maxBal.findIndex((_, member) => (promisedMask & (1 << member)) === 0);
  return `${memberName(silent)} is silent, but two are enough.`;
}

function describeProposal(state: GameState, { ballot, member, value }: GameEvent): string {
  const name = memberName(member);
  const letter = getValueLetter(value);
  const [newest] = listReportedVotes(state, ballot);
  if (!newest) return `${name} sends ${letter} to the others.`;
  if (newest.votedValue === value) return `So ${name} passes on ${letter}.`;
  return `The rule: pass on the newest, ${getValueLetter(newest.votedValue)}. It is off, so ${name} sends ${letter}.`;
}

function describeVote(
  state: GameState,
  { member, value }: GameEvent,
  decides: boolean,
  stateCount: number,
): string {
  const [name, letter] = [memberName(member), getValueLetter(value)];
  const votes = state.spec.messages.filter((m) => m.type === '2b' && m.acceptor === member);
  const verb =
    votes.filter((m) => 'value' in m && m.value === value).length > 1 ? 'keeps' : 'takes';
  if (!decides) return `${name} ${verb} ${letter}.`;
  if (checkAgreement(state.spec) !== null) {
    return `${name} takes ${letter} in place of your write. Now two of three hold ${letter}, so your write is lost.`;
  }
  if (verb === 'keeps')
    return `${name} keeps ${letter}. Your write is safe, as it is in all ${formatInteger(stateCount)} states that the rules allow.`;
  return `Your write is ${letter}. Two of three machines hold it, so it is saved.`;
}

function describeRefusal(state: GameState, action: RefusalEvent['action']): string {
  if (action.type !== 'propose') return 'The rules do not allow that.';
  const name = memberName(getLeader(state, action.ballot));
  const [newest] = listReportedVotes(state, action.ballot);
  return `${name} tries to send its old ${getValueLetter(action.value)}, and is stopped: ${getValueLetter(newest!.votedValue)} is newer, and the rule says to pass on the newest.`;
}
