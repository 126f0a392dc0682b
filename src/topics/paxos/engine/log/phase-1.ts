import { nonNegativeInteger } from '#core/action.ts';
import { applyPromise, withBallot } from './changes.ts';
import { locateMember, requireRunning, requireStarted, row } from './checks.ts';
import { getLeader } from './derived.ts';
import { ballotName, leaderName, memberName } from './names.ts';

/** Phase 1a for all slots: the leader requests promises and makes its own. */
export const ask = row(
  { ballot: nonNegativeInteger },
  {
    label: (state, { ballot }) => `Let ${leaderName(state, ballot)} ask for ${ballotName(ballot)}`,
    title: (state, { ballot }) =>
      `${leaderName(state, ballot)} may not ask for ${ballotName(ballot)}`,
    *conditions(state, { ballot }) {
      const leader = getLeader(state, ballot);
      const name = memberName(leader);
      const highest = state.members[leader]!.promisedBallot;
      yield requireRunning(state, leader);
      yield {
        holds: !state.ballots[ballot]!.isStarted,
        formula: () => `¬asked[${ballot}]`,
        rule: 'Ask for a ballot once.',
        explainFailure: () => `${name} has asked for ${ballotName(ballot)} before.`,
        places: [locateMember(leader)],
      };
      yield {
        holds: highest < ballot,
        formula: () => `${ballot} > promised[${name}]`,
        rule: 'Ask only with a higher ballot than ever before.',
        explainFailure: () =>
          `${name} has promised ${ballotName(highest)}, so it has to ask with a higher one.`,
        places: [locateMember(leader)],
      };
    },
    apply(state, { ballot }) {
      const member = getLeader(state, ballot);
      const started = withBallot(state, ballot, { isStarted: true, isLeaderRunning: true });
      return {
        state: applyPromise(started, ballot, member).state,
        events: [{ kind: 'ask', ballot, member }],
      };
    },
  },
);

/** Phase 1b: a member promises the ballot for all slots and reports its votes. */
export const promise = row(
  { ballot: nonNegativeInteger, member: nonNegativeInteger },
  {
    label: (_, { ballot, member }) => `${memberName(member)} promises ${ballotName(ballot)}`,
    title: (_, { ballot, member }) => `${memberName(member)} may not promise ${ballotName(ballot)}`,
    *conditions(state, { ballot, member }) {
      const highest = state.members[member]!.promisedBallot;
      const name = memberName(member);
      yield requireRunning(state, member);
      yield requireStarted(state, ballot, 'Promise only what somebody asks for.');
      yield {
        holds: highest < ballot,
        formula: () => `${ballot} > promised[${name}]`,
        rule: 'Promise only a higher ballot than ever before.',
        explainFailure: () =>
          highest === ballot
            ? `${name} takes part in ${ballotName(ballot)} already.`
            : `${name} has promised ${ballotName(highest)}, so ${ballotName(ballot)} is closed to it.`,
        places: [locateMember(member)],
      };
    },
    apply: (state, { ballot, member }) => applyPromise(state, ballot, member),
  },
);
