import type { Endpoint } from './address.ts';
import type { Protocol } from './types.ts';

/**
 * Abstract content of a packet, tagged by `is`. `port-…` messages model NAT-PMP; their `inside` is
 * the internal port.
 */
export type Payload =
  | { readonly is: 'stun-request'; readonly transaction: number; readonly change?: ChangeRequest }
  | {
      readonly is: 'stun-answer';
      readonly transaction: number;
      readonly mapped: Endpoint;
      /** OTHER-ADDRESS: where else the server can be asked. RFC 5780 §7.4. */
      readonly other: Endpoint;
    }
  | { readonly is: 'probe'; readonly transaction: number }
  /** Response to a hole-punching probe, with the probe's source endpoint. */
  | { readonly is: 'probe-answer'; readonly transaction: number; readonly mapped: Endpoint }
  /** Application data; `sent` is an optional timestamp in milliseconds. */
  | { readonly is: 'data'; readonly sent?: number }
  | {
      readonly is: 'port-request';
      /** Protocol of the mapping. The request itself always uses UDP. */
      readonly protocol: Protocol;
      readonly inside: number;
      readonly lifetime: number;
    }
  | {
      readonly is: 'port-answer';
      readonly inside: number;
      readonly outside: Endpoint | null;
      readonly lifetime: number;
      readonly epoch: number;
    }
  /** Announcement of a restarted gateway. RFC 6886 §3.2.1, RFC 6887 §14.1. */
  | { readonly is: 'port-announce'; readonly epoch: number }
  | { readonly is: 'relayed'; readonly peer: string; readonly sent?: number }
  | { readonly is: 'syn' }
  /** A TCP reset, or an ICMP error about a packet. */
  | { readonly is: 'refusal' }
  | { readonly is: 'syn-ack' }
  | IcePayload
  | TurnPayload;

/** Binding requests between ICE agents, and their answers. RFC 8445 §7, §11. */
export type IcePayload =
  | {
      readonly is: 'check';
      readonly transaction: number;
      /** `remote ufrag:local ufrag`, from the sender's view. RFC 8445 §7.2.2. */
      readonly username: string;
      /** Priority of the candidate that the check may discover. RFC 8445 §7.1.1. */
      readonly priority: number;
      readonly role: 'controlling' | 'controlled';
      /** 64 bits, in decimal. */
      readonly tiebreaker: string;
      readonly useCandidate: boolean;
    }
  | { readonly is: 'check-answer'; readonly transaction: number; readonly mapped: Endpoint }
  | { readonly is: 'check-error'; readonly transaction: number; readonly code: number }
  | { readonly is: 'keepalive' };

/** Messages between a TURN client and its server. RFC 8656. */
export type TurnPayload =
  | {
      readonly is: 'turn-request';
      readonly transaction: number;
      readonly method: 'allocate' | 'refresh' | 'create-permission';
      /** Seconds. */
      readonly lifetime: number;
      /** IP addresses. */
      readonly peers: readonly string[];
    }
  | {
      readonly is: 'turn-answer';
      readonly transaction: number;
      /** The code of an error; `null` for success. */
      readonly error: number | null;
      /** Relayed address from a successful Allocate; otherwise `null`. */
      readonly relayed: Endpoint | null;
      readonly mapped: Endpoint;
      /** Seconds. */
      readonly lifetime: number;
    }
  /** Send and Data indications. RFC 8656 §11. */
  | { readonly is: 'turn-send'; readonly peer: Endpoint; readonly payload: Payload }
  | { readonly is: 'turn-data'; readonly peer: Endpoint; readonly payload: Payload };

/** CHANGE-REQUEST flags: respond from the alternate address, or port. RFC 5780 §7.2. */
export interface ChangeRequest {
  readonly ip: boolean;
  readonly port: boolean;
}
