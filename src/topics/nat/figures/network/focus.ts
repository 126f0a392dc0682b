import { capitalize } from '#core/format.ts';
import { formatEndpoint } from '../../engine/net/address.ts';
import { getNodeName } from '../../engine/net/reasons.ts';
import type { NetEvent, NetState, Packet } from '../../engine/net/types.ts';
import { formatPacketName, listInFlight } from '../../engine/traversal/packets.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';

/** The packet that a frame is about, and the header that the picture shows for it. */

type PacketEvent = Extract<NetEvent, { packet: Packet }>;

export interface Focus {
  readonly packet: Packet;
  /** The packet's last event in this frame; `null` if it is only the next to arrive. */
  readonly event: PacketEvent | null;
}

export interface HeaderField {
  readonly name: string;
  readonly value: string;
  /** Value before a NAT rewrote the field in this frame; else `null`. */
  readonly before: string | null;
}

export interface Header {
  readonly kind: 'packet' | 'dropped' | 'signal' | 'none';
  readonly title: string;
  readonly protocol: string;
  readonly fields: readonly HeaderField[];
  /** Line below the header: what was rewritten, or what the payload contains. */
  readonly note: { readonly text: string; readonly address: string } | null;
}

export function findFocus({ state, events }: TraversalFrame): Focus | null {
  const [first] = events;
  if (first?.kind === 'signal') return null;
  const event = first?.kind === 'wait' ? undefined : events.findLast((each) => 'packet' in each);
  if (event && 'packet' in event) return { packet: event.packet, event };
  const [next] = listInFlight(state.net);
  return next ? { packet: next.packet, event: null } : null;
}

function createNote(net: NetState, { packet, event }: Focus): Header['note'] {
  if (event?.kind === 'rewrite') {
    const device = capitalize(getNodeName(net.topology, event.device));
    const isOutbound = event.way === 'out';
    const address = formatEndpoint(isOutbound ? event.was.from : event.was.to);
    return { text: `${device} rewrote ${isOutbound ? 'src' : 'dst'}. It was`, address };
  }
  const { payload } = packet;
  return payload.is === 'stun-answer'
    ? { text: 'Payload: your address is', address: formatEndpoint(payload.mapped) }
    : null;
}

function createSignalHeader({ from, to, signal }: Extract<NetEvent, { kind: 'signal' }>): Header {
  return {
    kind: 'signal',
    title: `Signalling: ${from.toUpperCase()}’s address, for ${to.toUpperCase()}`,
    protocol: '',
    fields: signal.candidates
      .slice(0, 2)
      .map((candidate) => ({ name: '', value: formatEndpoint(candidate), before: null })),
    note: null,
  };
}

export function createHeader(
  { state: { net }, events }: TraversalFrame,
  focus: Focus | null,
): Header {
  const [first] = events;
  if (first?.kind === 'signal') return createSignalHeader(first);
  if (!focus)
    return { kind: 'none', title: 'No packet in flight', protocol: '', fields: [], note: null };
  const { packet, event } = focus;
  const original = event?.kind === 'rewrite' ? event.was : packet;
  const createField = (name: string, end: 'from' | 'to'): HeaderField => {
    const [value, before] = [formatEndpoint(packet[end]), formatEndpoint(original[end])];
    return { name, value, before: value === before ? null : before };
  };
  return {
    kind: event?.kind === 'drop' ? 'dropped' : 'packet',
    title: capitalize(formatPacketName(net, packet).replace(/^the /, '')),
    protocol: packet.protocol.toUpperCase(),
    fields: [createField('src', 'from'), createField('dst', 'to')],
    note: createNote(net, focus),
  };
}
