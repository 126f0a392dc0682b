import type { Mapping, NetState } from '../../engine/net/types.ts';
import type { Stop } from './history.ts';
import type { Layout, Point, Rows } from './layout.ts';

/** Opening of a device: a public port that has a mapping. */
export interface PortShape extends Point {
  readonly device: string;
  readonly port: number;
}

/** Most ports that a shared device shows. A wall shows one in each row. */
const MAX_SHARED_PORTS = 4;
const ROW_ORDER = ['peer', 'stun', 'relay'] as const;

/** Names the party to which an address, with or without a port, belongs. */
export function getParty({ topology: { hosts } }: NetState, address: string): keyof Rows {
  const isAt = (ip: string) =>
    address === ip || address.startsWith(`${ip}:`) || address.startsWith(`[${ip}]`);
  if (isAt(hosts.relay!.ip)) return 'relay';
  return [hosts.stun!.ip, ...(hosts.stun!.additionalIps ?? [])].some(isAt) ? 'stun' : 'peer';
}

/** Returns the party for which a port is used, with the other peer taking precedence. */
function getPortUse(net: NetState, mappings: readonly Mapping[]): keyof Rows {
  const parties = mappings.flatMap(({ isExplicit, filterRules }) =>
    isExplicit ? ['peer'] : filterRules.map(({ remote }) => getParty(net, remote)),
  );
  return ROW_ORDER.find((party) => parties.includes(party)) ?? 'peer';
}

function placeOnWall(net: NetState, device: string, x: number, rows: Rows): readonly PortShape[] {
  const byPort = new Map<number, readonly Mapping[]>();
  for (const each of net.tables[device]!.mappings)
    byPort.set(each.outside.port, [...(byPort.get(each.outside.port) ?? []), each]);
  const { mapping, ports: policy } = net.topology.devices[device]!.rules;
  // A port that the peer's packets will use too takes the middle row from the start.
  const keepsPort =
    mapping === 'endpoint-independent' || !['random', 'sequential'].includes(policy);
  const uses = [...byPort].map(([port, mappings]) => ({ port, use: getPortUse(net, mappings) }));
  const free = new Set<keyof Rows>(ROW_ORDER);
  return (['peer', 'relay', 'stun'] as const).flatMap((party) =>
    uses
      .filter(({ use }) => use === party)
      .toReversed()
      .flatMap(({ port }) => {
        const preferred = party === 'stun' && keepsPort ? 'peer' : party;
        const row = ([preferred, party, ...ROW_ORDER] as const).find((each) => free.delete(each));
        return row ? [{ device, port, x, y: rows[row] }] : [];
      }),
  );
}

export function placePorts(net: NetState, { walls, shared, rows }: Layout): readonly PortShape[] {
  const onWalls = walls.flatMap(({ id, x }) => placeOnWall(net, id, x, rows));
  if (!shared) return onWalls;
  const { id: device, from, to, y } = shared;
  const all = new Set(net.tables[device]!.mappings.map(({ outside }) => outside.port));
  const ports = [...all].slice(-MAX_SHARED_PORTS);
  const getX = (i: number) => from + ((to - from) * (i + 0.5)) / Math.max(2, ports.length);
  return [...onWalls, ...ports.map((port, i) => ({ device, port, x: getX(i), y }))];
}

export const findPort = (ports: readonly PortShape[], stop: Stop): PortShape | undefined =>
  ports.find(({ device, port }) => device === stop.node && port === stop.port);
