// Side-effect imports register the agents.
import '../agents/servers.ts';
import './client.ts';
import { type DeviceKindId, getDeviceKind } from '../kinds.ts';
import type { Endpoint } from '../net/address.ts';
import { buildTopology, createLosslessLink, type Site } from '../net/topology.ts';
import type { DeviceBehavior, Link, Topology } from '../net/types.ts';

/** Setup of a NAT behavior discovery run. */
export interface DiscoveryConfig {
  readonly kind: DeviceKindId;
  /** Overrides of the kind's behavior. */
  readonly rules: Partial<DeviceBehavior>;
  /** Timeout of one test, in milliseconds. */
  readonly patience: number;
  /** Whether the filtering tests use a previously unused port. RFC 5780 §4.4. */
  readonly fresh: boolean;
  /** Test procedure: RFC 5780, or the classic one of RFC 3489. */
  readonly test: 'rfc5780' | 'classic';
  /** Whether the server ignores CHANGE-REQUEST. */
  readonly ignoresChange: boolean;
  /**
   * Internet link: probabilities of loss and duplication (0 to 1), and maximum jitter in
   * milliseconds.
   */
  readonly loss: number;
  readonly duplication: number;
  readonly jitter: number;
}

export const DEFAULT_DISCOVERY: Omit<DiscoveryConfig, 'kind'> = {
  rules: {},
  patience: 2000,
  fresh: true,
  test: 'rfc5780',
  ignoresChange: false,
  loss: 0,
  duplication: 0,
  jitter: 0,
};

/** Private and documentation addresses. RFC 5737. */
export const HOME_ADDRESSES = {
  host: '192.168.1.5',
  router: '192.168.1.1',
  outside: '203.0.113.10',
} as const;
export const STUN_PRIMARY: Endpoint = { ip: '192.0.2.1', port: 3478 };
export const STUN_ALTERNATE: Endpoint = { ip: '192.0.2.2', port: 3479 };
export const LOCAL_PORTS = { mapping: 40_001, filtering: 40_002 } as const;
/** Pause between tests, usually long enough for duplicated and late packets to arrive. */
const TEST_PAUSE_MS = 100;

/** Returns the kind's behavior with overrides; `null` without a device. */
export function getDeviceBehavior({ kind, rules }: DiscoveryConfig): DeviceBehavior | null {
  const own = getDeviceKind(kind).rules;
  return own && { ...own, ...rules };
}

export function buildDiscoveryTopology(config: DiscoveryConfig): Topology {
  const { patience, fresh, loss, duplication, jitter } = config;
  const rules = getDeviceBehavior(config);
  const hasPublicIp = !rules || rules.translation === 'firewall';
  const host = {
    id: 'host',
    name: 'host',
    ip: hasPublicIp ? HOME_ADDRESSES.outside : HOME_ADDRESSES.host,
    agent: {
      is: 'discovery-client' as const,
      server: STUN_PRIMARY,
      mappingPort: LOCAL_PORTS.mapping,
      filteringPort: fresh ? LOCAL_PORTS.filtering : LOCAL_PORTS.mapping,
      timeoutMs: patience,
      pause: TEST_PAUSE_MS,
      test: config.test,
    },
  };
  const server = {
    id: 'stun',
    name: 'STUN server',
    ip: STUN_PRIMARY.ip,
    additionalIps: [STUN_ALTERNATE.ip],
    agent: {
      is: 'stun-server' as const,
      other: STUN_ALTERNATE,
      ...(config.ignoresChange ? { ignoresChange: true } : {}),
    },
  };
  const link: Link = { latency: 40, loss, duplication, jitter };
  if (!rules) return buildTopology({ link, sites: [], hosts: [host, server] });
  const site: Site = {
    device: {
      id: 'nat',
      name: rules.translation === 'firewall' ? 'firewall' : 'NAT',
      insideIp: HOME_ADDRESSES.router,
      pool: hasPublicIp ? [] : [HOME_ADDRESSES.outside],
      rules,
    },
    link: createLosslessLink(2),
    sites: [],
    hosts: [host],
  };
  return buildTopology({ link, sites: [site], hosts: [server] });
}
