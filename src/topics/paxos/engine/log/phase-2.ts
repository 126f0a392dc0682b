import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import type { Condition, Reason } from '../../../../lab/rules.ts';
import { voted, withTerm } from './changes.ts';
import { isAsked, isRunning, type Place, row, wholeOf } from './checks.ts';
import { dutiesOf, isPrepared, leaderOf, quorumOf, unheardIn } from './derived.ts';
import {
  ballotName,
  commandName,
  leaderName,
  memberName,
  membersNames,
  slotName,
} from './names.ts';
import { type Proposal, valueChecks } from './proposed-value.ts';
import type { Ground, LogState } from './types.ts';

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
      yield* leadingChecks(state, proposal);
      yield* slotChecks(state, proposal);
      yield* valueChecks(state, proposal);
    },
    apply(state, proposal) {
      const { ballot, slot, value } = proposal;
      const member = leaderOf(state, ballot);
      const proposed = state.terms[ballot]!.proposed.with(slot, value);
      const open = withTerm(state, ballot, { proposed });
      const { state: after, events } = voted(open, ballot, slot, member);
      const ground = groundOf(state, proposal);
      return {
        state: after,
        events: [{ kind: 'propose', ballot, slot, member, value, ground }, ...events],
      };
    },
  },
);

function groundOf(state: LogState, { ballot, slot, value }: Proposal): Ground {
  const duty = dutiesOf(state, ballot)[slot]!;
  if (duty.kind === 'copy' && duty.value === value) return 'report';
  return duty.kind === 'gap' ? 'gap' : 'client';
}

/** Whether the leader of a ballot may propose anything in it. */
function* leadingChecks(state: LogState, { ballot }: Proposal): Iterable<Condition<Place>> {
  const leader = leaderOf(state, ballot);
  const { promised } = state.members[leader]!;
  const name = memberName(leader);
  const places = [wholeOf(leader)];
  yield isRunning(state, leader);
  yield isAsked(state, ballot, 'Propose only in a ballot that was asked for.');
  yield {
    holds: state.terms[ballot]!.open,
    formula: () => `open[${ballot}]`,
    rule: 'Ask again after a crash.',
    explainFailure: () =>
      `${name} has crashed since it asked for ${ballotName(ballot)}: it no longer leads it.`,
    places,
  };
  yield {
    holds: promised <= ballot,
    formula: () => `${ballot} ≥ promised[${name}]`,
    rule: 'Keep the promise: propose nothing in an earlier ballot.',
    explainFailure: () =>
      `${name} has promised ${ballotName(promised)}, so it proposes nothing more in ${ballotName(ballot)}.`,
    places,
  };
  yield {
    holds: isPrepared(state, ballot),
    isDisabled: state.config.broken === 'skip-phase-1',
    formula: () => `Cardinality(heard[${ballot}]) ≥ ${quorumOf(state)}`,
    rule: 'Propose only when a quorum has promised.',
    explainFailure: () => silentReasons(state, ballot),
  };
}

function silentReasons(state: LogState, ballot: number): readonly Reason<Place>[] {
  const leader = leaderName(state, ballot);
  const silent = unheardIn(state, ballot);
  const count = state.terms[ballot]!.heard.length;
  return [
    {
      text: `${leader} has heard ${count} of the ${quorumOf(state)} promises that a proposal needs.`,
      cells: [],
    },
    {
      text: `${membersNames(silent)} may have accepted what ${leader} does not know of.`,
      cells: silent.map(wholeOf),
    },
  ];
}

/** Whether a slot is open for a proposal. */
function* slotChecks(state: LogState, { ballot, slot }: Proposal): Iterable<Condition<Place>> {
  const leader = leaderOf(state, ballot);
  const proposed = state.terms[ballot]!.proposed[slot];
  const known = state.members[leader]!.known[slot];
  const name = memberName(leader);
  const places = [{ member: leader, slot }];
  yield {
    holds: proposed === null,
    formula: () => `proposed[${ballot}][${slot + 1}] = None`,
    rule: 'Propose one value in a ballot and slot.',
    explainFailure: () =>
      `${name} has proposed ${proposed} for ${slotName(slot)} in ${ballotName(ballot)}, and a ballot has one value a slot.`,
    places,
  };
  yield {
    holds: known === null,
    formula: () => `known[${name}][${slot + 1}] = None`,
    rule: 'Propose nothing where the outcome is known.',
    explainFailure: () => `${name} knows that ${known} is chosen in ${slotName(slot)}.`,
    places,
  };
}

export const accept = row(
  { ballot: nonNegativeInteger, slot: nonNegativeInteger, member: nonNegativeInteger },
  {
    label: ({ terms }, { ballot, slot, member }) =>
      `${memberName(member)} accepts ${commandName(terms[ballot]?.proposed[slot] ?? 'a value')} in ${slotName(slot)}, ${ballotName(ballot)}`,
    title: (_, { slot, member }) => `${memberName(member)} may not accept in ${slotName(slot)}`,
    *conditions(state, { ballot, slot, member }) {
      const { proposed, votes } = state.terms[ballot]!;
      const { promised } = state.members[member]!;
      const name = memberName(member);
      yield isRunning(state, member);
      yield {
        holds: proposed[slot] !== null,
        formula: () => `proposed[${ballot}][${slot + 1}] ≠ None`,
        rule: 'Accept only what the ballot’s leader proposed.',
        explainFailure: () => `Nothing is proposed for ${slotName(slot)} in ${ballotName(ballot)}.`,
        places: [{ member: leaderOf(state, ballot), slot }],
      };
      yield {
        holds: ((votes[slot]! >> member) & 1) === 0,
        formula: () => `${name} ∉ votes[${ballot}][${slot + 1}]`,
        rule: 'Accept a proposal once.',
        explainFailure: () =>
          `${name} has accepted ${proposed[slot]} in ${slotName(slot)}, ${ballotName(ballot)}.`,
        places: [{ member, slot }],
      };
      yield {
        holds: promised <= ballot,
        isDisabled: state.config.broken === 'break-promise',
        formula: () => `${ballot} ≥ promised[${name}]`,
        rule: 'Keep the promise: accept nothing in an earlier ballot.',
        explainFailure: () =>
          `${name} has promised ${ballotName(promised)}, so ${ballotName(ballot)} is closed to it, in every slot.`,
        places: [wholeOf(member)],
      };
    },
    apply(state, { ballot, slot, member }) {
      const value = state.terms[ballot]!.proposed[slot]!;
      const { state: after, events } = voted(state, ballot, slot, member);
      return { state: after, events: [{ kind: 'accept', ballot, slot, member, value }, ...events] };
    },
  },
);
