import { nonNegativeInteger } from '#core/action.ts';
import { applyLearn } from './changes.ts';
import { locateMember, requireRunning, row } from './checks.ts';
import { findCatchUpSource, findLearnSource } from './derived.ts';
import { memberName, slotName } from './names.ts';
import { NONE } from './types.ts';

/** A member learns the chosen command of one slot from another member. */
export const learn = row(
  { member: nonNegativeInteger, slot: nonNegativeInteger },
  {
    label(state, { member, slot }) {
      const from = findLearnSource(state, member, slot);
      const sourceName = from === NONE ? 'another node' : memberName(from);
      return `${memberName(member)} learns ${slotName(slot)} from ${sourceName}`;
    },
    title: (_, { member, slot }) => `${memberName(member)} cannot learn ${slotName(slot)}`,
    *conditions(state, { member, slot }) {
      const name = memberName(member);
      yield requireRunning(state, member);
      yield {
        holds: state.members[member]!.learned[slot] === null,
        formula: () => `known[${name}][${slot + 1}] = None`,
        rule: 'Learn each slot once.',
        explainFailure: () => `${name} knows what ${slotName(slot)} holds.`,
        places: [{ member, slot }],
      };
      yield {
        holds: findLearnSource(state, member, slot) !== NONE,
        formula: () => `∃ c ∈ Member : up[c] ∧ known[c][${slot + 1}] ≠ None`,
        rule: 'Learn only from a node that knows the chosen value.',
        explainFailure: () => `No running node knows of a value chosen in ${slotName(slot)}.`,
      };
    },
    apply(state, { member, slot }) {
      const from = findLearnSource(state, member, slot);
      const value = state.members[from]!.learned[slot]!;
      return applyLearn(state, member, from, state.members[member]!.learned.with(slot, value));
    },
  },
);

/** A member learns all missing slots that the peer from `findCatchUpSource` has. */
export const catchUp = row(
  { member: nonNegativeInteger },
  {
    label: (_, { member }) => `${memberName(member)} catches up`,
    title: (_, { member }) => `${memberName(member)} cannot catch up`,
    *conditions(state, { member }) {
      const name = memberName(member);
      yield requireRunning(state, member);
      yield {
        holds: findCatchUpSource(state, member) !== NONE,
        formula: () =>
          `∃ c ∈ Member, s ∈ Slot : up[c] ∧ known[c][s] ≠ None ∧ known[${name}][s] = None`,
        rule: 'Catch up from a node that knows more slots.',
        explainFailure: () => `No running node knows more than ${name}.`,
        places: [locateMember(member)],
      };
    },
    apply(state, { member }) {
      const from = findCatchUpSource(state, member);
      const sourceLearned = state.members[from]!.learned;
      const learned = state.members[member]!.learned.map(
        (value, slot) => value ?? sourceLearned[slot]!,
      );
      return applyLearn(state, member, from, learned);
    },
  },
);
