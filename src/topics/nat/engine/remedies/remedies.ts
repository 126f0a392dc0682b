import type { DeviceBehavior } from '../net/types.ts';
import { getDeviceBehavior, type PairConfig, type PeerId, withBehavior } from '../pair.ts';

export type RemedyId =
  | 'keepalive'
  | 'other-port'
  | 'low-ttl'
  | 'host-network'
  | 'ask'
  | 'drop-early'
  | 'static-port'
  | 'endpoint-independent'
  | 'let-udp-out'
  | 'forward'
  | 'ipv6'
  | 'turn-tcp';

/** Commonly advised configuration change, whose effect is determined by simulation. */
export interface Remedy {
  readonly id: RemedyId;
  /** Whether the remedy applies to the pair as a whole, or to one side. */
  readonly scope: 'pair' | 'side';
  /** Component that has to be changed. */
  readonly where: 'program' | 'router' | 'network' | 'servers';
  /** Imperative sentence for the user. */
  readonly instruction: string;
  /**
   * Returns the changed configuration; `null` if the remedy is in place already or does not apply.
   */
  readonly apply: (config: PairConfig, side: PeerId) => PairConfig | null;
}

/** Milliseconds: under the 30 s after which many routers forget. RFC 8445 §11 has 15 s. */
const KEEPALIVE_MS = 15_000;
const OTHER_PORT = 40_011;

/** Overrides a side's behavior if `differs` holds; otherwise returns `null`. */
function overrideIf(
  config: PairConfig,
  side: PeerId,
  differs: (rules: DeviceBehavior) => boolean,
  overrides: Partial<DeviceBehavior>,
): PairConfig | null {
  const own = getDeviceBehavior(config, side);
  return own && differs(own) ? withBehavior(config, side, overrides) : null;
}

const changesPorts = ({ translation, mapping, ports }: DeviceBehavior): boolean =>
  translation === 'nat' &&
  mapping !== 'endpoint-independent' &&
  (ports === 'random' || ports === 'sequential');

/**
 * Remedies, cheapest first: application changes, router switches, rules, another network, a server.
 */
export const REMEDIES: readonly Remedy[] = [
  {
    id: 'keepalive',
    scope: 'pair',
    where: 'program',
    instruction: 'Send a keepalive every 15 seconds.',
    apply: (config) =>
      config.pause > 0 && config.keepalive !== KEEPALIVE_MS
        ? { ...config, keepalive: KEEPALIVE_MS }
        : null,
  },
  {
    id: 'other-port',
    scope: 'side',
    where: 'program',
    instruction: 'Give each host behind the router a different local port.',
    apply: (config, side) =>
      side === 'a' && config.neighbour && !config.ports?.a
        ? { ...config, ports: { ...config.ports, a: OTHER_PORT } }
        : null,
  },
  {
    id: 'low-ttl',
    scope: 'pair',
    where: 'program',
    instruction: 'Send the first probe with a low TTL, so that it expires before the peer’s NAT.',
    apply: (config) => (config.shortFirst ? null : { ...config, shortFirst: true }),
  },
  {
    id: 'host-network',
    scope: 'side',
    where: 'program',
    instruction: 'Run the container in its host’s network, not behind Docker’s bridge.',
    apply: (config, side) =>
      config.containers.includes(side)
        ? { ...config, containers: config.containers.filter((other) => other !== side) }
        : null,
  },
  {
    id: 'ask',
    scope: 'side',
    where: 'router',
    instruction: 'Enable UPnP, NAT-PMP or PCP, and request a port mapping.',
    apply: (config, side) =>
      config.portMapping.includes(side)
        ? null
        : overrideIf({ ...config, portMapping: [...config.portMapping, side] }, side, () => true, {
            portMapping: true,
          }),
  },
  {
    id: 'drop-early',
    scope: 'side',
    where: 'router',
    instruction: 'Drop unsolicited inbound packets at the router (on Linux: in the INPUT chain).',
    apply: (config, side) =>
      overrideIf(config, side, ({ input }) => input !== 'drop', { input: 'drop' }),
  },
  {
    id: 'static-port',
    scope: 'side',
    where: 'router',
    instruction: 'Keep the source port of outbound packets (pfSense and OPNsense: “static port”).',
    apply: (config, side) => overrideIf(config, side, changesPorts, { ports: 'static' }),
  },
  {
    id: 'endpoint-independent',
    scope: 'side',
    where: 'router',
    instruction: 'Switch the NAT to endpoint-independent mapping (“cone” NAT).',
    apply: (config, side) =>
      overrideIf(config, side, changesPorts, { mapping: 'endpoint-independent' }),
  },
  {
    id: 'let-udp-out',
    scope: 'side',
    where: 'router',
    instruction: 'Allow outbound UDP.',
    apply: (config, side) =>
      overrideIf(config, side, ({ udp }) => udp === 'blocked', { udp: 'allowed' }),
  },
  {
    id: 'forward',
    scope: 'side',
    where: 'router',
    instruction: 'Forward one UDP port to the host.',
    apply: (config, side) =>
      config.forwards.includes(side)
        ? null
        : overrideIf({ ...config, forwards: [...config.forwards, side] }, side, () => true, {}),
  },
  {
    id: 'ipv6',
    scope: 'pair',
    where: 'network',
    instruction: 'Use IPv6 on both sides.',
    apply: (config) => (config.family === 'ipv4' ? { ...config, family: 'ipv6' } : null),
  },
  {
    id: 'turn-tcp',
    scope: 'pair',
    where: 'servers',
    instruction: 'Provide a TURN server on TCP port 443.',
    apply: (config) =>
      config.relay && config.relayOver === 'tcp'
        ? null
        : { ...config, relay: true, relayOver: 'tcp' },
  },
];
