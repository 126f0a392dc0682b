import type { Endpoint } from '../net/address.ts';
import type { IcePayload, Payload } from '../net/payloads.ts';
import type { Protocol } from '../net/types.ts';

/** RFC 8445 §5.1.1. */
export type CandidateType = 'host' | 'peer-reflexive' | 'server-reflexive' | 'relayed';

export type Role = 'controlling' | 'controlled';

/** Candidate as it is signalled. RFC 8445 §5.3. */
export interface IceCandidate extends Endpoint {
  readonly type: CandidateType;
  /** Component ID, from 1. */
  readonly component: number;
  /** 1 to 2³¹ − 1. RFC 8445 §5.1.2. */
  readonly priority: number;
  /** At most 32 characters. RFC 8445 §5.1.1.3. */
  readonly foundation: string;
}

/** One of an agent’s own candidates. */
export interface LocalCandidate extends IceCandidate {
  /** Endpoint that the candidate sends from: the host candidate of a reflexive one, else itself. */
  readonly base: Endpoint;
  /** The allocation that a relayed candidate stands for. */
  readonly allocation: FiveTuple | null;
}

/** A 5-tuple to a TURN server. RFC 8656 §3.2. */
export interface FiveTuple {
  readonly client: Endpoint;
  readonly server: Endpoint;
  readonly protocol: Protocol;
}

/** Parameters that an agent signals to its peer. RFC 8445 §5.3. */
export interface IceDescription {
  readonly ufrag: string;
  readonly password: string;
  /** Milliseconds between two checks that the agent proposes. RFC 8445 §14.2. */
  readonly ta: number;
  readonly candidates: readonly IceCandidate[];
}

export interface IceConfig {
  readonly is: 'ice';
  /** Name in log lines. */
  readonly name: string;
  readonly peer: string;
  /** Local port of each component. */
  readonly ports: readonly number[];
  readonly role: Role;
  /** 64 bits, in decimal. RFC 8445 §7.3.1.1. */
  readonly tiebreaker: string;
  readonly ufrag: string;
  readonly password: string;
  readonly stun: readonly Endpoint[];
  readonly turn: readonly { readonly server: Endpoint; readonly protocol: Protocol }[];
  readonly startDelayMs: number;
  readonly gatheringTimeoutMs: number;
  readonly signallingDelayMs: number;
  /** Milliseconds from one new transaction to the next. RFC 8445 §14.2. */
  readonly ta: number;
  /**
   * Time that a controlling agent waits for a better pair after the first valid one, by the kind of
   * the best pair so far. RFC 8445 §8.1.1.
   */
  readonly nominationDelayMs: { readonly direct: number; readonly relayed: number };
  /** RFC 8445 §6.1.2.5. */
  readonly maxPairs: number;
  /** Tr: milliseconds between keepalives. RFC 8445 §11 counts them from any packet on the pair. */
  readonly tr: number;
}

/** RFC 8445 §6.1.2.6. */
export type PairState = 'Frozen' | 'Waiting' | 'In-Progress' | 'Succeeded' | 'Failed';

/** Cause of a pair's state transition. */
export type TransitionCause =
  /** Pair creation: with the checklist, or by an incoming check. */
  | 'formed'
  | 'learned'
  /**
   * Unfreezing: first of its foundation; another of it succeeded; none of it is Waiting or
   * In-Progress.
   */
  | 'first-of-foundation'
  | 'foundation-succeeded'
  | 'foundation-idle'
  /** Kind of check that was sent, or its result. */
  | 'ordinary'
  | 'triggered'
  | 'nomination'
  | 'answer'
  | 'timeout'
  | 'error'
  | 'asymmetry'
  | 'role-conflict'
  | 'no-permission';

export interface PairTransition {
  readonly at: number;
  readonly to: PairState;
  readonly cause: TransitionCause;
}

export interface CandidatePair {
  readonly id: number;
  readonly component: number;
  /** Local candidate; a reflexive one is replaced by its base. RFC 8445 §6.1.2.4. */
  readonly local: LocalCandidate;
  readonly remote: IceCandidate;
  /** 64 bits, in decimal, so that the state stays JSON. RFC 8445 §6.1.2.3. */
  readonly priority: string;
  readonly foundation: string;
  readonly state: PairState;
  /** All states it has been in, the first included. */
  readonly history: readonly PairTransition[];
  /** Kind of the latest check; `null` before the first. */
  readonly check: 'ordinary' | 'triggered' | 'nomination' | null;
  /** Time of the latest transmission, in milliseconds. */
  readonly lastSentAt: number | null;
  readonly retransmissions: number;
  /** Milliseconds until the last check is sent a second time. RFC 8445 §14.3. */
  readonly rto: number | null;
  /**
   * Nomination status. `wanted`: the next check carries USE-CANDIDATE. `accepted`: the peer sent
   * USE-CANDIDATE, so success nominates the pair. `bound`: either held at a role switch, so no
   * other pair may be nominated. RFC 8445 §7.3.1.5, §8.1.1.
   */
  readonly nomination: 'none' | 'wanted' | 'accepted' | 'bound';
  /** Whether the pair left the checklist when its component concluded. RFC 8445 §8.1.2. */
  readonly removed: boolean;
}

/** RFC 8445 §7.2.5.3.2. */
export interface ValidPair {
  readonly component: number;
  /** Candidate that matches the mapped address of the response. */
  readonly local: LocalCandidate;
  readonly remote: IceCandidate;
  /** 64 bits, in decimal. */
  readonly priority: string;
  /** ID of the pair whose check produced this one. */
  readonly generatingPairId: number;
  readonly validatedAt: number;
  readonly nominated: boolean;
}

/**
 * STUN client transaction, retransmitted until a response arrives. Times are in milliseconds. RFC
 * 8489 §6.2.1.
 */
export interface Transaction {
  readonly id: number;
  readonly purpose: TransactionPurpose;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly protocol: Protocol;
  readonly payload: Payload;
  readonly rto: number;
  readonly sendCount: number;
  readonly startedAt: number;
  /** Time of the next retransmission, or of the timeout. */
  readonly dueAt: number;
  /** Whether retransmission has stopped and a timeout is ignored. RFC 8445 §7.3.1.4. */
  readonly cancelled: boolean;
}

export type TransactionPurpose =
  | { readonly is: 'binding'; readonly client: Endpoint; readonly server: Endpoint }
  | { readonly is: 'allocate'; readonly allocation: FiveTuple }
  | { readonly is: 'refresh'; readonly allocation: FiveTuple }
  | {
      readonly is: 'permission';
      readonly allocation: FiveTuple;
      readonly peers: readonly string[];
    }
  | {
      readonly is: 'check';
      readonly pair: number;
      readonly cause: 'ordinary' | 'triggered' | 'nomination';
      readonly role: Role;
      readonly tiebreaker: string;
      readonly nominates: boolean;
      /** The PRIORITY that was sent. */
      readonly priority: number;
    };

/** STUN or TURN request that needs a Ta slot, as connectivity checks do. */
export type ServerRequest = Exclude<TransactionPurpose, { readonly is: 'check' }>;

export type PermissionRequest = Extract<TransactionPurpose, { readonly is: 'permission' }>;

/** Received connectivity check, with the local candidate that it arrived on. */
export interface IncomingCheck {
  readonly local: LocalCandidate;
  readonly source: Endpoint;
  readonly check: CheckPayload;
}

export type IcePayloadOf<Is extends IcePayload['is']> = Extract<IcePayload, { readonly is: Is }>;

export type CheckPayload = IcePayloadOf<'check'>;

/** Client-side state of an allocation's permission for the IP address `peer`. RFC 8656 §9. */
export interface TurnPermission {
  readonly allocation: FiveTuple;
  readonly peer: string;
  readonly state: 'asked' | 'granted' | 'refused';
}

export interface IceState {
  readonly is: 'ice';
  readonly phase: 'idle' | 'gathering' | 'gathered' | 'checking';
  readonly role: Role;
  readonly tiebreaker: string;
  /** Whether the peer has accepted a check in the current role, which rules out a conflict. */
  readonly isRoleConfirmed: boolean;
  /** Foundation keys; a key's 1-based position is its foundation. */
  readonly foundations: readonly string[];
  readonly local: readonly LocalCandidate[];
  readonly remote: readonly IceCandidate[];
  readonly remoteDescription: IceDescription | null;
  /** Checks that came in before the other’s candidates did. RFC 8445 §7.3. */
  readonly earlyChecks: readonly IncomingCheck[];
  /** Candidate pairs, highest priority first. */
  readonly pairs: readonly CandidatePair[];
  /** Pair IDs, first in first out. RFC 8445 §6.1.4.1. */
  readonly triggeredQueue: readonly number[];
  readonly validList: readonly ValidPair[];
  /** RFC 8445 §6.1.2.1; `null` until there is a checklist. */
  readonly checklist: 'Running' | 'Completed' | 'Failed' | null;
  /** Whether a nomination has failed, which fails the checklist for good. RFC 8445 §7.2.5.3.4. */
  readonly nominationFailed: boolean;
  readonly permissions: readonly TurnPermission[];
  readonly requests: readonly ServerRequest[];
  readonly transactions: readonly Transaction[];
  /** Start of the latest transaction, in milliseconds, for Ta pacing. */
  readonly lastTransactionAt: number | null;
  /** Due time by timer name, in milliseconds. A timer that fires at another time is stale. */
  readonly timers: Readonly<Record<string, number>>;
  /** Next ID for a pair or a transaction. */
  readonly nextId: number;
  readonly firstValidAt: number | null;
  readonly concludedAt: number | null;
  readonly roleSwitches: number;
}

/** Packet received on a host or relayed candidate, without TURN framing. */
export interface ReceivedPacket {
  readonly local: LocalCandidate;
  readonly source: Endpoint;
  readonly payload: Payload;
}
