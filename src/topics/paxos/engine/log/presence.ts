import { nonNegativeInteger } from '../../../../lab/action.ts';
import { withMember } from './changes.ts';
import { isRunning, row, wholeOf } from './checks.ts';
import { leaderOf } from './derived.ts';
import { memberName } from './names.ts';

export const crash = row(
  { member: nonNegativeInteger },
  {
    label: (_, { member }) => `Crash ${memberName(member)}`,
    title: (_, { member }) => `${memberName(member)} cannot crash`,
    *conditions(state, { member }) {
      const { crashes } = state.config;
      yield {
        holds: state.crashes < crashes,
        formula: () => `crashes < ${crashes}`,
        rule: `No more than ${crashes} crashes in a run.`,
        explainFailure: () => 'There have been enough crashes in this run.',
      };
      yield isRunning(state, member);
    },
    /** What was promised, accepted and learnt is on disk; what it was leading is not. */
    apply(state, { member }) {
      const terms = state.terms.map((term, ballot) =>
        term.open && leaderOf(state, ballot) === member
          ? { ...term, open: false, heard: [] }
          : term,
      );
      const crashed = { ...state, terms, crashes: state.crashes + 1 };
      return {
        state: withMember(crashed, member, { up: false }),
        events: [{ kind: 'crash', member }],
      };
    },
  },
);

export const restart = row(
  { member: nonNegativeInteger },
  {
    label: (_, { member }) => `Restart ${memberName(member)}`,
    title: (_, { member }) => `${memberName(member)} cannot restart`,
    *conditions(state, { member }) {
      const name = memberName(member);
      yield {
        holds: !state.members[member]!.up,
        formula: () => `¬up[${name}]`,
        rule: 'Only who is down can come back.',
        explainFailure: () => `${name} is running.`,
        places: [wholeOf(member)],
      };
    },
    apply: (state, { member }) => ({
      state: withMember(state, member, { up: true }),
      events: [{ kind: 'restart', member }],
    }),
  },
);
