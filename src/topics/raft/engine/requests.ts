import { nonNegativeInteger } from '../../../lab/action.ts';
import type { Step } from '../../../lab/engine.ts';
import { become, noted } from './changes.ts';
import { type Checks, isLeader, roomChecks, row } from './checks.ts';
import { countOf, decidingIn, serversIn } from './derived.ts';
import { serverName, serversNames } from './names.ts';
import type { MemberSet, RaftEvent, RaftState } from './types.ts';

export const clientRequest = row(
  { server: nonNegativeInteger },
  {
    label: (_, { server }) => `A client sends a request to ${serverName(server)}`,
    title: (_, { server }) => `${serverName(server)} takes no request`,
    *conditions(state, { server }) {
      yield isLeader(state, server, 'Only a leader takes requests.');
      yield* roomChecks(state, server);
    },
    apply: (state, { server }) => write(state, server, {}),
  },
);

/** A leader writes an entry that makes these servers the members, one bit each. */
export const changeMembers = row(
  { server: nonNegativeInteger, members: nonNegativeInteger },
  {
    label: (_, { server, members }) =>
      `${serverName(server)} makes ${serversNames(serversIn(members))} the members`,
    title: (_, { server }) => `${serverName(server)} may not change the members`,
    *conditions(state, { server, members }) {
      const { config, servers } = state;
      yield {
        holds: config.members !== null && members > 0 && members < 2 ** servers.length,
        rule: 'Make servers members that there are.',
        explainFailure: () => 'There is no such set of members on this board.',
      };
      yield isLeader(state, server, 'Only a leader changes the members.');
      yield* roomChecks(state, server);
      yield* nextSetChecks(state, server, members);
      yield* lastChangeChecks(state, server);
    },
    apply(state, { server, members }) {
      const { outgoing } = decidingIn(state, state.servers[server]!.log);
      // Out of a joint configuration there is one way; into one, the old members come along.
      const joint = state.config.members === 'joint' && outgoing === 0;
      return write(state, server, { members: { voters: members, joint } });
    },
  },
);

function write(
  state: RaftState,
  server: number,
  entry: { readonly members?: MemberSet },
): Step<RaftState, RaftEvent> {
  const { term, log } = state.servers[server]!;
  const book = [...log, { term, writer: server, ...entry }];
  return {
    state: noted(become(state, server, { log: book }), term, server, { book }),
    events: [{ kind: 'write', server, place: book.length }],
  };
}

/** Any majority of the old members has to meet any of the new. */
function* nextSetChecks(state: RaftState, server: number, members: number): Checks {
  const { voters, outgoing } = decidingIn(state, state.servers[server]!.log);
  const { members: way, broken } = state.config;
  const now = serversNames(serversIn(voters));
  yield {
    holds: outgoing > 0 === (members === voters),
    rule: 'Change the members to others, and leave a joint configuration for its new ones.',
    explainFailure: () => `The new members are ${now}.`,
  };
  yield {
    holds: way === 'joint' || countOf(members ^ voters) === 1,
    isDisabled: broken === 'any-change-at-once',
    rule: 'Add or remove one server at a time.',
    explainFailure: () =>
      `The members are ${now}: a majority of others may know nothing of theirs.`,
  };
}

/** The last change is committed, and so is an entry of the leader's own term. */
function* lastChangeChecks(state: RaftState, server: number): Checks {
  const { broken } = state.config;
  const { log, commit, term } = state.servers[server]!;
  const { outgoing, place } = decidingIn(state, log);
  const name = serverName(server);
  yield {
    holds: place <= commit,
    isDisabled: broken === 'change-before-last' || (broken === 'leave-joint-early' && outgoing > 0),
    rule: 'Change members again only when the last change is committed.',
    explainFailure: () => `The change at place ${place} is not committed yet.`,
  };
  yield {
    holds: log[commit - 1]?.term === term,
    isDisabled: broken === 'change-before-own-entry',
    rule: 'Change members only after an entry of your own term is committed.',
    explainFailure: () =>
      `${name} has committed nothing of term ${term}: a rival may be changing them too.`,
  };
}
