import { advance } from '../net/step.ts';
import type { NetEvent, NetState } from '../net/types.ts';
import { getOtherPeer, type PeerId } from '../pair.ts';
import { addUsedPaths } from './connection.ts';
import { getProbeTarget, hasTraffic, sendMessage } from './manual.ts';
import { acceptsOnlyStunServer, findPortForSender } from './packet-drops.ts';
import { suggestAfterTurnDrop } from './turn-captions.ts';
import type { DropEvent, TraversalState } from './types.ts';

/** Advice to a reader who sends the packets, found by simulating the next probes. */

/** The hosts take turns, and two turns each are enough for every pair of NAT types. */
const MAX_PROBES = 4;

/** Delivers all traffic, and reports whether a probe was answered. */
function deliverAll(start: NetState): { readonly net: NetState; readonly isAnswered: boolean } {
  const events: NetEvent[] = [];
  let net = start;
  while (hasTraffic(net)) {
    const step = advance(net);
    net = step.state;
    events.push(...step.events);
  }
  return { net, isAnswered: addUsedPaths({ direct: false, relayed: false }, events).direct };
}

function connectsByProbing(state: TraversalState, host: PeerId, probesLeft: number): boolean {
  if (probesLeft === 0) return false;
  const { net, isAnswered } = deliverAll(sendMessage(state, { host, message: 'probe' }).state);
  return isAnswered || connectsByProbing({ ...state, net }, getOtherPeer(host), probesLeft - 1);
}

/** Returns the reader's next action after a rejected probe, as a further sentence; else empty. */
export function suggestAfterDrop(state: TraversalState, drop: DropEvent): string {
  const { packet, where, reason } = drop;
  if (state.config.turn) return suggestAfterTurnDrop(state.net, drop);
  const isRejected = reason.code === 'filtered' || reason.code === 'to-the-device';
  if (!isRejected || packet.payload.is !== 'probe') return '';
  const other = packet.by === 'a' ? 'b' : 'a';
  const { net, isAnswered } = deliverAll(state.net);
  if (isAnswered) return '';
  const name = other.toUpperCase();
  if (!getProbeTarget(net, other))
    return ` Now send a STUN request from ${packet.by.toUpperCase()}.`;
  // Both hosts get a turn before the relay is suggested, even if that turn is going to fail.
  const isFirstProbe =
    acceptsOnlyStunServer(net, where, packet) && !findPortForSender(net, where, packet);
  return isFirstProbe || connectsByProbing({ ...state, net }, other, MAX_PROBES)
    ? ` Now probe from ${name}.`
    : state.config.manual
      ? ' No probe can pass. Try the relay.'
      : ' Further probes cannot help.';
}
