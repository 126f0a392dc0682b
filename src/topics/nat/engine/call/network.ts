// Side-effect imports register the agents.
import '../agents/manual-host.ts';
import { type DeviceKindId, getDeviceKind } from '../kinds.ts';
import type { Endpoint } from '../net/address.ts';
import { buildTopology, createLosslessLink, type Site } from '../net/topology.ts';
import type { Topology } from '../net/types.ts';
import { ADDRESSES, type PeerId, PORTS, RELAY, STUN, STUN_OTHER, TURN_PORT } from '../pair.ts';
import { type CallSettings, IDLE_TIMEOUT_MS, INTERNET_MS, LAN_MS } from './types.ts';

/** The friend's phone is one host on Wi-Fi, and another on mobile data. */
export type PhoneId = PeerId | 'mobile';

export const getPhone = ({ isMobile }: CallSettings, side: PeerId): PhoneId =>
  side === 'b' && isMobile ? 'mobile' : side;

export const getWall = (phone: PhoneId): string => `nat-${phone}`;

export const SOCKETS: Readonly<Record<PhoneId, Endpoint>> = {
  a: { ip: ADDRESSES.a.host, port: PORTS.a },
  b: { ip: ADDRESSES.b.host, port: PORTS.b },
  mobile: { ip: ADDRESSES.b.carrier, port: PORTS.b },
};

export const TURN_SERVER: Endpoint = { ip: RELAY.ip, port: TURN_PORT };

function createTopology(lanMs: number, internetMs: number): Topology {
  const timeout = { fresh: IDLE_TIMEOUT_MS, answered: IDLE_TIMEOUT_MS };
  const createSite = (id: PhoneId, kind: DeviceKindId, gateway: string, outside: string): Site => ({
    device: {
      id: getWall(id),
      name: id,
      insideIp: gateway,
      pool: [outside],
      rules: { ...getDeviceKind(kind).rules!, timeout },
    },
    link: createLosslessLink(lanMs),
    sites: [],
    hosts: [{ id, name: id, ip: SOCKETS[id].ip, agent: { is: 'manual-host' } }],
  });
  return buildTopology({
    link: createLosslessLink(internetMs),
    sites: [
      createSite('a', 'linux', ADDRESSES.a.router, ADDRESSES.a.outside),
      createSite('b', 'linux', ADDRESSES.b.router, ADDRESSES.b.outside),
      createSite('mobile', 'symmetric', '100.64.0.1', '198.51.100.99'),
    ],
    hosts: [
      { id: 'stun', name: 'stun', ip: STUN.ip, agent: { is: 'stun-server', other: STUN_OTHER } },
      { id: 'relay', name: 'relay', ip: RELAY.ip, agent: { is: 'turn-server', port: TURN_PORT } },
    ],
  });
}

export const NETWORK: Topology = createTopology(LAN_MS, INTERNET_MS);
/** The same network without delays, for the requests that the picture leaves out. */
export const INSTANT_NETWORK: Topology = createTopology(0, 0);
