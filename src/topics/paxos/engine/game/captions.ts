import { capitalize } from '#core/format.ts';
import { isRuleOff, listBrokenRules, RULE_TEXTS } from '../spec/broken-rules.ts';
import { listChosen } from '../spec/chosen.ts';
import { satisfiesInductiveInvariant } from '../spec/invariants.ts';
import { getMinQuorumSize, listMembers } from '../spec/model-config.ts';
import { NONE } from '../spec/types.ts';
import {
  findNeededLatePromise,
  findOnlyPromise,
  getIgnoreReason,
  getPhase1Status,
} from './facts.ts';
import { describeMessage, findPromise, formatMessage } from './message-text.ts';
import {
  findHighestReport,
  getLeader,
  getLearnedValue,
  getPromiseSenders,
  getReplySenders,
  isCrashed,
  listProposedValues,
  listReports,
  listVoters,
} from './messages.ts';
import { nameBallot, nameMember, nameValue, nameValueFirst, spellNumber } from './names.ts';
import type { GameEvent, GameState, MessageKey } from './types.ts';

/** Creates a frame's caption: actor, action and result, in at most 20 words. */
export function createCaption(state: GameState, events: readonly GameEvent[]): string {
  const [event] = events;
  if (!event) return describeInitialState(state);
  if (event.against && !events.some(({ kind }) => kind === 'decide')) {
    return `Against the rule, ${describeForcedAction(state, event)}`;
  }
  return describeEvent(state, event, events);
}

function describeForcedAction(state: GameState, event: GameEvent): string {
  const { kind, ballot, member, value } = event;
  const verb =
    kind === 'ask'
      ? `sends prepare(${nameBallot(state, ballot)})`
      : kind === 'promise'
        ? `promises ballot ${nameBallot(state, ballot)}`
        : `${kind === 'vote' ? 'accepts' : 'proposes'} ${nameValue(state, value)} in ballot ${nameBallot(state, ballot)}`;
  const isHarmless = satisfiesInductiveInvariant(state.spec);
  return `${nameMember(state, member)} ${verb}.${isHarmless ? ' In this state, that cannot violate safety.' : ''}`;
}

function describeInitialState({ config: { board } }: GameState): string {
  const needed = `${getMinQuorumSize(board.quorums2)} of ${board.acceptors}`;
  const [rule, ...others] = listBrokenRules(board);
  // A single ballot has no lower one to ask about, so it is safe without phase 1.
  if (!rule || (rule === 'skip-phase-1' && others.length === 0 && board.ballots === 1)) {
    return `No ballot has started. A value is chosen once ${needed} acceptors accept it in the same ballot.`;
  }
  const fault =
    others.length > 0
      ? `${capitalize(spellNumber(others.length + 1))} rules of Paxos are off`
      : `One rule is off: ${RULE_TEXTS[rule].fault}`;
  return `${fault}. Can two different values be chosen now?`;
}

function describeEvent(state: GameState, event: GameEvent, events: readonly GameEvent[]): string {
  const { kind, ballot, member, message, forgets } = event;
  const name = nameMember(state, member);
  switch (kind) {
    case 'ask':
      return `Proposer ${name} sends prepare(${nameBallot(state, ballot)}), which asks the acceptors to reject all lower ballots.`;
    case 'promise':
      return describePromise(state, event);
    case 'propose':
      return describeProposal(state, event);
    case 'vote':
    case 'decide':
      return describeVote(state, event, events);
    case 'hear':
    case 'learn':
      return message === '1b'
        ? describeReceivedPromise(state, event)
        : describeReceivedVote(state, event, events);
    case 'ignore':
      return describeIgnoredMessage(state, event);
    case 'hold':
      return `The network delays ${describeMessage(state, getKey(event))}.`;
    case 'release':
      return `The delay of ${describeMessage(state, getKey(event))} ends, so it is in flight again.`;
    case 'drop':
      return `The network drops ${describeMessage(state, getKey(event))}. The sender is not notified.`;
    case 'duplicate':
      return `The network duplicates ${describeMessage(state, getKey(event))}, so it can arrive again.`;
    case 'crash':
      return `${name} crashes. The other nodes cannot tell whether it is down or only slow.`;
    case 'restart':
      if (member >= state.config.board.acceptors) return `Proposer ${name} restarts.`;
      return forgets
        ? `${name} restarts without its state, so it has forgotten what it promised and accepted.`
        : `${name} restarts, and reads from its disk what it has promised and accepted.`;
    case 'prune':
      return `${name} erases what it has promised and accepted, because a value is already chosen.`;
    case 'set-up':
      return describeInitialState(state);
  }
}

function getKey({ message, ballot, member, value }: GameEvent): MessageKey {
  return { kind: message!, ballot, member, value };
}

function describeReport(state: GameState, ballot: number, member: number): string {
  const promise = findPromise(state, ballot, member);
  return promise && promise.votedBallot !== NONE
    ? `${nameValue(state, promise.votedValue)} from ballot ${nameBallot(state, promise.votedBallot)}`
    : 'no accepted value';
}

function describePromise(state: GameState, { ballot, member }: GameEvent): string {
  const { board } = state.config;
  const name = nameMember(state, member);
  const leader = getLeader(state, ballot);
  if (!findOnlyPromise(state, ballot, member))
    return `Acceptor ${name} promises ballot ${nameBallot(state, ballot)} again, because it has forgotten its earlier promise.`;
  const promised = `${name} promises ballot ${nameBallot(state, ballot)} and reports ${describeReport(state, ballot, member)}.`;
  if (isRuleOff(board, 'one-number') && state.spec.maxVBal[member] === ballot) {
    return `${promised} It now stores ${nameValue(state, state.spec.maxVal[member]!)} under ballot ${nameBallot(state, ballot)}.`;
  }
  if ((getPromiseSenders(state, ballot) >> member) & 1) {
    return `${promised} ${describePhase1(state, ballot, 'Proposer ')}`;
  }
  return isCrashed(state, leader)
    ? `${promised} Its proposer, ${nameMember(state, leader)}, has crashed.`
    : `Acceptor ${promised} Its reply to ${nameMember(state, leader)} is in flight.`;
}

function describeReceivedPromise(state: GameState, { ballot, member }: GameEvent): string {
  const leader = nameMember(state, getLeader(state, ballot));
  return `${leader} receives ${nameMember(state, member)}’s promise, which reports ${describeReport(state, ballot, member)}. ${describePhase1(state, ballot)}`;
}

/** Describes in at most ten words what the received promises allow the ballot's proposer. */
function describePhase1(state: GameState, ballot: number, role = ''): string {
  const leader = role + nameMember(state, getLeader(state, ballot));
  const status = getPhase1Status(state, ballot);
  switch (status.kind) {
    case 'proposed':
      return `${leader} has already proposed${status.isFinal ? ', so this changes nothing' : ''}.`;
    case 'skipped':
      return `${leader} needs no promises to propose.`;
    case 'waiting':
      return `${leader} has ${status.count} of the ${getMinQuorumSize(state.config.board.quorums1)} promises it needs.`;
    case 'crashed':
      return `${leader} has a quorum, but has crashed.`;
    case 'blocking':
      return `Now ballot ${nameBallot(state, status.ballot)} can never choose ${nameValue(state, status.value)}.`;
    case 'differing':
      return `${leader} has a quorum, but the reported values differ.`;
    case 'unreported':
      return status.isSafe
        ? 'Any value is safe, because a quorum reported none.'
        : 'One quorum reported none, so any value is allowed.';
    case 'free':
      return `${leader} has a quorum and may propose any value.`;
    case 'forced':
      return `${leader} has a quorum and must propose ${nameValue(state, status.value)}.`;
  }
}

function describeProposal(state: GameState, { ballot, member, value }: GameEvent): string {
  const { board } = state.config;
  const colour = nameValue(state, value);
  const sends = `Proposer ${nameMember(state, member)} sends accept(${nameBallot(state, ballot)}, ${colour})`;
  if (listProposedValues(state, ballot).length > 1) {
    return `${sends}, although it has already proposed a different value in this ballot.`;
  }
  const highest = findHighestReport(state, ballot);
  const isCoincidence = isRuleOff(board, 'ignore-votes') && highest?.votedValue === value;
  if (isRuleOff(board, 'skip-phase-1') || isCoincidence) {
    return `${sends}, which asks the acceptors to accept ${colour} in ballot ${nameBallot(state, ballot)}.`;
  }
  const late = findNeededLatePromise(state, ballot);
  if (late)
    return `${sends}, counting old promises for ballot ${nameBallot(state, late.ballot)} towards its quorum.`;
  if (!highest) return `${sends}. No promise reported a value, so it was free to pick ${colour}.`;
  const report = `${nameMember(state, highest.acceptor)} reported ${nameValue(state, highest.votedValue)} from ballot ${nameBallot(state, highest.votedBallot)}`;
  if (highest.votedValue !== value) {
    return board.broken === null
      ? `${sends}. It relies on a quorum without ${nameMember(state, highest.acceptor)}, which reported ${nameValue(state, highest.votedValue)}.`
      : `${sends}, although ${report}.`;
  }
  return listReports(state, ballot).some(({ votedValue }) => votedValue !== value)
    ? `${sends}, because ${report}, the highest ballot reported.`
    : `${sends}, because ${report}.`;
}

function describeVote(state: GameState, event: GameEvent, events: readonly GameEvent[]): string {
  const { ballot, member, value } = event;
  const { board, maxBal, maxVBal } = state.spec;
  const colour = nameValue(state, value);
  const name = nameMember(state, member);
  const predicate = `accepts ${colour} in ballot ${nameBallot(state, ballot)}`;
  const accepts = `${name} ${predicate}`;
  const voters = listVoters(state, ballot, value);
  if (events.some(({ kind }) => kind === 'decide')) {
    const chosen = listChosen(state.spec);
    const isBroken = maxBal[member]! > ballot && isRuleOff(board, 'break-promise');
    const acts = isBroken ? `${name} breaks its promise and ${predicate}` : accepts;
    const count = new Set(chosen.map((each) => each.value)).size;
    if (count > 1)
      return `${acts}. ${capitalize(spellNumber(count))} different values are now chosen: a safety violation.`;
    return chosen.some((other) => other.ballot !== ballot)
      ? `${acts}. ${nameValueFirst(state, value)} is chosen again, which changes nothing.`
      : `${acts}. ${nameValueFirst(state, value)} is now chosen, because a quorum has accepted it.`;
  }
  if (maxBal[member]! > ballot)
    return `${accepts}, breaking its promise of ballot ${nameBallot(state, maxBal[member]!)}.`;
  const higher = state.spec.messages.findLast(
    (m) => m.type === '2b' && m.acceptor === member && m.ballot > ballot,
  );
  if (higher && maxVBal[member] === ballot && isRuleOff(board, 'lower-overwrites')) {
    return `${accepts}, and overwrites the value that it accepted in ballot ${nameBallot(state, higher.ballot)}.`;
  }
  const needed = getMinQuorumSize(board.quorums2);
  if (voters.length < needed) {
    return `${accepts}. That is ${voters.length} of the ${needed} acceptors needed to choose it.`;
  }
  return listChosen(state.spec).some((c) => c.ballot === ballot && c.value === value)
    ? `${accepts}. ${nameValueFirst(state, value)} was already chosen.`
    : `${accepts}, but no complete quorum has accepted it yet.`;
}

function describeReceivedVote(
  state: GameState,
  event: GameEvent,
  events: readonly GameEvent[],
): string {
  const { ballot, member, value } = event;
  const receives = `Proposer ${nameMember(state, getLeader(state, ballot))} receives ${formatMessage(state, getKey(event))} from ${nameMember(state, member)}`;
  if (events.some(({ kind }) => kind === 'learn')) {
    return `${receives}. With a quorum of replies, it learns that ${nameValue(state, value)} is chosen.`;
  }
  if (getLearnedValue(state, ballot) !== NONE) return `${receives}, but already knows the outcome.`;
  const count = listMembers(getReplySenders(state, ballot, value)).length;
  return `${receives}. It has ${count} of the ${getMinQuorumSize(state.config.board.quorums2)} replies it needs.`;
}

function describeIgnoredMessage(state: GameState, event: GameEvent): string {
  const { ballot, member, message } = event;
  const name = nameMember(state, member);
  const leader = nameMember(state, getLeader(state, ballot));
  const text = formatMessage(state, getKey(event));
  if (message === '1b' && isRuleOff(state.config.board, 'count-twice')) {
    return `${leader} receives ${name}’s promise again, and counts it again. ${describePhase1(state, ballot)}`;
  }
  if (message === '1b' || message === '2b') {
    return `Proposer ${leader} receives ${text} from ${name} again, and ignores the duplicate.`;
  }
  const reason = getIgnoreReason(state, getKey(event));
  // The engine also ignores a copy whose original the acceptor has forgotten.
  if (reason === 'duplicate')
    return `Acceptor ${name} receives ${text} again, and the duplicate has no effect.`;
  return reason === 'outdated'
    ? `Acceptor ${name} ignores ${text}, because it has promised the higher ballot ${nameBallot(state, state.spec.maxBal[member]!)}.`
    : `Acceptor ${name} ignores ${text}, because it has already accepted a value in that ballot.`;
}
