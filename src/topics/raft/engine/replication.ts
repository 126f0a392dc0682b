import { nonNegativeInteger } from '../../../lab/action.ts';
import { become, follow, noted } from './changes.ts';
import { isLeader, row } from './checks.ts';
import {
  agrees,
  appended,
  decides,
  decidingIn,
  fits,
  holdersOf,
  senderOf,
  setOf,
} from './derived.ts';
import { followerChecks, message, takenChecks } from './messages.ts';
import { placesName, serverName, serversNames } from './names.ts';

/** A server takes a leader's entries after the place `after`, up to `upTo`. */
export const appendEntries = row(
  { ...message, after: nonNegativeInteger, upTo: nonNegativeInteger },
  {
    label(_, { server, term, from, after, upTo }) {
      const [name, leader] = [serverName(server), serverName(from)];
      return upTo > after
        ? `${name} takes ${placesName(after + 1, upTo)} from ${leader}, leader of term ${term}`
        : `${name} hears that ${leader} leads term ${term}`;
    },
    title: (_, { server, from }) => `${serverName(server)} takes nothing from ${serverName(from)}`,
    *conditions(state, taken) {
      const { server, term, from, after, upTo } = taken;
      const { book, acks } = senderOf(state, taken);
      const [name, leader] = [serverName(server), serverName(from)];
      const sent = book !== null && after <= upTo && upTo <= book.length;
      const unsent = book
        ? `${leader} has written no such entries in term ${term}.`
        : `${leader} did not lead term ${term}.`;
      yield* takenChecks(state, taken, sent, unsent);
      if (!sent) return;
      yield* followerChecks(state, taken);
      const { term: own, role, log } = state.servers[server]!;
      // Its receiver follows from now on, whatever the message brings.
      const turns = term > own || (term === own && role === 'candidate');
      yield {
        holds: turns || fits(state, taken),
        rule: 'Take entries only where the one before them is the same.',
        explainFailure: () => `${name} does not hold the entry of ${leader} at place ${after}.`,
      };
      yield {
        holds: turns || acks[server]! < upTo || appended(state, taken) !== log,
        rule: 'A message that changes nothing is no move.',
        explainFailure: () => `${name} has all of it, and ${leader} knows that.`,
      };
    },
    apply(state, taken) {
      const { server, term, from, after, upTo } = taken;
      const following = follow(state, taken);
      const before = state.servers[server]!.log;
      const event = { kind: 'append', server, from, after, upTo } as const;
      if (!fits(state, taken)) {
        return {
          state: following,
          events: [{ ...event, kept: before.length, cut: [], apart: true }],
        };
      }
      const log = appended(state, taken);
      const { acks } = senderOf(state, taken);
      const confirmed = acks.with(server, Math.max(acks[server]!, upTo));
      const other = before.findIndex((entry, i) => entry !== log[i]);
      const kept = other < 0 ? before.length : other;
      return {
        state: noted(become(following, server, { log }), term, from, { acks: confirmed }),
        events: [{ ...event, kept, cut: before.slice(kept), apart: false }],
      };
    },
  },
);

export const advanceCommit = row(
  { server: nonNegativeInteger, upTo: nonNegativeInteger },
  {
    label: (_, { server, upTo }) => `${serverName(server)} commits place ${upTo}`,
    title: (_, { server, upTo }) => `${serverName(server)} may not commit place ${upTo}`,
    *conditions(state, { server, upTo }) {
      yield isLeader(state, server, 'Only a leader commits.');
      const { log, term, commit } = state.servers[server]!;
      const name = serverName(server);
      const entry = log[upTo - 1];
      yield {
        holds: entry !== undefined && upTo > commit,
        rule: 'Commit what is written and is not yet committed.',
        explainFailure: () =>
          entry
            ? `${name} has committed place ${commit}.`
            : `${name} has nothing at place ${upTo}.`,
      };
      const holders = holdersOf(state, server, upTo);
      yield {
        holds: decides(setOf(holders), decidingIn(state, log)),
        rule: 'Commit only what a majority holds.',
        explainFailure: () =>
          `${name} knows of ${holders.length} that hold place ${upTo}: ${serversNames(holders)}.`,
      };
      yield {
        holds: entry?.term === term,
        isDisabled: state.config.broken === 'commit-by-counting',
        rule: 'Commit an entry of your own term; those before it are then safe too.',
        explainFailure: () =>
          `The entry at place ${upTo} is of term ${entry!.term}, and ${name} leads term ${term}: a rival with a later entry can still win, and write over it.`,
      };
    },
    apply(state, { server, upTo }) {
      const { term, commit: after } = state.servers[server]!;
      return {
        state: noted(become(state, server, { commit: upTo }), term, server, { told: upTo }),
        events: [{ kind: 'commit', server, after, upTo }],
      };
    },
  },
);

/** A server takes a leader's word for how far the log is committed. */
export const commitIndex = row(
  { ...message, upTo: nonNegativeInteger },
  {
    label: (_, { server, from, upTo }) =>
      `${serverName(server)} hears from ${serverName(from)} that place ${upTo} is committed`,
    title: (_, { server, upTo }) =>
      `${serverName(server)} does not take place ${upTo} for committed`,
    *conditions(state, taken) {
      const { server, from, term, upTo } = taken;
      const { book, told } = senderOf(state, taken);
      const { log, commit } = state.servers[server]!;
      const [name, leader] = [serverName(server), serverName(from)];
      const sent = upTo > 0 && upTo <= told;
      const unsent = `${leader} has not committed place ${upTo} in term ${term}.`;
      yield* takenChecks(state, taken, sent, unsent);
      if (!sent) return;
      yield* followerChecks(state, taken);
      yield {
        holds: upTo > commit,
        rule: 'A message that changes nothing is no move.',
        explainFailure: () => `${name} knows that place ${commit} is committed.`,
      };
      const believes = state.config.broken === 'believe-commit-index' && upTo <= log.length;
      yield {
        holds: believes || agrees(log, book!, upTo),
        rule: 'Believe a commit index only as far as your log is the leader’s.',
        explainFailure: () => `${name} does not hold the entry of ${leader} at place ${upTo}.`,
      };
    },
    apply(state, taken) {
      const { server, from, upTo } = taken;
      return {
        state: become(follow(state, taken), server, { commit: upTo }),
        events: [{ kind: 'learn', server, from, upTo }],
      };
    },
  },
);
