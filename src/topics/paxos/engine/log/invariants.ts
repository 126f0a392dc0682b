import { listAppliedSlots, listChoosingBallots } from './derived.ts';
import { memberName, slotName } from './names.ts';
import { type LogState, NO_OP } from './types.ts';

type Check = (state: LogState) => string | null;

/** Turns a check of one slot into an invariant that returns the first violation. */
const checkEverySlot =
  (check: (state: LogState, slot: number) => string | null): Check =>
  (state) => {
    for (let slot = 0; slot < state.config.slots; slot += 1) {
      const violation = check(state, slot);
      if (violation !== null) return violation;
    }
    return null;
  };

const agreement = checkEverySlot((state, slot) => {
  const [first, ...rest] = listChoosingBallots(state, slot);
  if (first === undefined) return null;
  const value = state.ballots[first]!.proposals[slot]!;
  const other = rest.find((ballot) => state.ballots[ballot]!.proposals[slot] !== value);
  return other === undefined
    ? null
    : `${slotName(slot, true)} holds ${value}, chosen in ballot ${first}, and ${state.ballots[other]!.proposals[slot]}, chosen in ballot ${other}.`;
});

const validity = checkEverySlot((state, slot) => {
  const sent = state.config.commands.slice(0, state.submittedCount);
  for (const { proposals } of state.ballots) {
    const value = proposals[slot]!;
    if (value !== null && value !== NO_OP && !sent.includes(value)) {
      return `${value} is proposed for ${slotName(slot)}, and no client has sent it.`;
    }
  }
  return null;
});

const oneValuePerBallot = checkEverySlot((state, slot) => {
  for (const [member, { accepted }] of state.members.entries()) {
    const vote = accepted[slot];
    if (vote && state.ballots[vote.ballot]!.proposals[slot] !== vote.value) {
      return `${memberName(member)} accepted ${vote.value} in ${slotName(slot)}, ballot ${vote.ballot}, where ${state.ballots[vote.ballot]!.proposals[slot]} was proposed.`;
    }
  }
  return null;
});

const learnedIsChosen = checkEverySlot((state, slot) => {
  const chosen = listChoosingBallots(state, slot).map(
    (ballot) => state.ballots[ballot]!.proposals[slot],
  );
  for (const [member, { learned }] of state.members.entries()) {
    const value = learned[slot]!;
    if (value !== null && !chosen.includes(value)) {
      return `${memberName(member)} takes ${value} to be chosen in ${slotName(slot)}, and it is not.`;
    }
  }
  return null;
});

/** Checks that of any two applied logs one is a prefix of the other. */
const prefixConsistency: Check = (state) => {
  const logs = state.members.map((m) => listAppliedSlots(state, m).map((slot) => m.learned[slot]!));
  for (const [a, log] of logs.entries()) {
    for (const [b, other] of logs.entries()) {
      const at = log.findIndex((value, i) => i < other.length && other[i] !== value);
      if (at >= 0) {
        return `${memberName(a)} applied ${log[at]} where ${memberName(b)} applied ${other[at]}.`;
      }
    }
  }
  return null;
};

export const invariants: Readonly<Record<string, Check>> = {
  'one value chosen in a slot': agreement,
  'only what a client sent, or a no-op': validity,
  'one value for a ballot and slot': oneValuePerBallot,
  'what is known is chosen': learnedIsChosen,
  'the same commands in the same order': prefixConsistency,
};
