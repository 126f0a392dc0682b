import { MANUAL_TRANSACTION } from '../agents/manual-peer.ts';
import { getHolePunchers } from '../connect.ts';
import type { Endpoint } from '../net/address.ts';
import { expireEntries, getNextExpiry } from '../net/expiry.ts';
import { advance, dispatchToAgent, emit, type NetStep } from '../net/step.ts';
import type { NetEvent, NetState, Packet } from '../net/types.ts';
import { getLocalPort, getOtherPeer, getServerEndpoints, type PeerId } from '../pair.ts';
import type { TraversalState } from './types.ts';

/** The reader's own actions: sending a packet from a host, and letting time pass. */

export const MESSAGE_KINDS = ['stun', 'probe', 'relay'] as const;
export type MessageKind = (typeof MESSAGE_KINDS)[number];

export interface Message {
  readonly host: PeerId;
  readonly message: MessageKind;
}

/** Returns the source of the peer's last direct packet, or else the address that it signalled. */
export function getProbeTarget(net: NetState, host: PeerId): Endpoint | null {
  const { path, remoteDescription } = getHolePunchers(net)[host === 'a' ? 0 : 1];
  const target = path && !path.relayed ? path.to : remoteDescription?.candidates[0];
  return target ? { ip: target.ip, port: target.port } : null;
}

function createPacket({ config, net }: TraversalState, { host, message }: Message): Packet {
  const servers = getServerEndpoints(config);
  const from = { ip: net.topology.hosts[host]!.ip, port: getLocalPort(config, host) };
  const transaction = MANUAL_TRANSACTION;
  const { protocol } = config;
  const packet = { id: net.nextId, by: host, protocol, from, sentAt: net.now, entered: [] };
  switch (message) {
    case 'stun':
      return { ...packet, to: servers.stun, payload: { is: 'stun-request', transaction } };
    case 'probe':
      return { ...packet, to: getProbeTarget(net, host)!, payload: { is: 'probe', transaction } };
    case 'relay':
      return {
        ...packet,
        protocol: config.relayOver,
        from: { ...from, port: from.port + 1 },
        to: servers.relay,
        payload: { is: 'relayed', peer: getOtherPeer(host), sent: net.now },
      };
  }
}

/** Sends a packet at once. A probe needs a target. */
export function sendMessage(state: TraversalState, message: Message): NetStep {
  const { net } = state;
  return emit({ ...net, nextId: net.nextId + 1 }, createPacket(state, message), message.host);
}

/** Whether a packet is the reader's, or the response to one. */
export const isManualPacket = ({ payload }: Packet): boolean =>
  payload.is === 'relayed'
    ? payload.sent !== undefined
    : 'transaction' in payload && payload.transaction === MANUAL_TRANSACTION;

/** Whether a packet or a signal is still to be delivered. */
export const hasTraffic = ({ queue }: NetState): boolean =>
  queue.some(({ kind }) => kind !== 'wake');

/** Performs the next step if it is due by `until`; otherwise returns `null`. */
function advanceUpTo(net: NetState, until: number): NetStep | null {
  const [due] = net.queue;
  const expiry = getNextExpiry(net);
  if (expiry !== null && expiry <= Math.min(until, due?.at ?? until))
    return expireEntries(net, Math.max(expiry, net.now));
  if (!due || due.at > until) return null;
  if (due.kind !== 'wake') return advance(net);
  // After an idle timer, `advance` would go on to the next task, however late that is.
  const woken = { ...net, now: due.at, queue: net.queue.slice(1) };
  return dispatchToAgent(woken, due.host, { kind: 'wake', timer: due.timer }, []);
}

/** Advances the clock, and performs everything that is due meanwhile. */
export function passTime(start: NetState, ms: number): NetStep {
  const until = start.now + ms;
  const events: NetEvent[] = [];
  let net = start;
  for (let step = advanceUpTo(net, until); step; step = advanceUpTo(net, until)) {
    net = step.state;
    events.push(...step.events);
  }
  return { state: { ...net, now: until }, events };
}
