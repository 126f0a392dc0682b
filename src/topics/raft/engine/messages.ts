import { nonNegativeInteger } from '../../../lab/action.ts';
import type { Checks } from './checks.ts';
import { isOld } from './derived.ts';
import { serverName } from './names.ts';
import type { RaftState, Taken } from './types.ts';

/** Fields of each action in which a server takes a message. */
export const message = {
  server: nonNegativeInteger,
  term: nonNegativeInteger,
  from: nonNegativeInteger,
} as const;

/** A message is there to be taken, by somebody else, and is not of a term left behind. */
export function* takenChecks(
  state: RaftState,
  message: Taken,
  sent: boolean,
  unsent: string,
): Checks {
  const { server, from, term } = message;
  yield {
    holds: sent && server !== from,
    rule: 'A server can only take what another has sent.',
    explainFailure: () => (server === from ? `${serverName(from)} sends itself nothing.` : unsent),
  };
  const name = serverName(server);
  yield {
    holds: !isOld(state, message),
    rule: 'Leave messages of older terms unanswered.',
    explainFailure: () =>
      `${name} is in term ${state.servers[server]!.term}, and the message is of term ${term}.`,
  };
}

/** The leader of a term takes no orders in it; nor does one of a later term. */
export function* followerChecks(state: RaftState, { server, term }: Taken): Checks {
  const { role, term: own } = state.servers[server]!;
  const name = serverName(server);
  yield {
    holds: role !== 'leader' || term > own,
    rule: 'A leader writes its log alone.',
    explainFailure: () => `${name} leads term ${own}.`,
  };
}
