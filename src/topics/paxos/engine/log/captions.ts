import { capitalize } from '#core/format.ts';
import {
  countVotes,
  getCurrentBallot,
  getLeader,
  getNextCommand,
  getQuorumSize,
  isPrepared,
  listAppliedSlots,
  listChoosingBallots,
  planSlots,
} from './derived.ts';
import {
  ballotName,
  commandName,
  formatSlots,
  leaderName,
  memberName,
  slotName,
  spellNumber,
} from './names.ts';
import { type LogEvent, type LogState, NO_OP, NONE } from './types.ts';

type EventOfKind<Kind extends LogEvent['kind']> = Extract<LogEvent, { readonly kind: Kind }>;

const findEvent = <Kind extends LogEvent['kind']>(
  events: readonly LogEvent[],
  kind: Kind,
): EventOfKind<Kind> | undefined => events.find((e): e is EventOfKind<Kind> => e.kind === kind);

export function createCaption(state: LogState, events: readonly LogEvent[]): string {
  const first = events[0];
  if (!first) return describeInitialState(state);
  switch (first.kind) {
    case 'submit':
      return describeSubmit(state, first);
    case 'ask':
      return `${memberName(first.member)} asks everyone to promise ${ballotName(first.ballot)}, once for all ${spellNumber(state.config.slots)} slots, and promises it itself.${describeOwnVotes(state, first)}`;
    case 'promise':
      return describePromise(state, first);
    case 'propose':
      return describeProposal(state, first);
    case 'accept':
      return describeAccept(state, first, events);
    case 'learn':
      return describeLearn(state, first, events);
    case 'crash':
      return describeCrash(state, first);
    case 'restart':
      return `${memberName(first.member)} is back with what it had on disk: its promise, its votes and what it knew. It leads nothing until it asks with a higher ballot.`;
    default:
      return '';
  }
}

function describeInitialState({ config }: LogState): string {
  const { members, slots } = config;
  return `${capitalize(spellNumber(members))} members keep one log of ${spellNumber(slots)} slots. Each slot will hold one command, and nobody leads yet.`;
}

function describeSubmit(state: LogState, { command }: EventOfKind<'submit'>): string {
  const ballot = getCurrentBallot(state);
  if (ballot === NONE || !isPrepared(state, ballot)) {
    return `A client sends ${command}. It waits until there is a leader to give it a slot.`;
  }
  const leader = leaderName(state, ballot);
  const slot = planSlots(state, ballot).findIndex((plan) => plan.kind === 'free');
  if (slot < 0) return `A client sends ${command}, but the log has no slot left.`;
  if (getNextCommand(state, ballot) !== command) {
    return `A client sends ${command}. It waits behind those that ${leader} has yet to place.`;
  }
  return `A client sends ${command}. ${leader} has a quorum's promises for every slot, so ${slotName(slot)} can take it at once.`;
}

function describeOwnVotes(state: LogState, { ballot, member }: EventOfKind<'ask'>): string {
  const slots = listReportedSlots(state, ballot, member);
  return slots.length === 0
    ? ''
    : ` It has votes of its own to count in, in ${formatSlots(slots)}.`;
}

function listReportedSlots(state: LogState, ballot: number, member: number): readonly number[] {
  const report = state.ballots[ballot]!.promises.find((r) => r.member === member);
  return report?.votes.flatMap((vote, slot) => (vote ? [slot] : [])) ?? [];
}

function describePromise(
  state: LogState,
  { ballot, member, heard: isReceived, quorum }: EventOfKind<'promise'>,
): string {
  const leader = leaderName(state, ballot);
  const name = memberName(member);
  if (!isReceived)
    return `${name} promises ${ballotName(ballot)}, but ${leader} has gone and does not hear it.`;
  const slots = listReportedSlots(state, ballot, member);
  const reportClause =
    slots.length === 0
      ? 'and reports that it has accepted nothing'
      : `and reports its votes in ${formatSlots(slots)}`;
  const promise = `${name} promises ${ballotName(ballot)} for every slot, ${reportClause}.`;
  const count = state.ballots[ballot]!.promises.length;
  if (!quorum) return `${promise} ${leader} has heard ${count} of ${state.config.members}.`;
  return `${promise} ${describeSlotPlans(state, ballot)}`;
}

/** Describes the slots that a leader must copy or fill once it has a quorum. */
function describeSlotPlans(state: LogState, ballot: number): string {
  const leader = leaderName(state, ballot);
  const plans = planSlots(state, ballot);
  const listSlots = (kind: string) =>
    plans.flatMap((plan, slot) => (plan.kind === kind ? [slot] : []));
  const [copies, gaps] = [listSlots('copy'), listSlots('gap')];
  if (copies.length === 0 && gaps.length === 0) {
    return `That is a quorum, and phase 1 is over for every slot: ${leader} is free to propose.`;
  }
  const tasks = [
    copies.length > 0 ? `copy what is reported in ${formatSlots(copies)}` : '',
    gaps.length > 0
      ? `fill ${gaps.length === 1 ? 'the gap' : 'the gaps'} in ${formatSlots(gaps)}`
      : '',
  ].filter((task) => task !== '');
  return `That is a quorum: ${leader} has to ${tasks.join(' and ')}.`;
}

function describeProposal(state: LogState, event: EventOfKind<'propose'>): string {
  const { ballot, slot, member, value, ground } = event;
  const name = memberName(member);
  if (ground === 'gap') {
    const reason = `Nobody in ${name}'s quorum has a vote in ${slotName(slot)}, so nothing was chosen there.`;
    return value === NO_OP
      ? `${reason} ${name} proposes a no-op, so that later slots can be applied at once.`
      : `${reason} ${name} may put ${value} there, though later slots have to wait for it.`;
  }
  if (ground === 'report') {
    return `${name} proposes ${commandName(value)} for ${slotName(slot)} again, now in ${ballotName(ballot)}. It is the reported vote with the highest ballot there, and it may have been chosen.`;
  }
  const proposes = `${name} proposes ${value} for ${slotName(slot)} in ${ballotName(ballot)} and accepts it itself.`;
  const proposalCount = state.ballots[ballot]!.proposals.filter((v) => v !== null).length;
  const commandIndex = state.config.commands.indexOf(value);
  const waitNote =
    commandIndex < state.submittedCount - 1
      ? ` Its client has waited since before ${state.config.commands[state.submittedCount - 1]}.`
      : '';
  if (waitNote && proposalCount > 1) return `${proposes}${waitNote}`;
  if (proposalCount === 1) return `${proposes} Only phase 2 is left to do.`;
  const pending = state.ballots[ballot]!.proposals.flatMap((v, s) =>
    v !== null && s < slot && listChoosingBallots(state, s).length === 0 ? [s] : [],
  );
  const phase1Note = 'The promises it has cover this slot too, so there is no phase 1';
  return pending.length === 0
    ? `${proposes} ${phase1Note}.`
    : `${proposes} ${phase1Note}, and it does not wait for ${formatSlots(pending)}.`;
}

function describeAccept(
  state: LogState,
  event: EventOfKind<'accept'>,
  events: readonly LogEvent[],
): string {
  const { ballot, slot, member, value } = event;
  const accepts = `${memberName(member)} accepts ${commandName(value)} in ${slotName(slot)}, ${ballotName(ballot)}.`;
  const chosen = findEvent(events, 'chosen');
  const count = countVotes(state, ballot, slot);
  if (chosen) return `${accepts} ${describeChosen(state, chosen, events)}`;
  const before = listChoosingBallots(state, slot)[0];
  if (before === undefined) {
    return `${accepts} ${capitalize(spellNumber(count))} of the ${spellNumber(getQuorumSize(state))} votes it needs ${count === 1 ? 'is' : 'are'} there.`;
  }
  return before === ballot
    ? `${accepts} It was chosen there before; one more member holds it now.`
    : `${accepts} It was chosen in ${ballotName(before)}, so no other value could have been proposed.`;
}

function describeChosen(
  state: LogState,
  chosen: EventOfKind<'chosen'>,
  events: readonly LogEvent[],
): string {
  const { ballot, slot, again } = chosen;
  const leader = leaderName(state, ballot);
  const quorum = `${spellNumber(getQuorumSize(state))} of ${spellNumber(state.config.members)}`;
  const learnEvent = findEvent(events, 'learn');
  if (!learnEvent && again) return `That is ${quorum}, in a slot where it had been chosen before.`;
  if (!learnEvent) {
    return `That is ${quorum}, so ${slotName(slot)} is chosen, but ${leader} is not there to count: nobody knows.`;
  }
  const sentence = again
    ? `That is ${quorum}. It had been chosen before, and only now somebody knows: ${leader}.`
    : `That is ${quorum}: ${slotName(slot)} is chosen, and ${leader} knows it.`;
  return `${sentence}${describeApplied(state, getLeader(state, ballot), events, slot)}`;
}

/** Describes which slots a member can apply after learning one or more. */
function describeApplied(
  state: LogState,
  member: number,
  events: readonly LogEvent[],
  slot: number,
): string {
  const applied = findEvent(events, 'apply')?.slots ?? [];
  if (applied.length > 1) return ` It can apply ${formatSlots(applied)} at last.`;
  if (applied.length === 1) return '';
  const hole = listAppliedSlots(state, state.members[member]!).length;
  return hole < slot ? ` It cannot apply it yet: it does not know ${slotName(hole)}.` : '';
}

function describeLearn(
  state: LogState,
  event: EventOfKind<'learn'>,
  events: readonly LogEvent[],
): string {
  const { member, from, slots } = event;
  const name = memberName(member);
  const applied = findEvent(events, 'apply')?.slots ?? [];
  const applySentence = applied.length > 0 ? `It applies ${formatSlots(applied)}.` : '';
  if (slots.length > 1) {
    return `${memberName(from)} sends ${name} what it missed: ${formatSlots(slots)}. ${applySentence || describeApplied(state, member, events, slots[0]!).trim()}`.trim();
  }
  const slot = slots[0]!;
  const learnSentence = `${memberName(from)} tells ${name} that ${slotName(slot)} holds ${commandName(state.members[member]!.learned[slot]!)}.`;
  if (applied.length > 1)
    return `${learnSentence} That closes its hole, and it applies ${formatSlots(applied)}.`;
  if (applied.length === 1)
    return `${learnSentence} Until now it was chosen without ${name} knowing; ${name} applies it.`;
  return `${learnSentence}${describeApplied(state, member, events, slot)}`;
}

function describeCrash(state: LogState, { member }: EventOfKind<'crash'>): string {
  const name = memberName(member);
  const ledBallot = state.ballots.findLastIndex(
    (ballotState, b) => ballotState.isStarted && getLeader(state, b) === member,
  );
  const current = getCurrentBallot(state);
  if (ledBallot === NONE || (current !== NONE && current > ledBallot)) {
    return `${name} crashes. What it promised and accepted is on its disk, and the others go on without it.`;
  }
  const pending = state.config.commands
    .slice(0, state.submittedCount)
    .filter((c) => !state.members.some((m) => m.learned.includes(c)));
  const waiting =
    pending.length === 0 ? '' : ` The clients of ${joinNames(pending)} have no answer.`;
  return `${name} crashes while it leads ${ballotName(ledBallot)}.${waiting} What it sent may still arrive, but nobody counts the votes.`;
}

const joinNames = (names: readonly string[]) =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
