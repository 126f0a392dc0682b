import { nonNegativeInteger } from '#core/action.ts';
import { withMember } from './changes.ts';
import { locateMember, requireRunning, row } from './checks.ts';
import { getLeader } from './derived.ts';
import { memberName } from './names.ts';

export const crash = row(
  { member: nonNegativeInteger },
  {
    label: (_, { member }) => `${memberName(member)} crashes`,
    title: (_, { member }) => `${memberName(member)} cannot crash`,
    *conditions(state, { member }) {
      const { crashes } = state.config;
      yield {
        holds: state.crashes < crashes,
        formula: () => `crashes < ${crashes}`,
        rule: `No more than ${crashes} crashes in a run.`,
        explainFailure: () => 'There have been enough crashes in this run.',
      };
      yield requireRunning(state, member);
    },
    /** Promises, votes and learned commands are persistent; the leader's state is not. */
    apply(state, { member }) {
      const ballots = state.ballots.map((ballotState, ballot) =>
        ballotState.isLeaderRunning && getLeader(state, ballot) === member
          ? { ...ballotState, isLeaderRunning: false, promises: [] }
          : ballotState,
      );
      const crashed = { ...state, ballots, crashes: state.crashes + 1 };
      return {
        state: withMember(crashed, member, { isUp: false }),
        events: [{ kind: 'crash', member }],
      };
    },
  },
);

export const restart = row(
  { member: nonNegativeInteger },
  {
    label: (_, { member }) => `${memberName(member)} restarts`,
    title: (_, { member }) => `${memberName(member)} cannot restart`,
    *conditions(state, { member }) {
      const name = memberName(member);
      yield {
        holds: !state.members[member]!.isUp,
        formula: () => `¬up[${name}]`,
        rule: 'Only a crashed node can restart.',
        explainFailure: () => `${name} is running.`,
        places: [locateMember(member)],
      };
    },
    apply: (state, { member }) => ({
      state: withMember(state, member, { isUp: true }),
      events: [{ kind: 'restart', member }],
    }),
  },
);
