import { nonNegativeInteger } from '#core/action.ts';
import { applyPromise, withBallot } from './changes.ts';
import { locateMember, requireRunning, requireStarted, row } from './checks.ts';
import { getLeader } from './derived.ts';
import { ballotName, leaderName, memberName } from './names.ts';

/** Phase 1a for all slots: the leader requests promises and makes its own. */
export const ask = row(
  { ballot: nonNegativeInteger },
  {
    label: (state, { ballot }) => `${leaderName(state, ballot)} sends prepare(${ballot})`,
    title: (state, { ballot }) => `${leaderName(state, ballot)} may not send prepare(${ballot})`,
    *conditions(state, { ballot }) {
      const leader = getLeader(state, ballot);
      const name = memberName(leader);
      const highest = state.members[leader]!.promisedBallot;
      yield requireRunning(state, leader);
      yield {
        holds: !state.ballots[ballot]!.isStarted,
        formula: () => `¬asked[${ballot}]`,
        rule: 'Start a ballot once.',
        explainFailure: () => `${name} has already started ${ballotName(ballot)}.`,
        places: [locateMember(leader)],
      };
      yield {
        holds: highest < ballot,
        formula: () => `${ballot} > promised[${name}]`,
        rule: 'Start only a ballot above every earlier promise.',
        explainFailure: () =>
          `${name} has promised ${ballotName(highest)}, so it needs a higher one.`,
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
      yield requireStarted(state, ballot, 'Promise only in reply to a prepare message.');
      yield {
        holds: highest < ballot,
        formula: () => `${ballot} > promised[${name}]`,
        rule: 'Promise only a ballot above every earlier promise.',
        explainFailure: () =>
          highest === ballot
            ? `${name} has already promised ${ballotName(ballot)}.`
            : `${name} has promised ${ballotName(highest)}, so it rejects ${ballotName(ballot)}.`,
        places: [locateMember(member)],
      };
    },
    apply: (state, { ballot, member }) => applyPromise(state, ballot, member),
  },
);
