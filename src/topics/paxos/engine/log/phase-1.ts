import { nonNegativeInteger } from '../../../../lab/action.ts';
import { promised, withTerm } from './changes.ts';
import { isAsked, isRunning, row, wholeOf } from './checks.ts';
import { leaderOf } from './derived.ts';
import { ballotName, leaderName, memberName } from './names.ts';

/** The leader of a ballot asks for promises, and makes its own. */
export const ask = row(
  { ballot: nonNegativeInteger },
  {
    label: (state, { ballot }) => `Let ${leaderName(state, ballot)} ask for ${ballotName(ballot)}`,
    title: (state, { ballot }) =>
      `${leaderName(state, ballot)} may not ask for ${ballotName(ballot)}`,
    *conditions(state, { ballot }) {
      const leader = leaderOf(state, ballot);
      const name = memberName(leader);
      const highest = state.members[leader]!.promised;
      yield isRunning(state, leader);
      yield {
        holds: !state.terms[ballot]!.asked,
        formula: () => `¬asked[${ballot}]`,
        rule: 'Ask for a ballot once.',
        explainFailure: () => `${name} has asked for ${ballotName(ballot)} before.`,
        places: [wholeOf(leader)],
      };
      yield {
        holds: highest < ballot,
        formula: () => `${ballot} > promised[${name}]`,
        rule: 'Ask only with a higher ballot than ever before.',
        explainFailure: () =>
          `${name} has promised ${ballotName(highest)}, so it has to ask with a higher one.`,
        places: [wholeOf(leader)],
      };
    },
    apply(state, { ballot }) {
      const member = leaderOf(state, ballot);
      const asked = withTerm(state, ballot, { asked: true, open: true });
      return {
        state: promised(asked, ballot, member).state,
        events: [{ kind: 'ask', ballot, member }],
      };
    },
  },
);

export const promise = row(
  { ballot: nonNegativeInteger, member: nonNegativeInteger },
  {
    label: (_, { ballot, member }) => `${memberName(member)} promises ${ballotName(ballot)}`,
    title: (_, { ballot, member }) => `${memberName(member)} may not promise ${ballotName(ballot)}`,
    *conditions(state, { ballot, member }) {
      const highest = state.members[member]!.promised;
      const name = memberName(member);
      yield isRunning(state, member);
      yield isAsked(state, ballot, 'Promise only what somebody asks for.');
      yield {
        holds: highest < ballot,
        formula: () => `${ballot} > promised[${name}]`,
        rule: 'Promise only a higher ballot than ever before.',
        explainFailure: () =>
          highest === ballot
            ? `${name} takes part in ${ballotName(ballot)} already.`
            : `${name} has promised ${ballotName(highest)}, so ${ballotName(ballot)} is closed to it.`,
        places: [wholeOf(member)],
      };
    },
    apply: (state, { ballot, member }) => promised(state, ballot, member),
  },
);
