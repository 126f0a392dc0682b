import { apply } from '../spec/rules.ts';
import { NONE } from '../spec/types.ts';
import { answered, arrives } from './arrivals.ts';
import { happened, isBallot, isPresent, row } from './checks.ts';
import { ballot, member } from './fields.ts';
import { isAsked, leaderOf, messagesTo, posted } from './messages.ts';
import { memberName } from './names.ts';
import { closedWords } from './reasons.ts';

/** The leader of a ballot asks everybody for a promise, or asks those again whose message was lost. */
export const ask = row(
  { ballot },
  {
    label: (state, { ballot }) =>
      `${memberName(leaderOf(state, ballot))} asks for ballot ${ballot}`,
    title: (state, { ballot }) =>
      `${memberName(leaderOf(state, ballot))} may not ask for ballot ${ballot}`,
    *conditions(state, { ballot }) {
      const leader = leaderOf(state, ballot);
      yield isBallot(state, ballot);
      yield isPresent(state, leader);
      yield {
        holds:
          !isAsked(state, ballot) ||
          state.post.some((l) => l.kind === '1a' && l.ballot === ballot && l.dropped),
        rule: 'Ask again only those whose message was lost.',
        explainFailure: () =>
          `${memberName(leader)} has asked everyone for ballot ${ballot}, and no message of that was lost.`,
        places: [{ member: leader, ballot }],
      };
    },
    apply(state, { ballot }) {
      return {
        state: {
          ...state,
          spec: apply(state.spec, { type: '1a', ballot }),
          post: posted(state.post, messagesTo(state, '1a', ballot, NONE), false),
        },
        events: [happened('ask', { ballot, member: leaderOf(state, ballot) })],
      };
    },
  },
);

export const promise = row(
  { ballot, member },
  {
    label: (_, { ballot, member }) => `${memberName(member)} promises ${ballot}`,
    title: (_, { ballot, member }) => `${memberName(member)} may not promise ballot ${ballot}`,
    *conditions(state, { ballot, member }) {
      const leader = leaderOf(state, ballot);
      const most = state.spec.maxBal[member] ?? NONE;
      yield isBallot(state, ballot);
      yield isPresent(state, member);
      yield {
        holds: isAsked(state, ballot),
        formula: () => `∃ m ∈ msgs : m.type = "1a" ∧ m.bal = ${ballot}`,
        rule: 'Promise only what somebody asks for.',
        explainFailure: () =>
          `${memberName(leader)} leads ballot ${ballot} and has not asked for it.`,
        places: [{ member: leader, ballot }],
      };
      yield {
        holds: ballot > most,
        formula: () => `${ballot} > maxBal[${memberName(member)}]`,
        rule: 'Promise only a higher ballot than ever before.',
        explainFailure: () => closedWords(state, member, ballot),
        places: [{ member, ballot: most }],
      };
      yield arrives(state, { kind: '1a', ballot, member, value: NONE });
    },
    apply(state, { ballot, member }) {
      const spec = apply(state.spec, { type: '1b', ballot, acceptor: member });
      const message = { ballot, member, value: NONE };
      return {
        state: answered(state, spec, { ...message, kind: '1a' }, { ...message, kind: '1b' }),
        events: [happened('promise', message)],
      };
    },
  },
);
