import { nonNegativeInteger } from '#core/action.ts';
import type { Step } from '#core/engine.ts';
import { type Conditions, requireCapacity, requireLeader, row } from './conditions.ts';
import { countServers, getLatestConfig, listServers } from './derived.ts';
import { formatServer, formatServers } from './format.ts';
import type { MemberSet, RaftEvent, RaftState } from './types.ts';
import { withServer, withTermRecord } from './updates.ts';

export const clientRequest = row(
  { server: nonNegativeInteger },
  {
    label: (_, { server }) => `A client sends a request to ${formatServer(server)}`,
    title: (_, { server }) => `${formatServer(server)} takes no request`,
    *conditions(state, { server }) {
      yield requireLeader(state, server, 'Only a leader takes requests.');
      yield* requireCapacity(state, server);
    },
    apply: (state, { server }) => appendToLeader(state, server, {}),
  },
);

/** Action: a leader appends a configuration entry; `members` is the bit set of new voters. */
export const changeMembers = row(
  { server: nonNegativeInteger, members: nonNegativeInteger },
  {
    label: (_, { server, members }) =>
      `${formatServer(server)} makes ${formatServers(listServers(members))} the members`,
    title: (_, { server }) => `${formatServer(server)} may not change the members`,
    *conditions(state, { server, members }) {
      const { config, servers } = state;
      yield {
        holds: config.members !== null && members > 0 && members < 2 ** servers.length,
        rule: 'Make servers members that there are.',
        explainFailure: () => 'There is no such set of members on this board.',
      };
      yield requireLeader(state, server, 'Only a leader changes the members.');
      yield* requireCapacity(state, server);
      yield* requireQuorumOverlap(state, server, members);
      yield* requirePriorCommits(state, server);
    },
    apply(state, { server, members }) {
      const { outgoing } = getLatestConfig(state, state.servers[server]!.log);
      // A change leaves the current joint configuration, or else enters one with the old voters.
      const joint = state.config.members === 'joint' && outgoing === 0;
      return appendToLeader(state, server, { members: { voters: members, joint } });
    },
  },
);

function appendToLeader(
  state: RaftState,
  server: number,
  entry: { readonly members?: MemberSet },
): Step<RaftState, RaftEvent> {
  const { term, log } = state.servers[server]!;
  const leaderLog = [...log, { term, writer: server, ...entry }];
  return {
    state: withTermRecord(withServer(state, server, { log: leaderLog }), term, server, {
      leaderLog,
    }),
    events: [{ kind: 'write', server, place: leaderLog.length }],
  };
}

/** Any majority of the old members has to meet any of the new. */
function* requireQuorumOverlap(state: RaftState, server: number, members: number): Conditions {
  const { voters, outgoing } = getLatestConfig(state, state.servers[server]!.log);
  const { members: changeMode, broken } = state.config;
  const now = formatServers(listServers(voters));
  yield {
    holds: outgoing > 0 === (members === voters),
    rule: 'Change the members to others, and leave a joint configuration for its new ones.',
    explainFailure: () => `The new members are ${now}.`,
  };
  yield {
    holds: changeMode === 'joint' || countServers(members ^ voters) === 1,
    isDisabled: broken === 'any-change-at-once',
    rule: 'Add or remove one server at a time.',
    explainFailure: () =>
      `The members are ${now}: a majority of others may know nothing of theirs.`,
  };
}

/** The last change is committed, and so is an entry of the leader's own term. */
function* requirePriorCommits(state: RaftState, server: number): Conditions {
  const { broken } = state.config;
  const { log, commit, term } = state.servers[server]!;
  const { outgoing, index } = getLatestConfig(state, log);
  const name = formatServer(server);
  yield {
    holds: index <= commit,
    isDisabled: broken === 'change-before-last' || (broken === 'leave-joint-early' && outgoing > 0),
    rule: 'Change members again only when the last change is committed.',
    explainFailure: () => `The change at place ${index} is not committed yet.`,
  };
  yield {
    holds: log[commit - 1]?.term === term,
    isDisabled: broken === 'change-before-own-entry',
    rule: 'Change members only after an entry of your own term is committed.',
    explainFailure: () =>
      `${name} has committed nothing of term ${term}: a rival may be changing them too.`,
  };
}
