import { capitalize } from '#core/format.ts';
import { type Endpoint, formatEndpoint } from '../../engine/net/address.ts';
import type { Payload } from '../../engine/net/payloads.ts';
import { getPublicIp } from '../../engine/net/topology.ts';
import type { NetEvent, NetState, Packet } from '../../engine/net/types.ts';
import { PEER_IDS } from '../../engine/pair.ts';
import { findPortForSender, findPortMismatch } from '../../engine/traversal/packet-drops.ts';
import { formatPacketName, listInFlight } from '../../engine/traversal/packets.ts';
import type { CardField, Header } from '../picture/scene.ts';
import { listPacketEvents, type NetFrame, type PacketEvent } from './history.ts';

/** The packet that a frame is about, and the header that the picture shows for it. */

export interface Focus {
  readonly packet: Packet;
  /** The packet's last event in this frame; `null` if it is only the next to arrive. */
  readonly event: PacketEvent | null;
}

export type SignalEvent = Extract<NetEvent, { kind: 'signal' }>;

export const findSignal = ({ events: [first] }: NetFrame): SignalEvent | null =>
  first?.kind === 'signal' ? (first as SignalEvent) : null;

export function findFocus(frame: NetFrame): Focus | null {
  if (findSignal(frame)) return null;
  const event = frame.events[0]?.kind === 'wait' ? undefined : listPacketEvents(frame).at(-1);
  if (event) return { packet: event.packet, event };
  const [next] = listInFlight(frame.state.net);
  return next ? { packet: next.packet, event: null } : null;
}

type Formatter = (endpoint: Endpoint) => string;

/** Returns a formatter that names the owner of a public address, as in “A:21703”. */
export function abbreviate({ topology }: NetState): Formatter {
  const { stun, relay } = topology.hosts;
  const [a, b] = PEER_IDS.map((side) => getPublicIp(topology, side));
  const names = new Map([
    [stun?.ip, 'STUN'],
    [relay?.ip, relay?.name.split(' ')[0]],
    ...(a === b
      ? []
      : ([
          [a, 'A'],
          [b, 'B'],
        ] as const)),
  ]);
  return (endpoint) =>
    names.has(endpoint.ip)
      ? `${names.get(endpoint.ip)}:${endpoint.port}`
      : formatEndpoint(endpoint);
}

function describePayload(payload: Payload, format: Formatter): Header['payload'] {
  switch (payload.is) {
    case 'stun-answer':
      return { text: 'Your address is', address: format(payload.mapped) };
    case 'turn-answer':
      return payload.relayed && { text: 'Relayed address', address: format(payload.relayed) };
    case 'turn-request':
      return payload.peers[0] ? { text: 'Permit', address: payload.peers[0] } : null;
    case 'turn-data':
      return { text: 'Data from', address: format(payload.peer) };
    case 'turn-send':
      return { text: 'Data for', address: format(payload.peer) };
    default:
      return null;
  }
}

/** Marks the field that decides a packet's fate in this frame. */
function getTone(net: NetState, { packet, event }: Focus, name: string): CardField['tone'] {
  if (event?.kind === 'receive')
    return name === 'src' && ['stun-request', 'probe'].includes(packet.payload.is)
      ? 'marked'
      : undefined;
  if (event?.kind !== 'drop') return undefined;
  const { where, reason } = event;
  const isSourceWrong =
    reason.code === 'filtered'
      ? findPortMismatch(net, where, packet) || !findPortForSender(net, where, packet)
      : reason.code === 'no-permission' && packet.payload.is === 'data';
  const isAboutAddress =
    isSourceWrong || ['filtered', 'no-mapping', 'no-route'].includes(reason.code);
  return isAboutAddress && name === (isSourceWrong ? 'src' : 'dst') ? 'wrong' : undefined;
}

export function createHeader(
  net: NetState,
  focus: Focus,
  format: Formatter = formatEndpoint,
): Header {
  const { packet, event } = focus;
  const original = event?.kind === 'rewrite' ? event.was : packet;
  const createField = (name: string, end: 'from' | 'to'): CardField => {
    const [value, now] = [format(original[end]), format(packet[end])];
    return {
      name,
      value,
      rewritten: now === value ? undefined : now,
      tone: getTone(net, focus, name),
    };
  };
  const name = formatPacketName(net, packet).replace(/^the /, '');
  const transport = packet.protocol === 'tcp' && !name.includes('SYN') ? ', TCP' : '';
  return {
    title:
      capitalize(
        name
          .replace(/.*(CreatePermission) request/, '$1')
          .replace('CreatePermission response', 'Permission granted'),
      ) + transport,
    fields: [createField('src', 'from'), createField('dst', 'to')],
    payload: describePayload(packet.payload, format),
  };
}

export function createSignalHeader(
  { from, to, signal }: SignalEvent,
  format: Formatter = formatEndpoint,
): Header {
  const [address] = signal.candidates;
  const text = `${from.toUpperCase()} ${address ? 'is at' : 'has no address'}`;
  return {
    title: `Message to ${to.toUpperCase()}`,
    fields: [],
    payload: { text, address: address ? format(address) : '' },
  };
}
