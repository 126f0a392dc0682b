import type { NetEvent, NetState } from '../net/types.ts';
import type { PairConfig, PeerId } from '../pair.ts';

/** Configuration of the interactive, packet-by-packet simulation of two peers. */
export interface TraversalConfig extends PairConfig {
  /** Simulated time limit of the peers' own timers, in milliseconds. */
  readonly until: number;
}

/** Paths that have carried traffic between the peers so far. */
export interface UsedPaths {
  /** Whether a probe has got a reply. */
  readonly direct: boolean;
  readonly directData: boolean;
  readonly relayed: boolean;
}

export interface TraversalState {
  readonly config: TraversalConfig;
  readonly seed: number;
  readonly net: NetState;
  /** The last packet that was dropped, from which `getOutcome` takes its reason. */
  readonly lastDrop: DropEvent | null;
  /** What the reader has done to packets and tables so far. */
  readonly faults: readonly FaultEvent[];
  readonly usedPaths: UsedPaths;
  /** Number of `send`, `probe` and `wait` actions so far. */
  readonly manualActionCount: number;
  /** Whether the hosts send only for the reader: by configuration, or since a `probe` action. */
  readonly isManual: boolean;
}

export const MESSAGE_KINDS = ['stun', 'probe', 'relay', 'allocate', 'permit'] as const;
export type MessageKind = (typeof MESSAGE_KINDS)[number];

/** Packet that the reader makes a host send. */
export interface Message {
  readonly host: PeerId;
  readonly message: MessageKind;
}

export type DropEvent = Extract<NetEvent, { kind: 'drop' }>;

export type FaultEvent = Extract<
  NetEvent,
  { kind: 'drop' | 'delay' | 'double' | 'expire' | 'reboot' }
>;

/** State of a TURN server that expires unless it is refreshed. */
export type TurnGrant = 'allocation' | 'permission';

/** A `wait` event is followed by the events of the milliseconds that passed. */
export type TraversalEvent =
  NetEvent | { readonly kind: 'wait'; readonly ms: number; readonly expiredGrant?: TurnGrant };
