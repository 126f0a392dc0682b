import { nonNegativeInteger } from '../../../lab/action.ts';
import { adopt, become, noted } from './changes.ts';
import { row } from './checks.ts';
import {
  candidacyOf,
  decides,
  decidingIn,
  endOf,
  isUpToDate,
  senderOf,
  wouldVote,
} from './derived.ts';
import { message, takenChecks } from './messages.ts';
import { endName, serverName, tally } from './names.ts';
import { NONE } from './types.ts';

/** The timer of a server runs out, and it stands for the next term. */
export const timeout = row(
  { server: nonNegativeInteger },
  {
    label: (_, { server }) => `The timer of ${serverName(server)} runs out`,
    title: (_, { server }) => `${serverName(server)} cannot stand for a term`,
    *conditions(state, { server }) {
      const { role, term, log } = state.servers[server]!;
      const name = serverName(server);
      yield {
        holds: role !== 'leader',
        rule: 'A leader does not stand against itself.',
        explainFailure: () => `${name} leads term ${term}.`,
      };
      const { voters, outgoing } = decidingIn(state, log);
      yield {
        holds: ((voters | outgoing) >>> server) % 2 === 1,
        rule: 'Only a member stands.',
        explainFailure: () => `By its own log, ${name} is no member.`,
      };
      yield {
        holds: term < state.config.terms,
        rule: `This board ends with term ${state.config.terms}.`,
        explainFailure: () => `${name} is in term ${term} already.`,
      };
    },
    apply(state, { server }) {
      const { term: before, log } = state.servers[server]!;
      const term = before + 1;
      const standing = become(state, server, { term, role: 'candidate', vote: server });
      return {
        state: noted(standing, term, server, { asked: endOf(log), votes: 1 << server }),
        events: [{ kind: 'stand', server, term }],
      };
    },
  },
);

/** A server takes a candidate's request for votes. */
export const requestVote = row(message, {
  label: (_, { server, term, from }) =>
    `${serverName(server)} hears that ${serverName(from)} stands for term ${term}`,
  title: (_, { server, from }) => `${serverName(server)} does not vote for ${serverName(from)}`,
  *conditions(state, taken) {
    const { server, term, from } = taken;
    const { asked } = senderOf(state, taken);
    const [name, candidate] = [serverName(server), serverName(from)];
    yield* takenChecks(
      state,
      taken,
      asked !== null,
      `${candidate} did not stand for term ${term}.`,
    );
    if (!asked) return;
    const { term: own, vote, log } = state.servers[server]!;
    // A newer term changes its receiver, whether it votes or not.
    const newer = term > own;
    yield {
      holds: newer || vote === NONE,
      rule: 'Vote once in a term.',
      explainFailure: () => `${name} has voted for ${serverName(vote)} in term ${own}.`,
    };
    yield {
      holds: newer || isUpToDate(asked, endOf(log), state.config.broken),
      rule: 'Vote only for a log that is as up to date as your own.',
      explainFailure: () =>
        `The log of ${name} ${endName(endOf(log))}. That of ${candidate} ${endName(asked)}.`,
    };
  },
  apply(state, taken) {
    const { server, term, from } = taken;
    const now = adopt(state, server, term);
    if (!wouldVote(state, taken)) {
      return { state: now, events: [{ kind: 'refuse', server, from, term }] };
    }
    const votes = candidacyOf(state, term, from).votes | (1 << server);
    return {
      state: noted(become(now, server, { vote: from }), term, from, { votes }),
      events: [{ kind: 'vote', server, from, term }],
    };
  },
});

export const becomeLeader = row(
  { server: nonNegativeInteger },
  {
    label: ({ servers }, { server }) => `${serverName(server)} leads term ${servers[server]!.term}`,
    title: (_, { server }) => `${serverName(server)} cannot lead`,
    *conditions(state, { server }) {
      const { role, term, log } = state.servers[server]!;
      const name = serverName(server);
      yield {
        holds: role === 'candidate',
        rule: 'Only a candidate can win.',
        explainFailure: () => `${name} does not stand for term ${term}.`,
      };
      const { votes } = candidacyOf(state, term, server);
      const deciding = decidingIn(state, log);
      yield {
        holds: decides(votes, deciding),
        rule: 'Lead only with the votes of a majority.',
        explainFailure: () => `${name} has the votes of ${tally(votes, deciding)}.`,
      };
    },
    apply(state, { server }) {
      const { term, log } = state.servers[server]!;
      const book =
        state.config.broken === 'stamp-anew'
          ? log.map((entry) => ({ ...entry, term, written: entry.written ?? entry.term }))
          : log;
      const leading = become(state, server, { role: 'leader', log: book });
      return {
        state: noted(leading, term, server, { book }),
        events: [{ kind: 'lead', server, term }],
      };
    },
  },
);
