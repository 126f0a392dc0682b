import type { Endpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import type { Admission, Protocol } from '../net/types.ts';
import type { BirthdayProbingConfig } from './birthday-probing.ts';
import type { EpochSample } from './epoch.ts';
import type { AgentEffect, Candidate, Signal } from './types.ts';

/**
 * Hole-punching peer (RFC 5128): gathers candidates, signals them, and probes the peer's until one
 * responds.
 */
export interface HolePuncherConfig {
  readonly is: 'puncher';
  /** Host ID of the remote peer. */
  readonly peer: string;
  /** Whether the peer has no timers, and sends only what the reader makes it send. */
  readonly isManual: boolean;
  readonly port: number;
  readonly protocol: Protocol;
  /** Servers queried from one socket. Two reveal whether the mapping depends on the destination. */
  readonly stunServers: readonly Endpoint[];
  /** Whether the host candidate is signalled too, which only helps a peer on the same network. */
  readonly offersHost: boolean;
  /** Whether `port` is forwarded manually, and signalled as a candidate. */
  readonly hasPortForward: boolean;
  /** Whether packets from endpoints that the peer did not signal are ignored. */
  readonly ignoresUnknownSources: boolean;
  /**
   * Whether the first probes have a TTL that opens the local NAT but expires before the remote one.
   */
  readonly usesLowTtlFirst: boolean;
  /** Silent phase after connecting; `null` skips it. */
  readonly idle: IdleConfig | null;
  /** Endpoint for port-mapping requests; `null` requests none. */
  readonly gateway: Endpoint | null;
  readonly startDelayMs: number;
  readonly signallingDelayMs: number;
  /** Delay between receiving the peer's candidates and the first probe. */
  readonly probeDelayMs: number;
  /** Maximum number of probe rounds. */
  readonly rounds: number;
  /** Milliseconds between probe rounds. */
  readonly interval: number;
  readonly relay: Endpoint | null;
  readonly relayOver: Protocol;
  readonly birthday: BirthdayProbingConfig | null;
}

/**
 * Silent phase on an established path: its length and the keepalive interval (`null` for none), in
 * milliseconds.
 */
export interface IdleConfig {
  readonly pause: number;
  readonly keepalive: number | null;
  /** Whether this peer sends the test packet after the pause; otherwise it awaits it. */
  readonly sendsAfterPause: boolean;
}

/** Working path from a local endpoint to a remote one. */
export interface PeerPath {
  readonly from: Endpoint;
  readonly to: Endpoint;
  /** Whether the remote endpoint is peer-reflexive: taken from a packet instead of signalled. */
  readonly learned: boolean;
  readonly relayed: boolean;
}

export interface HolePuncherState {
  readonly is: 'puncher';
  readonly phase: 'gathering' | 'gathered' | 'probing' | 'connected' | 'given-up';
  readonly candidates: readonly Candidate[];
  readonly pendingStunRequests: number;
  /** Whether two STUN servers reported different reflexive endpoints. */
  readonly mappingVaries: boolean;
  readonly remoteDescription: Signal | null;
  readonly round: number;
  /** Local ports opened for birthday probing. */
  readonly extraPorts: readonly number[];
  /** Remote ports tried in birthday probing. */
  readonly guessedPorts: readonly number[];
  readonly path: PeerPath | null;
  /** Filters that the first incoming probe passed; `null` until one arrives. */
  readonly firstProbeAdmissions: readonly Admission[] | null;
  readonly firstDataAt: number | null;
  /** Start of the idle phase, in milliseconds; `null` before it. */
  readonly idleSince: number | null;
  /** Status of the test packet after the pause; `null` if this peer expects none. */
  readonly afterPause: 'awaited' | 'heard' | null;
  /** Latest uptime reported by the gateway; `null` before its first response. */
  readonly epoch: EpochSample | null;
}

export const initialPuncherState: HolePuncherState = {
  is: 'puncher',
  phase: 'gathering',
  candidates: [],
  pendingStunRequests: 0,
  mappingVaries: false,
  remoteDescription: null,
  round: 0,
  extraPorts: [],
  guessedPorts: [],
  path: null,
  firstProbeAdmissions: null,
  firstDataAt: null,
  idleSince: null,
  afterPause: null,
  epoch: null,
};

/** Constant inputs of the agent's handlers. */
export interface PeerContext {
  readonly config: HolePuncherConfig;
  readonly localEndpoint: Endpoint;
}

export interface AgentUpdate {
  readonly agent: HolePuncherState;
  readonly effects: readonly AgentEffect[];
}

export function createSendEffect(
  from: Endpoint,
  to: Endpoint,
  payload: Payload,
  protocol: Protocol = 'udp',
  after = 0,
): AgentEffect {
  return { kind: 'send', from, to, payload, protocol, after };
}

/** Sends from a separate socket to the relay; returns no effects without a relay. */
export const sendToRelay = (
  { config, localEndpoint }: PeerContext,
  payload: Payload,
): readonly AgentEffect[] =>
  config.relay
    ? [
        createSendEffect(
          { ...localEndpoint, port: localEndpoint.port + 1 },
          config.relay,
          payload,
          config.relayOver,
        ),
      ]
    : [];
