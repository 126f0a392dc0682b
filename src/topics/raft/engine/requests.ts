import * as v from 'valibot';
import { nonNegativeInteger } from '#core/action.ts';
import type { Step } from '#core/engine.ts';
import {
  type Conditions,
  countRequests,
  requireCapacity,
  requireLeader,
  row,
} from './conditions.ts';
import { countServers, getLatestConfig, listServers } from './derived.ts';
import { formatServer, formatServers } from './format.ts';
import type { Entry, RaftEvent, RaftState } from './types.ts';
import { withServer, withTermRecord } from './updates.ts';

/** Length limit of a write's name, in UTF-16 units. It has room for two words with `=` between them. */
const MAX_NAME_LENGTH = 120;

export const clientRequest = row(
  {
    server: nonNegativeInteger,
    name: v.exactOptional(v.pipe(v.string(), v.nonEmpty(), v.maxLength(MAX_NAME_LENGTH))),
  },
  {
    label: (_, { server }) => `A client sends a request to ${formatServer(server)}`,
    title: (_, { server }) => `${formatServer(server)} rejects the client request`,
    *conditions(state, { server }) {
      yield requireLeader(state, server, 'Only a leader accepts client requests.');
      yield* requireCapacity(state, server);
    },
    apply(state, { server, name }) {
      const entry = state.config.hasNames && { name: name ?? `#${countRequests(state) + 1}` };
      return appendToLeader(state, server, entry ?? {});
    },
  },
);

/** Action: a leader appends a configuration entry; `members` is the bit set of new voters. */
export const changeMembers = row(
  { server: nonNegativeInteger, members: nonNegativeInteger },
  {
    label: (_, { server, members }) =>
      `${formatServer(server)} changes the membership to ${formatServers(listServers(members))}`,
    title: (_, { server }) => `${formatServer(server)} may not change the membership`,
    *conditions(state, { server, members }) {
      const { config, servers } = state;
      yield {
        holds: config.members !== null && members > 0 && members < 2 ** servers.length,
        rule: 'Only existing servers can be members.',
        explainFailure: () => 'This model has no such membership.',
      };
      yield requireLeader(state, server, 'Only a leader changes the membership.');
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
  entry: Pick<Entry, 'members' | 'name'>,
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
    rule: 'A change must differ from the current membership, and a joint configuration must end in its new members.',
    explainFailure: () => `The new members are ${now}.`,
  };
  yield {
    holds: changeMode === 'joint' || countServers(members ^ voters) === 1,
    isDisabled: broken === 'any-change-at-once',
    rule: 'Add or remove one server at a time.',
    explainFailure: () => `The members are ${now}: the old and the new majority might not overlap.`,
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
    rule: 'Start a membership change only after the previous one is committed.',
    explainFailure: () => `The change at index ${index} is not committed yet.`,
  };
  yield {
    holds: log[commit - 1]?.term === term,
    isDisabled: broken === 'change-before-own-entry',
    rule: 'Change the membership only after an entry of your own term is committed.',
    explainFailure: () =>
      `${name} has committed no entry of term ${term}, so an earlier leader’s change may still take effect.`,
  };
}
