import { getMajoritySize, listMembers } from '../spec/model-config.ts';
import { type Command, type LogState, type Member, NO_OP, NONE, type Vote } from './types.ts';

/** Returns the leader of a ballot, assigned round-robin. */
export function getLeader({ config }: LogState, ballot: number): number {
  return ballot % config.members;
}

export function getQuorumSize({ config }: LogState): number {
  return getMajoritySize(config.members);
}

/** Returns the highest ballot whose leader is running and has promised no higher one, or `NONE`. */
export function getCurrentBallot(state: LogState): number {
  return state.ballots.findLastIndex(
    (ballotState, ballot) =>
      ballotState.isLeaderRunning &&
      state.members[getLeader(state, ballot)]!.promisedBallot === ballot,
  );
}

/** Whether the leader has a quorum of promises, which completes phase 1 for all slots. */
export function isPrepared(state: LogState, ballot: number): boolean {
  return state.ballots[ballot]!.promises.length >= getQuorumSize(state);
}

/** Lists the members whose promise the ballot's leader has not received. */
export function listNonResponders(state: LogState, ballot: number): readonly number[] {
  const responders = new Set(state.ballots[ballot]!.promises.map((r) => r.member));
  return state.members.map((_, member) => member).filter((member) => !responders.has(member));
}

export function countVotes(state: LogState, ballot: number, slot: number): number {
  return listMembers(state.ballots[ballot]!.voters[slot]!).length;
}

export function isChosen(state: LogState, ballot: number, slot: number): boolean {
  return countVotes(state, ballot, slot) >= getQuorumSize(state);
}

/** The ballots in which a slot is chosen, ascending. */
export function listChoosingBallots(state: LogState, slot: number): readonly number[] {
  return state.ballots.map((_, ballot) => ballot).filter((b) => isChosen(state, b, slot));
}

/** Returns the command chosen in a slot, even if no member has learned it; otherwise `null`. */
export function getChosenCommand(state: LogState, slot: number): Command | null {
  const ballot = listChoosingBallots(state, slot)[0];
  return ballot === undefined ? null : state.ballots[ballot]!.proposals[slot]!;
}

/** Lists a member's learned slots up to the first hole. */
export function listAppliedSlots(state: LogState, { learned }: Member): readonly number[] {
  const slots = learned.map((_, slot) => slot).filter((slot) => learned[slot] !== null);
  if (state.config.broken === 'apply-over-holes') return slots;
  return slots.filter((slot, i) => slot === i);
}

/** Finds the highest-ballot vote for a slot among the promises that the leader has received. */
export function findHighestReportedVote(
  state: LogState,
  ballot: number,
  slot: number,
): Vote | null {
  let highest: Vote | null = null;
  for (const { votes } of state.ballots[ballot]!.promises) {
    const vote = votes[slot];
    if (vote && (highest === null || vote.ballot > highest.ballot)) highest = vote;
  }
  return highest;
}

/**
 * Value that a leader must propose in a slot. `copy` repeats the vote reported from ballot `from`;
 * `gap` is an empty slot below a used one.
 */
export type SlotPlan =
  /** The leader has already proposed in this slot and ballot. */
  | { readonly kind: 'proposed'; readonly value: Command }
  /** The leader has learned the chosen value. */
  | { readonly kind: 'known'; readonly value: Command }
  | { readonly kind: 'copy'; readonly value: Command; readonly from: number }
  | { readonly kind: 'gap'; readonly value: Command }
  /** `value` is the next client command; `null` if none is pending or an earlier slot is free. */
  | { readonly kind: 'free'; readonly value: Command | null };

/** Returns the plan for each slot. Valid only once the ballot is prepared. */
export function planSlots(state: LogState, ballot: number): readonly SlotPlan[] {
  const ballotState = state.ballots[ballot]!;
  const { learned } = state.members[getLeader(state, ballot)]!;
  const reports = ballotState.proposals.map((_, slot) =>
    findHighestReportedVote(state, ballot, slot),
  );
  const lastUsedSlot = reports.findLastIndex((r, slot) => r !== null || learned[slot] !== null);
  const next = getNextCommand(state, ballot);
  let isFirstFree = true;
  return ballotState.proposals.map((proposed, slot): SlotPlan => {
    const [report, chosen] = [reports[slot], learned[slot]];
    if (proposed !== null) return { kind: 'proposed', value: proposed };
    if (chosen) return { kind: 'known', value: chosen };
    if (report) return { kind: 'copy', value: report.value, from: report.ballot };
    if (slot < lastUsedSlot) return { kind: 'gap', value: NO_OP };
    const plan: SlotPlan = { kind: 'free', value: isFirstFree ? next : null };
    isFirstFree = false;
    return plan;
  });
}

/** Returns the client commands that the ballot's leader has proposed, learned or must copy. */
export function getAssignedCommands(state: LogState, ballot: number): ReadonlySet<Command> {
  const ballotState = state.ballots[ballot]!;
  const { learned } = state.members[getLeader(state, ballot)]!;
  const reported = ballotState.proposals.map(
    (_, slot) => findHighestReportedVote(state, ballot, slot)?.value,
  );
  const all = [...ballotState.proposals, ...learned, ...reported];
  return new Set(all.filter((value): value is Command => value != null && value !== NO_OP));
}

/** The first of the clients' commands that the leader of a ballot has no slot for. */
export function getNextCommand(state: LogState, ballot: number): Command | null {
  const assigned = getAssignedCommands(state, ballot);
  const sent = state.config.commands.slice(0, state.submittedCount);
  return sent.find((command) => !assigned.has(command)) ?? null;
}

/**
 * Finds another running member that has learned a slot, preferably the leader; `NONE` if there is
 * none.
 */
export function findLearnSource(state: LogState, member: number, slot: number): number {
  const hasLearned = (other: number) =>
    other !== member && state.members[other]!.isUp && state.members[other]!.learned[slot] !== null;
  const ballot = getCurrentBallot(state);
  if (ballot !== NONE && hasLearned(getLeader(state, ballot))) return getLeader(state, ballot);
  return state.members.findIndex((_, other) => hasLearned(other));
}

/**
 * Finds the running member that has learned the most slots that `member` lacks; `NONE` if there is
 * none.
 */
export function findCatchUpSource(state: LogState, member: number): number {
  const ownLearned = state.members[member]!.learned;
  let best = NONE;
  let maxNewSlots = 0;
  state.members.forEach(({ isUp, learned }, other) => {
    if (!isUp || other === member) return;
    const newSlots = learned.filter(
      (value, slot) => value !== null && ownLearned[slot] === null,
    ).length;
    if (newSlots > maxNewSlots) {
      best = other;
      maxNewSlots = newSlots;
    }
  });
  return best;
}
