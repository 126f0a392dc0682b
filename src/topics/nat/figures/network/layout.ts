import { capitalize } from '#core/format.ts';
import { formatEndpoint } from '../../engine/net/address.ts';
import type { Device, Topology } from '../../engine/net/types.ts';
import { getServerEndpoints, PEER_IDS, type PeerId } from '../../engine/pair.ts';
import type { TraversalState } from '../../engine/traversal/types.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';

/**
 * Fixed geometry of a run. `x` is a share of the picture's width, and `y` is in CSS pixels of the
 * wide picture, which a narrow one compresses.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface NodeShape extends Point {
  readonly id: string;
  readonly name: string;
  readonly address: string;
}

/** A NAT or firewall, drawn upright. */
export interface Wall extends NodeShape {
  /** Direction of the internet: 1 is right, and -1 is left. */
  readonly outward: 1 | -1;
  /** Whether the label moves below the wall if there is no room beside its neighbour's. */
  readonly hasLowLabel: boolean;
}

export interface Zone {
  readonly from: number;
  readonly to: number;
  readonly side: PeerId;
  /** Name of the network directly around a host; empty for one between two devices. */
  readonly name: string;
}

/** Heights at which packets travel to the STUN server, the other peer and the relay. */
export interface Rows {
  readonly stun: number;
  readonly peer: number;
  readonly relay: number;
}

export interface Layout {
  readonly height: number;
  readonly narrowHeight: number;
  readonly rows: Rows;
  /** Hosts at the left edge (`x` is 0) and the right edge (1). */
  readonly hosts: readonly NodeShape[];
  /** Servers in the middle. */
  readonly servers: readonly NodeShape[];
  readonly walls: readonly Wall[];
  /** Device that both peers are behind, drawn level between `from` and `to`. */
  readonly shared: (NodeShape & { readonly from: number; readonly to: number }) | null;
  readonly zones: readonly Zone[];
  /** Centre of the space between the two sides. */
  readonly middle: number;
  /** Baseline of the first line of the note on a dropped packet. */
  readonly dropNoteY: number;
  /** Whether a side has several devices or both share one, so that the middle is small. */
  readonly isCrowded: boolean;
  /** Whether the walls are too close for all labels in one row. */
  readonly isDense: boolean;
}

/** Parties that a picture shows besides A and the STUN server. */
export interface Parties {
  readonly hasPeer: boolean;
  readonly hasRelay: boolean;
}

export const ALL_PARTIES: Parties = { hasPeer: true, hasRelay: true };

/** Finds the parties that take part in a run. */
export function findParties(frames: readonly TraversalFrame[]): Parties {
  const hasPacketOf = (test: (by: string, kind: string) => boolean): boolean =>
    frames.some(({ events }) =>
      events.some((event) => 'packet' in event && test(event.packet.by, event.packet.payload.is)),
    );
  const { config } = frames[0]!.state;
  const hasRelay = config.relay || hasPacketOf((_, kind) => kind === 'relayed');
  return { hasRelay, hasPeer: hasRelay || !config.manual || hasPacketOf((by) => by === 'b') };
}

const SIZES = {
  alone: { height: 192, narrowHeight: 150, rows: { stun: 58, peer: 108, relay: 156 } },
  pair: { height: 212, narrowHeight: 150, rows: { stun: 68, peer: 130, relay: 174 } },
  relayed: { height: 248, narrowHeight: 176, rows: { stun: 66, peer: 130, relay: 211 } },
  shared: { height: 262, narrowHeight: 240, rows: { stun: 128, peer: 168, relay: 218 } },
} as const;

/** Distances of a side's walls from its edge, by their number. */
const WALL_XS = [[], [0.2], [0.19, 0.38], [0.13, 0.23, 0.33]] as const;
const TIGHT_WALL_XS = [0.16, 0.31] as const;

/** Lists the devices between a host and the internet, from inside to outside. */
function listGateways({ realms, hosts, devices }: Topology, host: string): readonly Device[] {
  const found: Device[] = [];
  for (let id = realms[hosts[host]!.realm]!.gateway; id !== null; ) {
    found.push(devices[id]!);
    id = realms[devices[id]!.outsideRealm]!.gateway;
  }
  return found;
}

const describeDevice = ({ id, name, pool }: Device) => ({
  id,
  name: capitalize(name),
  address: pool[0] ?? '',
});

function layOutWalls(own: readonly Device[], side: PeerId, total: number): readonly Wall[] {
  const distances = own.length === 2 && total > 3 ? TIGHT_WALL_XS : WALL_XS[own.length]!;
  return own.map((device, i) => ({
    ...describeDevice(device),
    x: side === 'a' ? distances[i]! : 1 - distances[i]!,
    y: 0,
    outward: side === 'a' ? 1 : -1,
    hasLowLabel: (own.length - i) % 2 === 0,
  }));
}

function layOutZones(walls: readonly Wall[], side: PeerId, innermost?: Device): readonly Zone[] {
  const kind = innermost?.rules.translation === 'firewall' ? 'network' : 'private network';
  const edges = [side === 'a' ? 0 : 1, ...walls.map(({ x }) => x)];
  return walls.map(({ x }, i) => ({
    from: Math.min(x, edges[i]!),
    to: Math.max(x, edges[i]!),
    side,
    name: i === 0 ? `${side.toUpperCase()}’s ${kind}` : '',
  }));
}

export function createLayout({ config, net }: TraversalState, parties: Parties): Layout {
  const { topology } = net;
  const chains = { a: listGateways(topology, 'a'), b: listGateways(topology, 'b') };
  const shared = chains.a.find((device) => chains.b.includes(device));
  const isAlone = !parties.hasPeer && !shared;
  const sides = isAlone ? (['a'] as const) : PEER_IDS;
  const own = sides.map((side) => chains[side].filter((device) => device !== shared));
  const walls = sides.map((side, i) => layOutWalls(own[i]!, side, own.flat().length));
  const [from, to] = [walls[0]!.at(-1)?.x ?? 0.2, walls[1]?.at(-1)?.x ?? 0.8];
  const middle = (from + to) / 2;
  const isCrowded = shared !== undefined || own.some(({ length }) => length > 1);
  const hasThirdRow = parties.hasRelay || isCrowded;
  const size = SIZES[shared ? 'shared' : isAlone ? 'alone' : hasThirdRow ? 'relayed' : 'pair'];
  const { rows } = size;

  const endpoints = getServerEndpoints(config);
  const stun = { id: 'stun', name: 'STUN server', address: formatEndpoint(endpoints.stun) };
  const relay = { id: 'relay', name: 'Relay', address: formatEndpoint(endpoints.relay) };
  const servers = [
    shared ? { ...stun, x: 0.38, y: 58 } : { ...stun, x: middle, y: 22 },
    shared ? { ...relay, x: 0.62, y: 58 } : { ...relay, x: middle, y: 224 },
  ];
  const hosts = [...sides, 'c'].flatMap((id) => {
    const host = topology.hosts[id];
    const place = { x: id === 'b' ? 1 : 0, y: id === 'c' ? 44 : rows.peer };
    return host ? [{ id, name: host.name, address: host.ip, ...place }] : [];
  });
  return {
    ...size,
    hosts: isAlone ? [...hosts, { ...stun, x: 1, y: rows.peer }] : hosts,
    servers: isAlone ? [] : servers.slice(0, parties.hasRelay ? 2 : 1),
    walls: [...walls[0]!, ...(walls[1]?.toReversed() ?? [])],
    shared: shared ? { ...describeDevice(shared), x: middle, y: 98, from, to } : null,
    zones: sides.flatMap((side, i) => layOutZones(walls[i]!, side, own[i]![0])),
    middle,
    dropNoteY: shared ? 238 : rows.peer - 58,
    isCrowded,
    isDense: own.flat().length > 3 || own.some(({ length }) => length > 2),
  };
}
