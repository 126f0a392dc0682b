import { listGateways } from '../../engine/net/topology.ts';
import type { Mapping, NetState, Topology } from '../../engine/net/types.ts';

/** Which public port has which place on a wall. A hole keeps its place for as long as it exists. */

/** The name of the hole in each place of one wall; `null` where the wall is closed. */
export type Slots = readonly (string | null)[];

/** Names a port's hole. On a shared wall, the TCP and UDP ports of one number can have two owners. */
export const nameHole = (device: string, port: number, protocol?: Mapping['protocol']): string =>
  device === 'carrier' && protocol === 'tcp' ? `${port} TCP` : `${port}`;

/** Returns the IP address of a filter's `ip` or `ip:port`, with the port if it has one. */
export function parseRemote(remote: string): { readonly ip: string; readonly port: number | null } {
  const [, v6, v4, port] = /^(?:\[(.*)\]|([\d.]+)):(\d+)$/.exec(remote) ?? [];
  return port ? { ip: (v6 ?? v4)!, port: Number(port) } : { ip: remote, port: null };
}

/** Tests whether a mapping belongs to the socket with which a host reaches the relay. */
export function servesRelay({ hosts }: Topology, { filterRules, protocol }: Mapping): boolean {
  if (hosts.relay?.agent.is !== 'relay') return false;
  const isRelay = (remote: string) =>
    remote === '*' ? protocol === 'tcp' : parseRemote(remote).ip === hosts.relay!.ip;
  return filterRules.length > 0 && filterRules.every(({ remote }) => isRelay(remote));
}

/** Returns the host from whose side a mapping was made. */
export function getOwner({ topology }: NetState, device: string, mapping: Mapping): 'a' | 'b' {
  const isBehind = (host: string) =>
    topology.hosts[host] && listGateways(topology, host).some(({ id }) => id === device);
  if (!isBehind('b')) return 'a';
  if (!isBehind('a')) return 'b';
  const { ip } = mapping.inside;
  const ownDevices = listGateways(topology, 'b').filter(({ id }) => id !== device);
  const isOfB = topology.hosts.b!.ip === ip || ownDevices.some(({ pool }) => pool.includes(ip));
  return isOfB ? 'b' : 'a';
}

/** Lists the places of a wall in the order in which a mapping takes them. */
export function listPreferredSlots(
  net: NetState,
  device: string,
  mapping?: Mapping,
): readonly number[] {
  const { hosts } = net.topology;
  const isRelay = mapping !== undefined && servesRelay(net.topology, mapping);
  if (device === 'carrier') {
    const order = isRelay ? [0, 1, 3, 2] : [1, 0, 2, 3];
    const isOfB = mapping && getOwner(net, device, mapping) === 'b';
    // The hosts' own holes are neighbours, so that nothing lies inside the hairpin between them.
    return isOfB ? order.map((slot) => 3 - slot) : order;
  }
  if (!hosts.b) return [0, 1, 2, 3];
  if (hosts.relay?.agent.is === 'turn-server') return [0, 1];
  return isRelay ? [2, 1, 0] : [0, 1, 2];
}

/**
 * Frees the places of expired ports, and gives one to each new port. On a full wall, a hole in `used`
 * takes the place of the port that expires first.
 */
export function assignSlots(
  net: NetState,
  device: string,
  before: Slots,
  used: readonly string[],
): Slots {
  const { mappings } = net.tables[device]!;
  const getHole = ({ outside, protocol }: Mapping): string =>
    nameHole(device, outside.port, protocol);
  const getExpiry = (hole: string | null | undefined): number =>
    Math.max(0, ...mappings.flatMap((each) => (getHole(each) === hole ? each.expires : [])));
  const slots = before.map((hole) => (getExpiry(hole) > 0 ? hole : null));
  for (const mapping of mappings.toReversed()) {
    const hole = getHole(mapping);
    if (slots.includes(hole)) continue;
    const preferred = listPreferredSlots(net, device, mapping);
    const oldest = preferred.toSorted((a, b) => getExpiry(slots[a]) - getExpiry(slots[b]))[0]!;
    if (!slots[oldest] || used.includes(hole)) slots[oldest] = hole;
  }
  return slots;
}
