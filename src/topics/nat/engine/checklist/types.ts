import type { IcePairConfig } from '../ice/pair.ts';
import type {
  CandidatePair,
  IceCandidate,
  PairState,
  Role,
  TransitionCause,
} from '../ice/types.ts';
import type { NetState } from '../net/types.ts';
import type { PeerId } from '../pair.ts';

/**
 * One transmission of a connectivity check, with its transaction and pair IDs. Times are in
 * milliseconds.
 */
export interface SentCheck {
  readonly side: PeerId;
  readonly transaction: number;
  readonly pair: number;
  readonly at: number;
  readonly cause: 'ordinary' | 'triggered' | 'nomination';
  /** Number of earlier transmissions in this transaction. */
  readonly retransmission: number;
  readonly result: 'answered' | 'refused' | 'died' | null;
  readonly endedAt: number | null;
}

export interface ChecklistState {
  readonly config: IcePairConfig;
  readonly seed: number;
  readonly net: NetState;
  /** Log of all transmissions, oldest first. */
  readonly checks: readonly SentCheck[];
}

/**
 * Change in the ICE agent `side`. In `formed`, `of` counts all pairs; in `check`, `again` counts
 * earlier transmissions; `learned` is a pair added by an incoming check; in `role`, `told` is
 * whether a 487 response caused the switch; `died` is a dropped check.
 */
export type ChecklistEvent =
  | {
      readonly kind: 'offers';
      readonly side: PeerId;
      readonly candidates: readonly IceCandidate[];
    }
  | {
      readonly kind: 'formed';
      readonly side: PeerId;
      readonly waiting: number;
      readonly of: number;
    }
  | {
      readonly kind: 'check';
      readonly side: PeerId;
      readonly pair: CandidatePair;
      readonly cause: SentCheck['cause'];
      readonly again: number;
      readonly why: CheckReason;
    }
  | {
      readonly kind: 'state';
      readonly side: PeerId;
      readonly pair: CandidatePair;
      readonly to: PairState;
      readonly cause: TransitionCause;
      /** Round-trip time of the successful check, in milliseconds; otherwise `null`. */
      readonly took: number | null;
      /** Local candidate of the valid pair, if its type differs from the checked pair's. */
      readonly seenAs: IceCandidate | null;
    }
  | { readonly kind: 'learned'; readonly side: PeerId; readonly pair: CandidatePair }
  /** The agent keeps its role and responds with 487 (Role Conflict). */
  | {
      readonly kind: 'refuses';
      readonly side: PeerId;
      readonly role: Role;
      /** The peer's pair whose check is rejected. */
      readonly pair: CandidatePair | null;
      /** Whether the peer has switched roles since it sent the check. */
      readonly late: boolean;
    }
  | { readonly kind: 'role'; readonly side: PeerId; readonly role: Role; readonly told: boolean }
  | {
      readonly kind: 'nominates';
      readonly side: PeerId;
      readonly pair: CandidatePair;
      /** Milliseconds waited for a better pair; `null` if none is pending. */
      readonly hoped: number | null;
    }
  | { readonly kind: 'accepts'; readonly side: PeerId; readonly pair: CandidatePair }
  | {
      readonly kind: 'selected';
      readonly side: PeerId;
      readonly pair: number;
      readonly local: IceCandidate;
      readonly remote: IceCandidate;
      readonly role: Role;
    }
  | {
      readonly kind: 'died';
      readonly side: PeerId;
      readonly pair: CandidatePair;
      /** Text with the place and reason of the drop; `null` for a manual drop. */
      readonly words: string | null;
      /**
       * Content of the packet: a plain check, or a nomination that the peer has not yet received.
       */
      readonly carried: 'check' | 'unheard nomination';
    }
  | { readonly kind: 'failed'; readonly side: PeerId };

/**
 * Reason for scheduling a pair's check. `came-in` is a triggered check, `role` a repeat after a
 * role conflict.
 */
export type CheckReason =
  /**
   * Highest-priority Waiting pair. `behind` counts higher ones that lack a TURN permission;
   * `thawed` is whether a success of its foundation unfroze it.
   */
  | { readonly is: 'highest'; readonly behind: number; readonly thawed: boolean }
  /** No pair was Waiting, so a Frozen one was unfrozen. */
  | { readonly is: 'idle' }
  | { readonly is: 'came-in' }
  | { readonly is: 'role' }
  /** Extra check that confirms the peer is controlled. */
  | { readonly is: 'confirm' }
  | { readonly is: 'nomination' }
  /** Retransmission after `ms` without a response. */
  | { readonly is: 'silence'; readonly ms: number };
