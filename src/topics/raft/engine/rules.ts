import { nonNegativeInteger } from '../../../lab/action.ts';
import type { ActionIn } from '../../../lab/engine-tables.ts';
import type { Condition } from '../../../lab/rules.ts';
import { become } from './changes.ts';
import { row, rulesOf } from './checks.ts';
import { becomeLeader, requestVote, timeout } from './elections.ts';
import { serverName } from './names.ts';
import { advanceCommit, appendEntries, commitIndex } from './replication.ts';
import { changeMembers, clientRequest } from './requests.ts';
import { NONE, type RaftState } from './types.ts';

const restart = row(
  { server: nonNegativeInteger },
  {
    label: (_, { server }) => `${serverName(server)} restarts`,
    title: (_, { server }) => `${serverName(server)} cannot restart`,
    *conditions(state, { server }) {
      const { role, vote, log } = state.servers[server]!;
      const { restarts, broken } = state.config;
      yield {
        holds: restarts,
        rule: 'Nobody restarts on this board.',
        explainFailure: () => 'Restarts are off.',
      };
      const loses =
        (broken === 'forget-vote' && vote !== NONE) ||
        (broken === 'answer-before-disk' && log.length > 0);
      yield {
        holds: role !== 'follower' || loses,
        rule: 'A restart that changes nothing is no move.',
        explainFailure: () =>
          `${serverName(server)} has its term, its vote and its log on its disk.`,
      };
    },
    apply(state, { server }) {
      const { broken } = state.config;
      const { vote, log, commit } = state.servers[server]!;
      const kept = broken === 'answer-before-disk' ? log.slice(0, -1) : log;
      return {
        state: become(state, server, {
          role: 'follower',
          vote: broken === 'forget-vote' ? NONE : vote,
          log: kept,
          commit: Math.min(commit, kept.length),
        }),
        events: [{ kind: 'restart', server }],
      };
    },
  },
);

export const actions = {
  timeout,
  'request-vote': requestVote,
  'become-leader': becomeLeader,
  'client-request': clientRequest,
  'change-members': changeMembers,
  'append-entries': appendEntries,
  'advance-commit': advanceCommit,
  'commit-index': commitIndex,
  restart,
};
export type RaftAction = ActionIn<typeof actions>;

const unknown = (text: string): Condition => ({
  holds: false,
  rule: 'Name servers and terms that there are.',
  explainFailure: () => text,
});
const knownServer = ({ servers }: RaftState, server: number) =>
  server in servers
    ? null
    : unknown(`There is no server ${server}: they are numbered from 0 to ${servers.length - 1}.`);

export const rules = rulesOf(actions, {
  server: knownServer,
  from: knownServer,
  term: ({ candidacies }, term) =>
    term - 1 in candidacies
      ? null
      : unknown(`There is no term ${term}: they go from 1 to ${candidacies.length}.`),
});
