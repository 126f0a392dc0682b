import * as v from 'valibot';
import { nonNegativeInteger } from '#core/action.ts';
import type { Condition, Reason } from '#core/rules.ts';
import { applyVote, withBallot } from './changes.ts';
import { type LogLocation, locateMember, requireRunning, requireStarted, row } from './checks.ts';
import { getLeader, getQuorumSize, isPrepared, listNonResponders, planSlots } from './derived.ts';
import {
  ballotName,
  commandName,
  formatMembers,
  leaderName,
  memberName,
  slotName,
} from './names.ts';
import { listValueConditions, type Proposal } from './proposed-value.ts';
import type { LogState, ProposalReason } from './types.ts';

/** The leader of a ballot proposes for one slot, and accepts it itself. */
export const propose = row(
  {
    ballot: nonNegativeInteger,
    slot: nonNegativeInteger,
    value: v.pipe(v.string(), v.maxLength(20)),
  },
  {
    label: (state, { ballot, slot, value }) =>
      `${leaderName(state, ballot)} proposes ${commandName(value)} for ${slotName(slot)} in ${ballotName(ballot)}`,
    title: (state, { ballot, slot, value }) =>
      `${leaderName(state, ballot)} may not propose ${value} for ${slotName(slot)}`,
    *conditions(state, proposal) {
      yield* listLeaderConditions(state, proposal);
      yield* listSlotConditions(state, proposal);
      yield* listValueConditions(state, proposal);
    },
    apply(state, proposal) {
      const { ballot, slot, value } = proposal;
      const member = getLeader(state, ballot);
      const proposals = state.ballots[ballot]!.proposals.with(slot, value);
      const withProposal = withBallot(state, ballot, { proposals });
      const { state: after, events } = applyVote(withProposal, ballot, slot, member);
      const ground = getProposalReason(state, proposal);
      return {
        state: after,
        events: [{ kind: 'propose', ballot, slot, member, value, ground }, ...events],
      };
    },
  },
);

function getProposalReason(state: LogState, { ballot, slot, value }: Proposal): ProposalReason {
  const plan = planSlots(state, ballot)[slot]!;
  if (plan.kind === 'copy' && plan.value === value) return 'report';
  return plan.kind === 'gap' ? 'gap' : 'client';
}

/** Yields the conditions for the leader to propose anything in its ballot. */
function* listLeaderConditions(
  state: LogState,
  { ballot }: Proposal,
): Iterable<Condition<LogLocation>> {
  const leader = getLeader(state, ballot);
  const { promisedBallot } = state.members[leader]!;
  const name = memberName(leader);
  const places = [locateMember(leader)];
  yield requireRunning(state, leader);
  yield requireStarted(state, ballot, 'Propose only in a ballot that has started.');
  yield {
    holds: state.ballots[ballot]!.isLeaderRunning,
    formula: () => `open[${ballot}]`,
    rule: 'Run phase 1 again after a crash.',
    explainFailure: () =>
      `${name} has crashed since it started ${ballotName(ballot)}, and is no longer the leader.`,
    places,
  };
  yield {
    holds: promisedBallot <= ballot,
    formula: () => `${ballot} ≥ promised[${name}]`,
    rule: 'Keep the promise: propose nothing in an earlier ballot.',
    explainFailure: () =>
      `${name} has promised ${ballotName(promisedBallot)}, so it proposes nothing more in ${ballotName(ballot)}.`,
    places,
  };
  yield {
    holds: isPrepared(state, ballot),
    isDisabled: state.config.broken === 'skip-phase-1',
    formula: () => `Cardinality(heard[${ballot}]) ≥ ${getQuorumSize(state)}`,
    rule: 'Propose only when a quorum has promised.',
    explainFailure: () => explainMissingQuorum(state, ballot),
  };
}

function explainMissingQuorum(state: LogState, ballot: number): readonly Reason<LogLocation>[] {
  const leader = leaderName(state, ballot);
  const nonResponders = listNonResponders(state, ballot);
  const count = state.ballots[ballot]!.promises.length;
  return [
    {
      text: `${leader} has ${count} of the ${getQuorumSize(state)} promises that a proposal needs.`,
      cells: [],
    },
    {
      text: `${formatMembers(nonResponders)} may have accepted a value that ${leader} does not know.`,
      cells: nonResponders.map(locateMember),
    },
  ];
}

/** Yields the conditions for a slot to take a proposal. */
function* listSlotConditions(
  state: LogState,
  { ballot, slot }: Proposal,
): Iterable<Condition<LogLocation>> {
  const leader = getLeader(state, ballot);
  const proposed = state.ballots[ballot]!.proposals[slot];
  const learned = state.members[leader]!.learned[slot];
  const name = memberName(leader);
  const places = [{ member: leader, slot }];
  yield {
    holds: proposed === null,
    formula: () => `proposed[${ballot}][${slot + 1}] = None`,
    rule: 'Propose one value in a ballot and slot.',
    explainFailure: () =>
      `${name} has proposed ${proposed} for ${slotName(slot)} in ${ballotName(ballot)}.`,
    places,
  };
  yield {
    holds: learned === null,
    formula: () => `known[${name}][${slot + 1}] = None`,
    rule: 'Propose nothing where the outcome is known.',
    explainFailure: () => `${name} knows that ${learned} is chosen in ${slotName(slot)}.`,
    places,
  };
}

/** Phase 2b: a member accepts the proposal for one slot. */
export const accept = row(
  { ballot: nonNegativeInteger, slot: nonNegativeInteger, member: nonNegativeInteger },
  {
    label: ({ ballots }, { ballot, slot, member }) =>
      `${memberName(member)} accepts ${commandName(ballots[ballot]?.proposals[slot] ?? 'a value')} in ${slotName(slot)}, ${ballotName(ballot)}`,
    title: (_, { slot, member }) => `${memberName(member)} may not accept in ${slotName(slot)}`,
    *conditions(state, { ballot, slot, member }) {
      const { proposals, voters } = state.ballots[ballot]!;
      const { promisedBallot } = state.members[member]!;
      const name = memberName(member);
      yield requireRunning(state, member);
      yield {
        holds: proposals[slot] !== null,
        formula: () => `proposed[${ballot}][${slot + 1}] ≠ None`,
        rule: 'Accept only what the ballot’s leader proposed.',
        explainFailure: () => `Nothing is proposed for ${slotName(slot)} in ${ballotName(ballot)}.`,
        places: [{ member: getLeader(state, ballot), slot }],
      };
      yield {
        holds: ((voters[slot]! >> member) & 1) === 0,
        formula: () => `${name} ∉ votes[${ballot}][${slot + 1}]`,
        rule: 'Accept a proposal once.',
        explainFailure: () =>
          `${name} has accepted ${proposals[slot]} in ${slotName(slot)}, ${ballotName(ballot)}.`,
        places: [{ member, slot }],
      };
      yield {
        holds: promisedBallot <= ballot,
        isDisabled: state.config.broken === 'break-promise',
        formula: () => `${ballot} ≥ promised[${name}]`,
        rule: 'Keep the promise: accept nothing in an earlier ballot.',
        explainFailure: () =>
          `${name} has promised ${ballotName(promisedBallot)}, so it rejects ${ballotName(ballot)} in every slot.`,
        places: [locateMember(member)],
      };
    },
    apply(state, { ballot, slot, member }) {
      const value = state.ballots[ballot]!.proposals[slot]!;
      const { state: after, events } = applyVote(state, ballot, slot, member);
      return { state: after, events: [{ kind: 'accept', ballot, slot, member, value }, ...events] };
    },
  },
);
