import type { DiscoveryClientConfig, DiscoveryClientState } from '../discovery/client.ts';
import type { TurnServerConfig, TurnServerState } from '../ice/turn-server.ts';
import type { IceConfig, IceDescription, IceState } from '../ice/types.ts';
import type { Endpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import type { Packet, Protocol } from '../net/types.ts';
import type { MigratingPeerConfig, MigratingPeerState } from '../path/migrating-peer.ts';
import type { HolePuncherConfig, HolePuncherState } from './hole-puncher-state.ts';
import type { ManualHostConfig, ManualHostState } from './manual-host.ts';
import type { ServerConfig, ServerState } from './servers.ts';
import type { StunClientConfig, StunClientState } from './stun-client.ts';

/** Endpoint that a peer signals: local, STUN-reflexive, from a port mapping, or on a relay. */
export interface Candidate extends Endpoint {
  readonly kind: 'host' | 'reflexive' | 'mapped' | 'relayed';
}

/** Message between peers on the out-of-band signalling channel. */
export interface Signal {
  readonly candidates: readonly Candidate[];
  /**
   * Whether the sender's mapping is endpoint-dependent: two STUN servers reported different ports.
   */
  readonly hard: boolean;
  /** Credentials and full candidates, from ICE agents only. */
  readonly ice?: IceDescription;
}

/** Input to an agent; `wake` is an expired timer. */
export type AgentInput =
  | { readonly kind: 'start' }
  | { readonly kind: 'wake'; readonly timer: string }
  | { readonly kind: 'packet'; readonly packet: Packet }
  | { readonly kind: 'signal'; readonly from: string; readonly signal: Signal };

/**
 * Output of an agent: a packet, a timer (`wake`), a signal or a log line (`note`). `after` is a
 * delay in milliseconds.
 */
export type AgentEffect =
  | {
      readonly kind: 'send';
      readonly from: Endpoint;
      readonly to: Endpoint;
      readonly payload: Payload;
      readonly protocol: Protocol;
      readonly after: number;
      /** Whether the TTL expires before the packet reaches the peer's network. */
      readonly short?: boolean;
    }
  | { readonly kind: 'wake'; readonly timer: string; readonly after: number }
  | {
      readonly kind: 'signal';
      readonly to: string;
      readonly signal: Signal;
      readonly after: number;
    }
  | { readonly kind: 'note'; readonly text: string };

export type AgentConfig =
  | HolePuncherConfig
  | ServerConfig
  | IceConfig
  | TurnServerConfig
  | DiscoveryClientConfig
  | MigratingPeerConfig
  | StunClientConfig
  | ManualHostConfig;
export type AgentState =
  | HolePuncherState
  | ServerState
  | IceState
  | TurnServerState
  | DiscoveryClientState
  | MigratingPeerState
  | StunClientState
  | ManualHostState;
