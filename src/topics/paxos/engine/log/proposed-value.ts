import type { Condition, Reason } from '#core/rules.ts';
import type { LogLocation } from './checks.ts';
import {
  findHighestReportedVote,
  getAssignedCommands,
  getLeader,
  getNextCommand,
  getQuorumSize,
  isPrepared,
  listNonResponders,
  planSlots,
} from './derived.ts';
import { formatMembers, leaderName, quoteCommand, slotName } from './names.ts';
import { type Command, type LogState, NO_OP } from './types.ts';

/** Fields of a `propose` action. */
export interface Proposal {
  readonly ballot: number;
  readonly slot: number;
  readonly value: Command;
}

/** Yields the conditions that reported votes and submitted commands put on a proposed value. */
export function* listValueConditions(
  state: LogState,
  proposal: Proposal,
): Iterable<Condition<LogLocation>> {
  const { ballot, slot, value } = proposal;
  const { commands, broken } = state.config;
  const formulaArguments = `${ballot}, ${slot + 1}`;
  yield {
    holds: value === NO_OP || commands.slice(0, state.submittedCount).includes(value),
    formula: () => `${quoteCommand(value)} ∈ Range(sent) ∪ {NoOp}`,
    rule: 'Propose only what a client has sent, or a no-op.',
    explainFailure: () => `No client has sent ${value}.`,
  };
  // Without a quorum of promises the reported votes do not determine the value.
  const lacksQuorum = !isPrepared(state, ballot) && broken !== 'skip-phase-1';
  const isDisabled = lacksQuorum || broken === 'ignore-reports';
  const { kind } = planSlots(state, ballot)[slot]!;
  const votes = state.ballots[ballot]!.promises.flatMap((r) => r.votes[slot] ?? []);
  const allowsAnyVote = broken === 'copy-any';
  const copied = allowsAnyVote
    ? votes.some((vote) => vote.value === value)
    : findHighestReportedVote(state, ballot, slot)?.value === value;
  yield {
    holds: kind !== 'copy' || copied,
    isDisabled,
    formula: () =>
      `Votes(${formulaArguments}) = {} ∨ ∃ u ∈ Votes(${formulaArguments}) : u.val = ${quoteCommand(value)} ∧ ∀ w ∈ Votes(${formulaArguments}) : u.bal ≥ w.bal`,
    rule: allowsAnyVote
      ? 'Adopt one of the values reported for the slot.'
      : 'Adopt the reported value with the highest ballot.',
    explainFailure: () => explainForcedValue(state, proposal),
  };
  yield {
    holds: kind !== 'gap' || !getAssignedCommands(state, ballot).has(value),
    isDisabled,
    formula: () => `Gap(${formulaArguments}) ⇒ ${quoteCommand(value)} ∉ Placed(${ballot})`,
    rule: 'Place each command once.',
    explainFailure: () => `${leaderName(state, ballot)} has a slot for ${value} already.`,
  };
  const fault = checkFreeSlot(state, proposal);
  yield {
    holds: fault === null,
    isDisabled,
    formula() {
      const next = getNextCommand(state, ballot);
      const nextText = next === null ? 'None' : quoteCommand(next);
      return `Free(${formulaArguments}) ⇒ FirstFree(${ballot}) = ${slot + 1} ∧ ${quoteCommand(value)} = ${nextText}`;
    },
    ...(fault ?? { rule: 'Give new commands the free slots in order.', explainFailure: () => '' }),
  };
}

/** Explains which reported vote forces the value, and whether it may be chosen already. */
function explainForcedValue(
  state: LogState,
  { ballot, slot }: Proposal,
): readonly Reason<LogLocation>[] {
  const highest = findHighestReportedVote(state, ballot, slot)!;
  const holders = state.ballots[ballot]!.promises.filter(
    ({ votes }) => votes[slot]?.ballot === highest.ballot,
  ).map(({ member }) => member);
  const copyReason = {
    text: `${leaderName(state, ballot)} must adopt ${highest.value}: of the values reported for ${slotName(slot)} it has the highest ballot, ${highest.ballot}.`,
    cells: holders.map((member) => ({ member, slot })),
  };
  const nonResponders = listNonResponders(state, ballot);
  if (nonResponders.length === 0 || holders.length + nonResponders.length < getQuorumSize(state))
    return [copyReason];
  const verb = nonResponders.length === 1 ? 'has' : 'have';
  return [
    copyReason,
    {
      text: `${formatMembers(nonResponders)} ${verb} not replied, and together with ${formatMembers(holders)} may have chosen ${highest.value}.`,
      cells: nonResponders.map((member) => ({ member, slot })),
    },
  ];
}

/** Returns the rule that a proposal for a free slot violates, or `null`. */
function checkFreeSlot(
  state: LogState,
  { ballot, slot, value }: Proposal,
): Pick<Condition<LogLocation>, 'rule' | 'explainFailure' | 'places'> | null {
  const plans = planSlots(state, ballot);
  if (plans[slot]!.kind !== 'free') return null;
  const leader = getLeader(state, ballot);
  if (value === NO_OP) {
    return {
      rule: 'Put a no-op only into a gap.',
      explainFailure: () => `${slotName(slot, true)} is free, and a no-op only fills a gap.`,
      places: [{ member: leader, slot }],
    };
  }
  const first = plans.findIndex((plan) => plan.kind === 'free');
  if (slot !== first) {
    return {
      rule: 'Give a new command the first free slot.',
      explainFailure: () =>
        `${slotName(first, true)} is free too, and the slots are filled in order.`,
      places: [{ member: leader, slot: first }],
    };
  }
  const next = getNextCommand(state, ballot);
  if (next === value) return null;
  const { commands } = state.config;
  const rule = 'Place each command once, in the order they were sent.';
  if (next !== null && commands.indexOf(value) > commands.indexOf(next)) {
    const explainFailure = () =>
      `${next} was sent before ${value}, and the commands are placed in order.`;
    return { rule, explainFailure };
  }
  const assignedSlot = plans.findIndex((plan) => plan.value === value);
  return {
    rule,
    explainFailure: () => `${leaderName(state, ballot)} has a slot for ${value} already.`,
    places: assignedSlot < 0 ? [] : [{ member: leader, slot: assignedSlot }],
  };
}
