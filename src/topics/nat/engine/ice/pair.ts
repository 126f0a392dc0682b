// A side-effect import registers the agent.
import './agent.ts';
import type { DeviceKindId } from '../kinds.ts';
import type { Endpoint } from '../net/address.ts';
import { INTERNET } from '../net/topology.ts';
import type { DeviceBehavior, Host, Link, Protocol, Topology } from '../net/types.ts';
import {
  DEFAULT_PAIR,
  getDeviceBehavior,
  type PeerId,
  RELAY,
  STUN,
  STUN_OTHER,
  TURN_PORT,
  type UpstreamDevices,
} from '../pair.ts';
import { buildPairTopology } from '../pair-topology.ts';
import type { IceConfig, Role } from './types.ts';

/** Setup of two ICE agents; `a` and `b` are the kinds of their devices. */
export interface IcePairConfig {
  readonly a: DeviceKindId;
  readonly b: DeviceKindId;
  /** Overrides of each kind's behavior. */
  readonly rules?: Readonly<Partial<Record<PeerId, Partial<DeviceBehavior>>>>;
  readonly carriers: UpstreamDevices;
  /** Number of STUN servers. */
  readonly servers: 0 | 1 | 2;
  /** Whether there is a TURN server. A side that can use no UDP reaches it over TCP. */
  readonly turn: boolean;
  /** Override of each side's transports to the TURN server. */
  readonly turnOver?: Readonly<Partial<Record<PeerId, readonly Protocol[]>>>;
  readonly components: 1 | 2;
  readonly roles: Readonly<Record<PeerId, Role>>;
  /** 64 bits each, in decimal. RFC 8445 §7.3.1.1. */
  readonly tiebreakers: Readonly<Record<PeerId, string>>;
  /** Start delay of each agent, in milliseconds. */
  readonly starts: Readonly<Record<PeerId, number>>;
  /** Gathering timeout, in milliseconds. */
  readonly gathers: number;
  /** Signalling latency, in milliseconds. */
  readonly signalling: number;
  /** Ta and Tr, in milliseconds. RFC 8445 §14.2, §11. */
  readonly ta: number;
  readonly tr: number;
  /** Nomination delay: milliseconds that a controlling agent waits for a better pair. */
  readonly patience: IceConfig['nominationDelayMs'];
  /** Maximum checklist size. RFC 8445 §6.1.2.5. */
  readonly mostPairs: number;
  /** Overrides of the internet link, such as loss and jitter. */
  readonly link: Readonly<Partial<Link>>;
}

export const DEFAULT_ICE_PAIR: IcePairConfig = {
  a: 'port-restricted-cone',
  b: 'port-restricted-cone',
  carriers: {},
  servers: 1,
  turn: true,
  components: 1,
  roles: { a: 'controlling', b: 'controlled' },
  tiebreakers: { a: '10589142461230981205', b: '3717210487629213442' },
  starts: DEFAULT_PAIR.starts,
  gathers: 2000,
  signalling: 80,
  ta: 50,
  tr: 15_000,
  // A relayed pair is valid first; a direct one may need a check to be sent again.
  patience: { direct: 500, relayed: 3000 },
  mostPairs: 100,
  link: {},
};

export const TURN: Endpoint = { ip: RELAY.ip, port: TURN_PORT };

const PORTS = { a: 40_001, b: 40_002 } as const;
/** At least 24 and 128 random bits each in a real session. RFC 8445 §5.3. */
export const CREDENTIALS = {
  a: { ufrag: 'h6vY', password: 'asd88fgpdd777uzjYhagZg' },
  b: { ufrag: 'evtj', password: 'VOkJxbRl1RmTxUk/WvJxBt' },
} as const;

function createAgentConfig(config: IcePairConfig, side: PeerId): IceConfig {
  const { a, b, rules, carriers } = config;
  const blocked =
    getDeviceBehavior({ ...DEFAULT_PAIR, a, b, rules, carriers }, side)?.udp === 'blocked';
  const over = config.turnOver?.[side] ?? [blocked ? 'tcp' : 'udp'];
  return {
    is: 'ice',
    name: side.toUpperCase(),
    peer: side === 'a' ? 'b' : 'a',
    ports: Array.from({ length: config.components }, (_, i) => PORTS[side] + 10 * i),
    role: config.roles[side],
    tiebreaker: config.tiebreakers[side],
    ...CREDENTIALS[side],
    stun: [STUN, STUN_OTHER].slice(0, config.servers),
    turn: config.turn ? over.map((protocol) => ({ server: TURN, protocol })) : [],
    startDelayMs: config.starts[side],
    gatheringTimeoutMs: config.gathers,
    signallingDelayMs: config.signalling,
    ta: config.ta,
    tr: config.tr,
    nominationDelayMs: config.patience,
    maxPairs: config.mostPairs,
  };
}

/** Builds the two-peer topology with ICE agents, and a TURN server in place of the relay. */
export function buildIceTopology(config: IcePairConfig): Topology {
  const { a, b, rules, carriers } = config;
  const world = buildPairTopology({ ...DEFAULT_PAIR, a, b, rules, carriers });
  const hosts: Record<string, Host> = {};
  for (const [id, host] of Object.entries(world.hosts)) {
    if (id === 'a' || id === 'b') hosts[id] = { ...host, agent: createAgentConfig(config, id) };
    else if (id !== 'relay') hosts[id] = host;
    else if (config.turn) {
      const agent = { is: 'turn-server', port: TURN.port } as const;
      hosts[id] = { ...host, name: 'TURN server', agent };
    }
  }
  const internet = world.realms[INTERNET]!;
  const attached = Object.entries(internet.nodeByIp).filter(
    ([, id]) => id !== 'relay' || config.turn,
  );
  const realm = {
    ...internet,
    nodeByIp: Object.fromEntries(attached),
    link: { ...internet.link, ...config.link },
  };
  return { ...world, hosts, realms: { ...world.realms, [INTERNET]: realm } };
}
