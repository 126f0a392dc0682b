import type { LiveClock } from '#core/live.ts';
import type { Endpoint } from '../net/address.ts';
import type { NetState } from '../net/types.ts';
import type { PeerId } from '../pair.ts';

/** Delays are stretched and the timeout is shortened, so that both can be seen. */
export const LAN_MS = 260;
export const INTERNET_MS = 760;
export const SEND_EVERY_MS = 170;
export const IDLE_TIMEOUT_MS = 5000;
/** Time for which a phone shows a packet of the video. */
export const FRESH_MS = 820;

/** What the reader sets. Side `a` is the reader, and `b` the friend. */
export interface CallSettings {
  readonly sends: Readonly<Record<PeerId, boolean>>;
  readonly isMobile: boolean;
  readonly hasRelay: boolean;
}

export interface CallConfig extends CallSettings {
  /** Whether the reader can add and remove the relay. */
  readonly offersRelay: boolean;
  readonly isSuccessor?: boolean | undefined;
}

/** One packet's way across one link. Times are in milliseconds. */
export interface Hop {
  /** ID of the packet. */
  readonly id: number;
  /** Side whose video it carries. */
  readonly author: PeerId;
  /** `out` leads from the author's phone to its wall, and `in` from the other wall to its phone. */
  readonly leg: 'out' | 'direct' | 'to-relay' | 'from-relay' | 'in';
  /** Destination port. */
  readonly port: number;
  readonly start: number;
  readonly end: number;
  /** Whether it has ended in a drop. */
  readonly isDropped: boolean;
}

export interface Call {
  readonly settings: CallSettings;
  readonly net: NetState;
  /** Each side's public address, as STUN has reported it. */
  readonly reported: Readonly<Record<PeerId, Endpoint>>;
  /** A's relayed address; `null` before the relay is first added. */
  readonly relayed: Endpoint | null;
  /** Address from which the relay last had a packet of the friend. */
  readonly seenByRelay: Endpoint | null;
  /** Hops that have ended lately. */
  readonly landed: readonly Hop[];
}

export interface CallState extends Call {
  readonly config: CallConfig;
  readonly clock: LiveClock;
}
