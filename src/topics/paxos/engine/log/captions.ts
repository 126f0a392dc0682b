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
import { type LogEvent, type LogState, NONE } from './types.ts';

type EventOfKind<Kind extends LogEvent['kind']> = Extract<LogEvent, { readonly kind: Kind }>;

const findEvent = <Kind extends LogEvent['kind']>(
  events: readonly LogEvent[],
  kind: Kind,
): EventOfKind<Kind> | undefined => events.find((e): e is EventOfKind<Kind> => e.kind === kind);

/** Creates a frame's caption, in about 20 words at most. */
export function createCaption(state: LogState, events: readonly LogEvent[]): string {
  const first = events[0];
  if (!first) return describeInitialState(state);
  switch (first.kind) {
    case 'submit':
      return describeSubmit(state, first);
    case 'ask':
      return `${memberName(first.member)} sends one prepare(${first.ballot}) for all ${spellNumber(state.config.slots)} slots, and promises ${ballotName(first.ballot)} itself.`;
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
      return `${memberName(first.member)} restarts with its promise and its log. To lead, it would need a new, higher ballot.`;
    default:
      return '';
  }
}

function describeInitialState({ config: { members, slots } }: LogState): string {
  return `${capitalize(spellNumber(members))} nodes replicate a log of ${spellNumber(slots)} slots, each for one command. There is no leader yet.`;
}

function describeSubmit(state: LogState, { command }: EventOfKind<'submit'>): string {
  const ballot = getCurrentBallot(state);
  const sends = `A client sends ${command}`;
  if (ballot === NONE || !isPrepared(state, ballot)) {
    return `${sends}, which has to wait until a leader has completed phase 1.`;
  }
  const leader = leaderName(state, ballot);
  const slot = planSlots(state, ballot).findIndex((plan) => plan.kind === 'free');
  if (slot < 0) return `${sends}, but the log has no free slot.`;
  return getNextCommand(state, ballot) === command
    ? `${sends}. Leader ${leader} has completed phase 1, so it can propose it for ${slotName(slot)} immediately.`
    : `${sends}. Leader ${leader} queues it after the earlier commands.`;
}

function describePromise(
  state: LogState,
  { ballot, member, heard: isReceived, quorum }: EventOfKind<'promise'>,
): string {
  const leader = leaderName(state, ballot);
  const promises = `${memberName(member)} promises ${ballotName(ballot)}`;
  if (!isReceived) return `${promises}, but its leader ${leader} has crashed.`;
  const count = state.ballots[ballot]!.promises.length;
  const needed = getQuorumSize(state);
  if (quorum) return `${promises}, completing a quorum. ${describeSlotPlans(state, ballot)}`;
  return count < needed
    ? `${promises} for every slot. ${leader} has ${count} of the ${needed} promises it needs.`
    : `${promises} for every slot. ${leader} already has a quorum.`;
}

/** Describes the slots that a leader must propose again or fill once it has a quorum. */
function describeSlotPlans(state: LogState, ballot: number): string {
  const leader = leaderName(state, ballot);
  const plans = planSlots(state, ballot);
  const describeTask = (kind: string, verb: string) => {
    const slots = plans.flatMap((plan, slot) => (plan.kind === kind ? [slot] : []));
    return slots.length > 0 ? [`${verb} ${formatSlots(slots)}`] : [];
  };
  const tasks = [...describeTask('copy', 'finish'), ...describeTask('gap', 'fill')];
  return tasks.length === 0
    ? `Leader ${leader} has finished phase 1 for every slot.`
    : `Leader ${leader} must ${tasks.join(', and ')}.`;
}

function describeProposal(state: LogState, event: EventOfKind<'propose'>): string {
  const { ballot, slot, member, value, ground } = event;
  const proposes = `Leader ${memberName(member)} proposes ${commandName(value)} for ${slotName(slot)}`;
  if (ground === 'gap') return `${proposes}, a gap for which no promise reported a value.`;
  if (ground === 'report') return `${proposes}, because that reported value may already be chosen.`;
  const pending = state.ballots[ballot]!.proposals.flatMap((other, s) =>
    other !== null && s < slot && listChoosingBallots(state, s).length === 0 ? [s] : [],
  );
  return pending.length === 0
    ? `${proposes} and accepts it itself. Phase 1 is not repeated.`
    : `${proposes}, without waiting for ${formatSlots(pending)} to be chosen.`;
}

function describeAccept(
  state: LogState,
  { ballot, slot, member, value }: EventOfKind<'accept'>,
  events: readonly LogEvent[],
): string {
  const accepts = `${memberName(member)} accepts ${commandName(value)} for ${slotName(slot)}`;
  const leader = leaderName(state, ballot);
  const chosen = findEvent(events, 'chosen');
  if (chosen && !findEvent(events, 'learn')) {
    return `${accepts}. It is chosen, but no node knows, because leader ${leader} crashed.`;
  }
  if (chosen) {
    const applied = findEvent(events, 'apply')?.slots ?? [];
    return applied.length > 0
      ? `${accepts}. Leader ${leader} learns that it is chosen, and applies ${formatSlots(applied)}.`
      : `${accepts}. It is chosen, but ${describeGap(state, getLeader(state, ballot))}.`;
  }
  return listChoosingBallots(state, slot).length > 0
    ? `${accepts} in ${ballotName(ballot)}. That value is already chosen.`
    : `${accepts}. That is ${countVotes(state, ballot, slot)} of the ${getQuorumSize(state)} acceptors needed to choose it.`;
}

/** Describes the first slot that keeps a member from applying later ones. */
function describeGap(state: LogState, member: number): string {
  const gap = listAppliedSlots(state, state.members[member]!).length;
  return `${memberName(member)} must apply ${slotName(gap)} first`;
}

function describeLearn(
  state: LogState,
  { member, from, slots }: EventOfKind<'learn'>,
  events: readonly LogEvent[],
): string {
  const learns = `${memberName(member)} learns the chosen ${slots.length === 1 ? 'command' : 'commands'} of ${formatSlots(slots)} from ${memberName(from)}`;
  const applied = findEvent(events, 'apply')?.slots ?? [];
  if (applied.length === 0) return `${learns}, but ${describeGap(state, member)}.`;
  const own = slots.length === 1 ? 'it' : 'them';
  return `${learns}, and applies ${String(applied) === String(slots) ? own : formatSlots(applied)}.`;
}

function describeCrash(state: LogState, { member }: EventOfKind<'crash'>): string {
  const name = memberName(member);
  const ledBallot = state.ballots.findLastIndex(
    (ballotState, b) => ballotState.isStarted && getLeader(state, b) === member,
  );
  const current = getCurrentBallot(state);
  return ledBallot === NONE || (current !== NONE && current > ledBallot)
    ? `${name} crashes. Its promise and its accepted commands stay on its disk.`
    : `Leader ${name} crashes. Its accept messages may still arrive, but no node counts the replies.`;
}
