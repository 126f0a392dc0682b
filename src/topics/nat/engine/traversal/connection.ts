import { getHolePunchers } from '../connect.ts';
import { advance } from '../net/step.ts';
import type { NetEvent } from '../net/types.ts';
import { getOtherPeer, type PairConfig, PEER_IDS } from '../pair.ts';
import { getSendRefusal, hasTraffic, sendMessage } from './manual.ts';
import type { Message, TraversalState, UsedPaths } from './types.ts';

/** State of the peers' connection; `lost` if it has worked, but now fails in either direction. */
export type Connection = 'none' | 'direct' | 'relayed' | 'lost';

export const NO_PATHS: UsedPaths = { direct: false, directData: false, relayed: false };

/** Adds the paths that the events prove: a probe was answered, or data arrived. */
export function addUsedPaths(paths: UsedPaths, events: readonly NetEvent[]): UsedPaths {
  const received = events.flatMap((event) =>
    event.kind === 'receive' && event.host !== 'relay' ? [event.packet] : [],
  );
  return {
    direct: paths.direct || received.some(({ payload }) => payload.is === 'probe-answer'),
    directData:
      paths.directData ||
      received.some(({ by, payload }) => by !== 'relay' && payload.is === 'data'),
    relayed:
      paths.relayed ||
      received.some(({ by, payload }) => by === 'relay' && payload.is !== 'turn-answer'),
  };
}

/** Tests whether a packet that is sent now, with no other traffic, would reach the other peer. */
function wouldArrive(state: TraversalState, message: Message): boolean {
  if (getSendRefusal(state, message) !== null) return false;
  let step = sendMessage({ ...state, net: { ...state.net, queue: [] } }, message);
  const peer = getOtherPeer(message.host);
  while (!step.events.some((event) => event.kind === 'receive' && event.host === peer)) {
    if (!hasTraffic(step.state)) return false;
    step = advance(step.state);
  }
  return true;
}

export function getConnection(state: TraversalState): Connection {
  const { direct, relayed } = state.usedPaths;
  const peers = getHolePunchers(state.net);
  const senders = PEER_IDS.filter((_, i) => peers[i]!.path?.relayed === false);
  const canProbe = (host: Message['host']) => wouldArrive(state, { host, message: 'probe' });
  if (direct && senders.length > 0 && senders.every(canProbe)) return 'direct';
  if (relayed && PEER_IDS.every((host) => wouldArrive(state, { host, message: 'relay' })))
    return 'relayed';
  return direct || relayed ? 'lost' : 'none';
}

export function formatConnection(connection: Connection, { turn }: PairConfig): string {
  return connection === 'relayed' && turn ? 'through TURN' : connection;
}
