import type { Step } from '#core/engine.ts';
import {
  getLeader,
  isChosen,
  isPrepared,
  listAppliedSlots,
  listChoosingBallots,
} from './derived.ts';
import type { BallotState, LogEvent, LogPromise, LogState, Member } from './types.ts';

type LogStep = Step<LogState, LogEvent>;

export function withMember(state: LogState, member: number, change: Partial<Member>): LogState {
  const changed = { ...state.members[member]!, ...change };
  return { ...state, members: state.members.with(member, changed) };
}

export function withBallot(
  state: LogState,
  ballot: number,
  change: Partial<BallotState>,
): LogState {
  const changed = { ...state.ballots[ballot]!, ...change };
  return { ...state, ballots: state.ballots.with(ballot, changed) };
}

/** Records a member's promise, which the leader receives unless it has crashed. */
export function applyPromise(state: LogState, ballot: number, member: number): LogStep {
  const { isLeaderRunning, promises } = state.ballots[ballot]!;
  const { accepted } = state.members[member]!;
  const votes = state.config.broken === 'omit-votes' ? accepted.map(() => null) : accepted;
  const promise: LogPromise = { member, votes };
  const nextPromises = [...promises, promise].toSorted((a, b) => a.member - b.member);
  const updated = withMember(state, member, { promisedBallot: ballot });
  const after = isLeaderRunning ? withBallot(updated, ballot, { promises: nextPromises }) : updated;
  const quorum = isLeaderRunning && isPrepared(after, ballot) && !isPrepared(state, ballot);
  return {
    state: after,
    events: [{ kind: 'promise', ballot, member, heard: isLeaderRunning, quorum }],
  };
}

/** Records a member's vote. A running leader learns the value when the vote completes a quorum. */
export function applyVote(state: LogState, ballot: number, slot: number, member: number): LogStep {
  const ballotState = state.ballots[ballot]!;
  const value = ballotState.proposals[slot]!;
  const { accepted, promisedBallot } = state.members[member]!;
  // Only `break-promise` allows a vote below the promise or below the stored vote.
  const hasHigherVote = (accepted[slot]?.ballot ?? ballot) > ballot;
  const updated = withMember(state, member, {
    promisedBallot: Math.max(promisedBallot, ballot),
    accepted: hasHigherVote ? accepted : accepted.with(slot, { ballot, value }),
  });
  const voters = ballotState.voters.with(slot, ballotState.voters[slot]! | (1 << member));
  const after = withBallot(updated, ballot, { voters });
  if (!isChosen(after, ballot, slot) || isChosen(state, ballot, slot)) {
    return { state: after, events: [] };
  }
  const again = listChoosingBallots(after, slot)[0]! < ballot;
  const chosen: LogEvent = { kind: 'chosen', ballot, slot, value, again };
  const leader = getLeader(state, ballot);
  const { learned } = after.members[leader]!;
  if (!ballotState.isLeaderRunning || learned[slot] !== null)
    return { state: after, events: [chosen] };
  const learnStep = applyLearn(after, leader, leader, learned.with(slot, value));
  return { state: learnStep.state, events: [chosen, ...learnStep.events] };
}

/** Replaces a member's learned commands, and reports the slots that it can now apply. */
export function applyLearn(
  state: LogState,
  member: number,
  from: number,
  learned: Member['learned'],
): LogStep {
  const old = state.members[member]!.learned;
  const slots = learned.flatMap((value, slot) => (value === old[slot] ? [] : [slot]));
  const after = withMember(state, member, { learned });
  const before = listAppliedSlots(state, state.members[member]!);
  const applied = listAppliedSlots(after, after.members[member]!).filter(
    (s) => !before.includes(s),
  );
  const learn: LogEvent = { kind: 'learn', member, from, slots };
  const apply: LogEvent = { kind: 'apply', member, slots: applied };
  return { state: after, events: applied.length > 0 ? [learn, apply] : [learn] };
}
