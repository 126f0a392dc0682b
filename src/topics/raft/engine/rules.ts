import { nonNegativeInteger } from '#core/action.ts';
import type { ActionIn } from '#core/engine-tables.ts';
import type { Condition } from '#core/rules.ts';
import { type Conditions, row, rulesOf } from './conditions.ts';
import { becomeLeader, requestVote, timeout } from './elections.ts';
import { formatServer } from './format.ts';
import { advanceCommit, appendEntries, commitIndex } from './replication.ts';
import { changeMembers, clientRequest } from './requests.ts';
import { NONE, type RaftState } from './types.ts';
import { withServer } from './updates.ts';

/** Drops what a server has only in memory, and what a disabled rule has kept from its disk. */
function loseMemory(state: RaftState, server: number, isCrashed: boolean): RaftState {
  const { broken } = state.config;
  const { vote, log, commit } = state.servers[server]!;
  const kept = broken === 'answer-before-disk' ? log.slice(0, -1) : log;
  return withServer(state, server, {
    role: 'follower',
    vote: broken === 'forget-vote' ? NONE : vote,
    log: kept,
    commit: Math.min(commit, kept.length),
    ...(isCrashed && { isCrashed }),
  });
}

const requireRestarts = ({ config }: RaftState): Condition => ({
  holds: config.restarts,
  rule: 'Servers do not restart in this model.',
  explainFailure: () => 'Restarts are off.',
});

/** Action of typed runs. A search needs only `restart`, since a server that is down does nothing. */
const crash = row(
  { server: nonNegativeInteger },
  {
    label: (_, { server }) => `${formatServer(server)} crashes`,
    title: (_, { server }) => `${formatServer(server)} cannot crash`,
    conditions: (state) => [requireRestarts(state)],
    apply: (state, { server }) => ({
      state: loseMemory(state, server, true),
      events: [{ kind: 'crash', server }],
    }),
  },
);

/** Action: a crashed server starts again, or a running one crashes and restarts in one step. */
const restart = row(
  { server: nonNegativeInteger },
  {
    label: (_, { server }) => `${formatServer(server)} restarts`,
    title: (_, { server }) => `${formatServer(server)} cannot restart`,
    *conditions(state, { server }) {
      const { role, vote, log, isCrashed } = state.servers[server]!;
      const { broken } = state.config;
      yield requireRestarts(state);
      const losesState =
        (broken === 'forget-vote' && vote !== NONE) ||
        (broken === 'answer-before-disk' && log.length > 0);
      yield {
        holds: isCrashed || role !== 'follower' || losesState,
        rule: 'A restart that changes nothing is not a move.',
        explainFailure: () =>
          `${formatServer(server)} is a follower, and its term, vote and log are on disk.`,
      };
    },
    apply: (state, { server }) => ({
      state: state.servers[server]!.isCrashed
        ? withServer(state, server, { isCrashed: false })
        : loseMemory(state, server, false),
      events: [{ kind: 'restart', server }],
    }),
  },
);

const CRASHED: Condition = {
  holds: false,
  rule: 'A crashed server must restart before it acts.',
  explainFailure: () => 'It has crashed.',
};

/** Makes an action illegal while its server is down. */
const whileRunning = <Row extends { conditions(state: RaftState, action: never): Conditions }>(
  action: Row,
): Row => ({
  ...action,
  conditions: (state: RaftState, fields: { readonly server: number }) =>
    state.servers[fields.server]!.isCrashed ? [CRASHED] : action.conditions(state, fields as never),
});

export const actions = {
  timeout: whileRunning(timeout),
  'request-vote': whileRunning(requestVote),
  'become-leader': whileRunning(becomeLeader),
  'client-request': whileRunning(clientRequest),
  'change-members': whileRunning(changeMembers),
  'append-entries': whileRunning(appendEntries),
  'advance-commit': whileRunning(advanceCommit),
  'commit-index': whileRunning(commitIndex),
  crash: whileRunning(crash),
  restart,
};
export type RaftAction = ActionIn<typeof actions>;

const failUnknown = (text: string): Condition => ({
  holds: false,
  rule: 'Use only servers and terms that exist.',
  explainFailure: () => text,
});
const requireKnownServer = ({ servers }: RaftState, server: number) =>
  server in servers
    ? null
    : failUnknown(
        `There is no server ${server}: they are numbered from 0 to ${servers.length - 1}.`,
      );

export const rules = rulesOf(actions, {
  server: requireKnownServer,
  from: requireKnownServer,
  term: ({ termRecords }, term) =>
    term - 1 in termRecords
      ? null
      : failUnknown(`There is no term ${term}: they go from 1 to ${termRecords.length}.`),
});
