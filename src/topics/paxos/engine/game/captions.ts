import { capitalize, formatList } from '#core/format.ts';
import { listChosen } from '../spec/chosen.ts';
import { isSound, satisfiesInductiveInvariant } from '../spec/invariants.ts';
import { listMembers } from '../spec/model-config.ts';
import { NONE } from '../spec/types.ts';
import {
  countDuplicatePromises,
  getLeader,
  getPromiseSenders,
  hasQuorumWithoutVotes,
  isCrashed,
  listCountedQuorums,
  listReceivedPromises,
  listVotedValues,
  type Promise1b,
} from './messages.ts';
import { formatMembers, memberName, spellNumber, valueName } from './names.ts';
import { describeMessage } from './network.ts';
import { protocolRules } from './protocol.ts';
import type { GameEvent, GameState, ProtocolAction } from './types.ts';

/** Lists the values that the leader of a ballot may propose now. */
export function listProposableValues(state: GameState, ballot: number): readonly number[] {
  const values = Array.from({ length: state.config.board.values }, (_, value) => value);
  return values.filter((value) => protocolRules.isLegal(state, { type: 'propose', ballot, value }));
}

export function createCaption(state: GameState, events: readonly GameEvent[]): string {
  if (events.length === 0) return describeInitialState(state);
  const caption = events
    .map((event) => describeEvent(state, event))
    .filter((sentence) => sentence !== '')
    .join(' ');
  const { against } = events[0]!;
  return against ? `Against the rule, ${caption}${describeForcedOutcome(state, against)}` : caption;
}

/**
 * Notes that a forced action is harmless, or that another rule is disabled too; otherwise empty.
 */
function describeForcedOutcome({ spec }: GameState, against: ProtocolAction['type']): string {
  if (!isSound(spec.board)) return ' On this board another rule is off as well.';
  if (!satisfiesInductiveInvariant(spec)) return '';
  const reason =
    against === 'propose'
      ? 'no other colour can win in an earlier ballot'
      : 'no leader can be misled by it';
  return ` This time it does no harm: ${reason}.`;
}

function describeInitialState(state: GameState): string {
  const { board, replies } = state.config;
  const needed = Math.min(...board.quorums2.map((q) => listMembers(q).length));
  const deliveryNote = replies === 'posted' ? ' Every message has to be delivered by itself.' : '';
  return `${capitalize(spellNumber(board.acceptors))} members, and nobody has asked for anything yet. A colour wins with ${spellNumber(needed)} ${needed === 1 ? 'vote' : 'votes'} in one ballot.${deliveryNote}`;
}

function describeEvent(state: GameState, event: GameEvent): string {
  const { kind, ballot, member, value, message, forgets } = event;
  const leader = ballot === NONE ? '' : memberName(getLeader(state, ballot));
  switch (kind) {
    case 'ask':
      return `${leader} asks everyone for a promise: to vote in no ballot before ${ballot}.`;
    case 'promise':
      return describePromise(state, event);
    case 'propose':
      return describeOverruledLeader(state, event) ?? describeProposal(state, event);
    case 'vote':
      return describeVote(state, event);
    case 'decide':
      return describeDecision(state, event);
    case 'hear':
      return message === '2b'
        ? `${memberName(member)}’s vote for ${valueName(value)} in ballot ${ballot} reaches ${leader}.`
        : `${memberName(member)}’s promise reaches ${leader}. ${describeQuorumProgress(state, ballot)}`;
    case 'learn':
      return state.config.replies === 'posted'
        ? `${leader} now knows that ${valueName(value)} has won. It had won before.`
        : '';
    case 'ignore':
      return describeIgnoredMessage(state, event);
    case 'hold':
      return `${describeEventMessage(state, event)} is held back.`;
    case 'release':
      return `${describeEventMessage(state, event)} is on its way again.`;
    case 'drop':
      return `${describeEventMessage(state, event)} is lost. Nobody is told.`;
    case 'duplicate':
      return `There are now more copies of ${describeEventMessage(state, event)}.`;
    case 'crash':
      return `${memberName(member)} goes silent. Nobody can tell whether it is slow or gone.`;
    case 'restart':
      return forgets
        ? `${memberName(member)} is back, and remembers neither promise nor vote.`
        : `${memberName(member)} is back, with the promise and the votes it had written down.`;
    case 'prune':
      return `${memberName(member)} deletes its promise and its votes: a colour has won, and it thinks that it needs them no more.`;
    case 'set-up':
      return `The board is set up. ${describeInitialState(state)}`;
  }
}

const describeEventMessage = (state: GameState, { message, ballot, member, value }: GameEvent) =>
  describeMessage(state, { kind: message!, ballot, member, value });

function findLatestPromise(state: GameState, ballot: number, member: number): Promise1b | null {
  const all = state.spec.messages.filter(
    (m): m is Promise1b => m.type === '1b' && m.ballot === ballot && m.acceptor === member,
  );
  return all.at(-1) ?? null;
}

function describePromise(state: GameState, { ballot, member }: GameEvent): string {
  const report = findLatestPromise(state, ballot, member);
  const name = memberName(member);
  const leader = getLeader(state, ballot);
  const reportClause =
    !report || report.votedBallot === NONE
      ? 'and reports no vote'
      : `and reports its latest vote: ${valueName(report.votedValue)} in ballot ${report.votedBallot}`;
  const isReceived = (getPromiseSenders(state, ballot) & (1 << member)) !== 0;
  const promised = `${name} promises ballot ${ballot} ${reportClause}.${describeRenumbering(state, report)}`;
  if (isReceived) return `${promised} ${describeQuorumProgress(state, ballot)}`;
  return isCrashed(state, leader)
    ? `${promised} ${memberName(leader)} is away and does not hear it.`
    : `${promised} The answer is on its way to ${memberName(leader)}.`;
}

/** Notes that a promise has overwritten the ballot of the stored vote (`one-number`). */
function describeRenumbering({ config }: GameState, report: Promise1b | null): string {
  if (config.board.broken !== 'one-number' || !report || report.votedBallot === NONE) return '';
  return ` It writes ${report.ballot} over that ${report.votedBallot}, so the vote will look newer than it is.`;
}

/** Lists the values that have a vote in a ballot below the given one. */
function listEarlierValues({ spec }: GameState, ballot: number): readonly number[] {
  const values = spec.messages.flatMap((m) =>
    m.type === '2b' && m.ballot < ballot ? m.value : [],
  );
  return [...new Set(values)];
}

/** Describes the promises that a leader has received and the values that they allow. */
function describeQuorumProgress(state: GameState, ballot: number): string {
  const { board } = state.config;
  const promiseSenders = getPromiseSenders(state, ballot);
  const leader = memberName(getLeader(state, ballot));
  const count =
    listMembers(promiseSenders).length + countDuplicatePromises(state, ballot, promiseSenders);
  const hasQuorum = listCountedQuorums(state, ballot).length > 0;
  if (!hasQuorum) return `${leader} has ${spellNumber(count)} so far, no quorum yet.`;
  const allowed = listProposableValues(state, ballot);
  const votes = listReceivedPromises(state, ballot).filter((r) => r.votedBallot !== NONE);
  if (allowed.length === 0) return `${leader} has heard ${spellNumber(count)}.`;
  const excluded = votes.length === 0 && isSound(board) ? listEarlierValues(state, ballot) : [];
  if (excluded.length > 0) {
    return `${leader} has its quorum, and nobody in it has voted: ${formatList(excluded.map(valueName))} can no longer win to the left, so ${leader} may propose any colour.`;
  }
  if (votes.length === 0 || allowed.length === board.values) {
    const reason =
      votes.length === 0
        ? ', and nobody in it has voted'
        : board.broken === null && hasQuorumWithoutVotes(state, ballot)
          ? ' even without those who have voted'
          : '';
    return `${leader} has its quorum${reason}: it may propose any colour.`;
  }
  const highest = Math.max(...votes.map((r) => r.votedBallot));
  const colours = allowed.map(valueName).join(' or ');
  const several = new Set(votes.map((r) => r.votedValue)).size > 1;
  return allowed.length === 1 && board.broken === null
    ? `${leader} has its quorum. ${several ? 'The highest ballot rules' : `The vote reported is from ballot ${highest}`}, so ${colours} is the one colour it may propose.`
    : `${leader} has its quorum, and may propose ${colours}.`;
}

/** Describes a legal proposal that copies a later vote than the leader's own; otherwise `null`. */
function describeOverruledLeader(state: GameState, event: GameEvent): string | null {
  const { ballot, member, value, against } = event;
  if (against || state.config.board.broken !== null) return null;
  const reports = listReceivedPromises(state, ballot).filter((r) => r.votedBallot !== NONE);
  const own = reports.find(({ acceptor }) => acceptor === member);
  if (!own || own.votedValue === value) return null;
  const later = reports.find((r) => r.votedValue === value && r.votedBallot > own.votedBallot);
  if (!later) return null;
  return `${capitalize(valueName(value))}: the later vote. ${memberName(member)} proposes it, even though it had voted ${valueName(own.votedValue)} itself.`;
}

function describeProposal(state: GameState, { ballot, value }: GameEvent): string {
  const leader = memberName(getLeader(state, ballot));
  const reports = listReceivedPromises(state, ballot).filter((r) => r.votedBallot !== NONE);
  const from = reports
    .filter((r) => r.votedValue === value)
    .reduce<Promise1b | null>(
      (best, r) => (best === null || r.votedBallot > best.votedBallot ? r : best),
      null,
    );
  const reason =
    state.config.board.broken === 'skip-phase-1' || reports.length === 0
      ? 'its own choice'
      : from
        ? `the colour that ${memberName(from.acceptor)} reported from ballot ${from.votedBallot}`
        : 'a colour that nobody reported';
  const late = listReceivedPromises(state, ballot).find((r) => r.ballot !== ballot);
  const lateNote = late
    ? ` It has counted promises for ballot ${late.ballot}, which came late.`
    : '';
  return `${leader} proposes ${valueName(value)} in ballot ${ballot}: ${reason}.${lateNote}`;
}

function listVoters(state: GameState, ballot: number, value: number): readonly number[] {
  const members = Array.from({ length: state.config.board.acceptors }, (_, member) => member);
  return members.filter((m) => listVotedValues(state, m, ballot).includes(value));
}

function describeVote(state: GameState, { ballot, member, value }: GameEvent): string {
  const voters = listVoters(state, ballot, value);
  const needed = Math.min(...state.config.board.quorums2.map((q) => listMembers(q).length));
  const count = voters.length;
  const tally =
    count < needed
      ? ` ${capitalize(spellNumber(count))} of the ${spellNumber(needed)} it takes.`
      : '';
  const voteSentence = `${memberName(member)} votes ${valueName(value)} in ballot ${ballot}.`;
  return `${voteSentence}${describeStoredVote(state, member, ballot)}${tally}`;
}

/** Describes which vote stays stored after a vote below an earlier one; otherwise empty. */
function describeStoredVote(state: GameState, member: number, ballot: number): string {
  const { board } = state.config;
  const ballots = Array.from({ length: board.ballots }, (_, b) => b);
  const later = ballots.findLast((b) => b > ballot && listVotedValues(state, member, b).length > 0);
  if (later === undefined) return '';
  return board.broken === 'lower-overwrites'
    ? ` It writes that over its vote in ballot ${later}, and will report that one no more.`
    : ` Its vote in ballot ${later} stays on record as the latest.`;
}

function describeDecision(state: GameState, { ballot, value }: GameEvent): string {
  const chosen = listChosen(state.spec);
  const chosenValues = new Set(chosen.map((c) => c.value));
  if (chosenValues.size > 1) {
    const names = [...chosenValues].map(valueName).join(' and ');
    return `That decides a second colour: ${names} have both won.`;
  }
  const wasChosenBefore = chosen.some((c) => c.ballot !== ballot);
  const voters = formatMembers(listVoters(state, ballot, value));
  return wasChosenBefore
    ? `${capitalize(valueName(value))} wins again, in ballot ${ballot}: that changes nothing.`
    : `With the votes of ${voters} ${valueName(value)} has won, for good.`;
}

function describeIgnoredMessage(state: GameState, { ballot, member, message }: GameEvent): string {
  const name = memberName(member);
  const leader = memberName(getLeader(state, ballot));
  if (message === '1b' && state.config.board.broken === 'count-twice') {
    return `${leader} gets ${name}’s answer again, and counts it again. ${describeQuorumProgress(state, ballot)}`;
  }
  if (message === '1b' || message === '2b') {
    return `${leader} gets ${name}’s answer again, and learns nothing new.`;
  }
  const promisedBallot = state.spec.maxBal[member]!;
  const verb = message === '1a' ? 'promise' : 'vote in';
  return promisedBallot > ballot
    ? `The message that asks ${name} to ${verb} ballot ${ballot} comes too late: it has promised ${promisedBallot}. ${name} says nothing, and need not.`
    : `${name} has answered that message before, and a second copy changes nothing.`;
}
