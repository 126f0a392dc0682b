import { INTERNET } from '../../engine/net/topology.ts';
import type { NetState, Topology } from '../../engine/net/types.ts';

export type PeerId = 'a' | 'b';
export const SIDES = ['a', 'b'] as const;

/** IDs of one peer's hosts and devices, from inside to outside. */
export interface SideLanes {
  readonly id: PeerId;
  /** The peer and other hosts in its network. */
  readonly hosts: readonly string[];
  readonly devices: readonly string[];
}

/** Horizontal layout: peers at the ends, then their devices, and the middle. */
export interface Lanes {
  readonly a: SideLanes;
  readonly b: SideLanes;
  /** A device that both are behind; the internet stands in its place where there is none. */
  readonly shared: string | null;
}

function listGateways(world: Topology, host: string): readonly string[] {
  const devices: string[] = [];
  let realm = world.realms[world.hosts[host]!.realm]!;
  while (realm.gateway !== null) {
    devices.push(realm.gateway);
    realm = world.realms[world.devices[realm.gateway]!.outsideRealm]!;
  }
  return devices;
}

export function computeLanes({ topology }: NetState): Lanes {
  const [a, b] = [listGateways(topology, 'a'), listGateways(topology, 'b')];
  const shared = a.find((device) => b.includes(device)) ?? null;
  const own = (devices: readonly string[]) => devices.filter((device) => device !== shared);
  const beside = (side: PeerId) => {
    const { realm } = topology.hosts[side]!;
    const open = topology.realms[realm]!.gateway === null;
    if (open) return [side];
    const other = side === 'a' ? 'b' : 'a';
    return Object.values(topology.hosts).flatMap(({ id, realm: own }) =>
      own === realm && id !== other ? [id] : [],
    );
  };
  return {
    a: { id: 'a', hosts: beside('a'), devices: own(a) },
    b: { id: 'b', hosts: beside('b'), devices: own(b) },
    shared,
  };
}

/** Place of an event in the layout. */
export interface LanePosition {
  /** A host, a device, or the middle. */
  readonly lane: string;
  /** Face of a device: toward its own peer (`inner`) or the internet. */
  readonly edge: 'inner' | 'outer';
}

export const createMiddlePosition = (lane: string = INTERNET): LanePosition => ({
  lane,
  edge: 'outer',
});

/** Returns `null` for the middle and the shared device. */
export function getLaneSide(lanes: Lanes, lane: string): PeerId | null {
  for (const side of SIDES) {
    if (lanes[side].hosts.includes(lane) || lanes[side].devices.includes(lane)) return side;
  }
  return null;
}
