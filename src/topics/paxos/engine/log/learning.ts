import { nonNegativeInteger } from '../../../../lab/action.ts';
import { learnt } from './changes.ts';
import { isRunning, row, wholeOf } from './checks.ts';
import { bestTeller, tellerOf } from './derived.ts';
import { memberName, slotName } from './names.ts';
import { NONE } from './types.ts';

/** A member is told what was chosen in one slot, by another that knows. */
export const learn = row(
  { member: nonNegativeInteger, slot: nonNegativeInteger },
  {
    label(state, { member, slot }) {
      const from = tellerOf(state, member, slot);
      const who = from === NONE ? 'Somebody' : memberName(from);
      return `${who} tells ${memberName(member)} of ${slotName(slot)}`;
    },
    title: (_, { member, slot }) => `${memberName(member)} cannot learn ${slotName(slot)}`,
    *conditions(state, { member, slot }) {
      const name = memberName(member);
      yield isRunning(state, member);
      yield {
        holds: state.members[member]!.known[slot] === null,
        formula: () => `known[${name}][${slot + 1}] = None`,
        rule: 'Tell a member only what it does not know.',
        explainFailure: () => `${name} knows what ${slotName(slot)} holds.`,
        places: [{ member, slot }],
      };
      yield {
        holds: tellerOf(state, member, slot) !== NONE,
        formula: () => `∃ c ∈ Member : up[c] ∧ known[c][${slot + 1}] ≠ None`,
        rule: 'Only who knows what is chosen can tell of it.',
        explainFailure: () => `Nobody who is there knows of a value chosen in ${slotName(slot)}.`,
      };
    },
    apply(state, { member, slot }) {
      const from = tellerOf(state, member, slot);
      const value = state.members[from]!.known[slot]!;
      return learnt(state, member, from, state.members[member]!.known.with(slot, value));
    },
  },
);

/** A member is told of all slots that the best informed of the others knows. */
export const catchUp = row(
  { member: nonNegativeInteger },
  {
    label: (_, { member }) => `${memberName(member)} catches up`,
    title: (_, { member }) => `${memberName(member)} cannot catch up`,
    *conditions(state, { member }) {
      const name = memberName(member);
      yield isRunning(state, member);
      yield {
        holds: bestTeller(state, member) !== NONE,
        formula: () =>
          `∃ c ∈ Member, s ∈ Slot : up[c] ∧ known[c][s] ≠ None ∧ known[${name}][s] = None`,
        rule: 'Only who knows more can help to catch up.',
        explainFailure: () => `Nobody who is there knows more than ${name}.`,
        places: [wholeOf(member)],
      };
    },
    apply(state, { member }) {
      const from = bestTeller(state, member);
      const theirs = state.members[from]!.known;
      const known = state.members[member]!.known.map((value, slot) => value ?? theirs[slot]!);
      return learnt(state, member, from, known);
    },
  },
);
