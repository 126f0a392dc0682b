import type { RandomState } from '#core/random.ts';
import type { AgentConfig, AgentState, Signal } from '../agents/types.ts';
import type { Endpoint } from './address.ts';
import type { Payload } from './payloads.ts';

export type Protocol = 'udp' | 'tcp';

/** Part of the remote endpoint that mapping or filtering depends on. RFC 4787 §4.1. */
export type EndpointDependence =
  'endpoint-independent' | 'address-dependent' | 'address-and-port-dependent';

/**
 * Policy for external ports. `preserve` keeps the internal port unless another host has it.
 * `static` (pf) keeps it while the whole tuple is unique, and fails otherwise. `linux` does the
 * same, but falls back to a random port.
 */
export type PortAllocation = 'preserve' | 'static' | 'sequential' | 'random' | 'linux';

/**
 * Behavior of a NAT or firewall along independent axes; the classic NAT types are presets of it.
 */
export interface DeviceBehavior {
  /** `nat` rewrites, `firewall` only filters, `nat64` and `clat` change the family as well. */
  readonly translation: 'nat' | 'firewall' | 'nat64' | 'clat';
  readonly mapping: EndpointDependence;
  /** Sources that may send through a mapping. RFC 4787 §5. */
  readonly filtering: EndpointDependence;
  readonly ports: PortAllocation;
  /** Idle timeouts in milliseconds: before a reply was seen (`fresh`), and after. */
  readonly timeout: { readonly fresh: number; readonly answered: number };
  /** Whether packets from outside keep a row alive; those from inside always do. RFC 4787 §4.3. */
  readonly refreshInbound: boolean;
  /** Hairpinning: unsupported, or the source address that looped-back packets have. RFC 4787 §6. */
  readonly hairpin: 'none' | 'internal' | 'external';
  /**
   * INPUT policy for unsolicited packets: `accept` keeps a flow entry, `reject` responds with a TCP
   * reset or an ICMP error.
   */
  readonly input: 'drop' | 'accept' | 'reject';
  /** Whether one inside host keeps one outside address, where there are several. RFC 4787 §4.1. */
  readonly pooling: 'paired' | 'arbitrary';
  readonly udp: 'allowed' | 'blocked';
  /** Whether the device grants port mappings by NAT-PMP, PCP or UPnP. */
  readonly portMapping: boolean;
}

/** Address realm: the internet, or the network behind a device. */
export interface Realm {
  readonly id: string;
  /** ID of the device that leads out; `null` for the internet. */
  readonly gateway: string | null;
  /** Host or device ID by IP address. */
  readonly nodeByIp: Readonly<Record<string, string>>;
  readonly link: Link;
}

/**
 * Link properties: one-way latency in milliseconds, and probabilities (0 to 1) of loss and
 * duplication.
 */
export interface Link {
  readonly latency: number;
  readonly loss: number;
  readonly duplication: number;
  /** Maximum random extra delay, in milliseconds, which reorders packets. */
  readonly jitter: number;
}

export interface Host {
  readonly id: string;
  readonly name: string;
  readonly realm: string;
  readonly ip: string;
  readonly additionalIps?: readonly string[];
  readonly agent: AgentConfig;
}

/** A NAT, a firewall or a translator. */
export interface Device {
  readonly id: string;
  readonly name: string;
  readonly insideRealm: string;
  readonly outsideRealm: string;
  /** The device's own address in the inside realm. */
  readonly insideIp: string;
  /** Outside addresses; none for a firewall, behind which hosts keep their own. */
  readonly pool: readonly string[];
  readonly rules: DeviceBehavior;
  /** Manually configured port forwards. */
  readonly forwards?: readonly PortForward[];
}

/** Forwards an external port to an internal endpoint, for both protocols and any source. */
export interface PortForward {
  readonly port: number;
  readonly inside: Endpoint;
}

export interface Topology {
  readonly realms: Readonly<Record<string, Realm>>;
  readonly hosts: Readonly<Record<string, Host>>;
  readonly devices: Readonly<Record<string, Device>>;
}

/**
 * Entry that admits `remote` (`*`, `ip` or `ip:port`) through a mapping. Times are in milliseconds.
 * RFC 4787 §5.
 */
export interface FilterRule {
  readonly id: number;
  readonly remote: string;
  readonly createdAt: number;
  readonly expires: number;
  /** Whether an inbound packet has matched the rule. */
  readonly answered: boolean;
}

export interface Mapping {
  readonly id: number;
  readonly protocol: Protocol;
  readonly inside: Endpoint;
  readonly outside: Endpoint;
  /** Destinations that use the mapping: `*`, `ip` or `ip:port`. */
  readonly destinationScope: string;
  readonly createdAt: number;
  readonly expires: number;
  /**
   * Whether a port-mapping request created the mapping, which then admits any source until it
   * expires.
   */
  readonly isExplicit: boolean;
  /**
   * Present if a packet to a forwarded port created the mapping: only replies to `remote` use it.
   * `apparentSource` is that sender as the internal host sees it.
   */
  readonly forwarded?: { readonly remote: Endpoint; readonly apparentSource: Endpoint };
  readonly filterRules: readonly FilterRule[];
}

/** Conntrack entry for a flow that the device's INPUT chain accepted, which occupies its tuple. */
export interface LocalFlow {
  readonly id: number;
  readonly protocol: Protocol;
  readonly remote: Endpoint;
  readonly outside: Endpoint;
  readonly expires: number;
}

export interface NatTable {
  readonly mappings: readonly Mapping[];
  readonly localFlows: readonly LocalFlow[];
  /** The next port of a sequential choice. */
  readonly nextPort: number;
  /** Boot time in milliseconds, for the PCP epoch. RFC 6887 §8.5. */
  readonly bootedAt: number;
}

export interface Packet {
  readonly id: number;
  readonly protocol: Protocol;
  /** ID of the sending host or device. */
  readonly by: string;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly payload: Payload;
  readonly sentAt: number;
  /** Inbound filters that the packet has passed, in order. */
  readonly entered: readonly Admission[];
  /** Whether the TTL expires after the sender's own NATs, before the peer's. */
  readonly short?: boolean;
}

export interface Admission {
  readonly device: string;
  /**
   * `asked` for an explicit mapping or port forward, `traffic` for a rule from outbound packets.
   */
  readonly by: 'asked' | 'traffic';
}

/**
 * Pending simulator work. `emit` sends from a host, `cross` delivers across a realm, `leave` and
 * `enter` forward a translated packet (`was` is the original), and `wake` fires a timer.
 */
export type Task =
  | {
      readonly kind: 'cross';
      readonly packet: Packet;
      readonly realm: string;
      readonly target: string;
    }
  | {
      readonly kind: 'leave';
      readonly packet: Packet;
      readonly device: string;
      readonly was: Packet;
    }
  | {
      readonly kind: 'enter';
      readonly packet: Packet;
      readonly device: string;
      readonly was: Packet;
    }
  | { readonly kind: 'emit'; readonly packet: Packet; readonly host: string }
  /** A gateway announces its epoch to internal hosts. */
  | { readonly kind: 'announce'; readonly device: string }
  | { readonly kind: 'wake'; readonly host: string; readonly timer: string }
  | {
      readonly kind: 'signal';
      readonly from: string;
      readonly to: string;
      readonly signal: Signal;
    };

export type ScheduledTask = Task & {
  readonly at: number;
  /** Sequence number that orders tasks of the same millisecond. */
  readonly order: number;
  readonly queuedAt: number;
};

export interface NetState {
  readonly topology: Topology;
  /** Milliseconds. */
  readonly now: number;
  readonly random: RandomState;
  readonly tables: Readonly<Record<string, NatTable>>;
  readonly agents: Readonly<Record<string, AgentState>>;
  /** Pending tasks, sorted by `at`, then `order`. */
  readonly queue: readonly ScheduledTask[];
  /** Next ID for a table entry, a packet or a task. */
  readonly nextId: number;
}

/** Machine-readable cause of a drop; `reasons.ts` formats it. */
export type DropReason =
  | { readonly code: 'no-route'; readonly ip: string }
  | { readonly code: 'lost' }
  | { readonly code: 'time-to-live' }
  | { readonly code: 'by-hand' }
  | { readonly code: 'udp-blocked' }
  | { readonly code: 'no-mapping'; readonly outside: string }
  | { readonly code: 'filtered'; readonly filtering: EndpointDependence; readonly remote: string }
  | { readonly code: 'to-the-device'; readonly remote: string }
  | { readonly code: 'no-hairpin' }
  | { readonly code: 'ports-exhausted' }
  /** Another socket inside sends from this port to the same endpoint. */
  | { readonly code: 'port-taken'; readonly port: number }
  | { readonly code: 'no-translation'; readonly ip: string }
  | { readonly code: 'no-socket' | 'no-allocation'; readonly port: number }
  /** A TURN server does not relay to or from this peer. */
  | { readonly code: 'no-permission'; readonly ip: string };

/**
 * Event of one network step. `map` is an outbound packet using a mapping, `pass` an inbound one
 * admitted; their `mapping` and `permission` are the IDs of the mapping and filter rule. In
 * `rewrite`, `was` is the original packet and `way` the direction. `double` is a duplication,
 * `note` an agent's log line.
 */
export type NetEvent =
  | { readonly kind: 'emit'; readonly host: string; readonly packet: Packet }
  | {
      readonly kind: 'map';
      readonly device: string;
      readonly packet: Packet;
      readonly mapping: number;
      readonly permission: number;
      /** Whether the mapping is new; `opened` is whether the filter rule is. */
      readonly made: boolean;
      readonly opened: boolean;
      /** Preferred port that was in use; `null` without a conflict. */
      readonly taken: number | null;
    }
  | {
      readonly kind: 'rewrite';
      readonly device: string;
      readonly packet: Packet;
      readonly was: Packet;
      readonly way: 'out' | 'in';
    }
  | {
      readonly kind: 'pass';
      readonly device: string;
      readonly packet: Packet;
      readonly mapping: number;
      readonly permission: number | null;
    }
  | {
      readonly kind: 'drop';
      /** ID of a device, a host or a realm. */
      readonly where: string;
      readonly packet: Packet;
      readonly reason: DropReason;
      /** ID of the local flow that the packet created or refreshed; `null` for none. */
      readonly local: number | null;
    }
  | { readonly kind: 'receive'; readonly host: string; readonly packet: Packet }
  | { readonly kind: 'wake'; readonly host: string; readonly timer: string }
  | {
      readonly kind: 'signal';
      readonly from: string;
      readonly to: string;
      readonly signal: Signal;
    }
  | {
      readonly kind: 'expire';
      readonly rows: readonly {
        readonly device: string;
        readonly remote: string;
        readonly outside: string;
      }[];
    }
  | { readonly kind: 'delay'; readonly packet: Packet; readonly by: number }
  | { readonly kind: 'double'; readonly packet: Packet }
  | { readonly kind: 'note'; readonly host: string; readonly words: string }
  /** Response to a port-mapping request; `outside` is `null` if no port was free. */
  | {
      readonly kind: 'grant';
      readonly device: string;
      readonly packet: Packet;
      readonly outside: Endpoint | null;
    }
  | { readonly kind: 'reboot'; readonly device: string };
