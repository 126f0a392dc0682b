import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { Protocol } from '../net/types.ts';
import { computeCandidatePriority } from './priority.ts';
import type { CandidateType, FiveTuple, IceCandidate, LocalCandidate } from './types.ts';

/** Transport address that has no priority or foundation yet. */
export interface GatheredAddress extends Endpoint {
  readonly type: CandidateType;
  readonly component: number;
  readonly base: Endpoint;
  /** STUN or TURN server that supplied the address; `null` for a host candidate. */
  readonly server: Endpoint | null;
  /** Transport to `server`. */
  readonly protocol: Protocol;
  /** The local preference, 0 to 65535. */
  readonly preference: number;
  readonly allocation: FiveTuple | null;
}

/** Returns a key that is equal for candidates of one foundation. RFC 8445 §5.1.1.3. */
export function getFoundationKey({
  type,
  base,
  server,
  protocol,
}: Pick<GatheredAddress, 'type' | 'base' | 'server' | 'protocol'>): string {
  return [type, base.ip, server?.ip ?? 'no server', protocol].join(' ');
}

/**
 * Returns the key's foundation (its 1-based position), and the key list, extended if the key is
 * new.
 */
export function assignFoundation(
  foundations: readonly string[],
  key: string,
): { readonly foundation: string; readonly foundations: readonly string[] } {
  const place = foundations.indexOf(key);
  if (place >= 0) return { foundation: String(place + 1), foundations };
  return { foundation: String(foundations.length + 1), foundations: [...foundations, key] };
}

/**
 * Returns 65535 for the first address and source, and a unique lower value for each other, in
 * configuration order. RFC 8445 §5.1.2.1.
 */
export function computeLocalPreference(address: number, source: number, sources: number): number {
  return 65_535 - address * sources - source;
}

interface CandidateSet {
  readonly local: readonly LocalCandidate[];
  readonly foundations: readonly string[];
}

/**
 * Adds a candidate unless it is redundant: of two with the same address and base, the higher
 * priority stays. RFC 8445 §5.1.3.
 */
export function addCandidate<K extends CandidateSet>(known: K, address: GatheredAddress): K {
  const { server, protocol, preference, ...rest } = address;
  const { foundation, foundations } = assignFoundation(
    known.foundations,
    getFoundationKey(address),
  );
  const candidate: LocalCandidate = {
    ...rest,
    foundation,
    priority: computeCandidatePriority(address.type, preference, address.component),
  };
  const duplicate = known.local.find(
    (c) => isSameEndpoint(c, address) && isSameEndpoint(c.base, address.base),
  );
  if (duplicate && duplicate.priority >= candidate.priority) return known;
  const local = [...known.local.filter((c) => c !== duplicate), candidate];
  return { ...known, foundations, local };
}

/** Strips the fields that are not signalled. RFC 8445 §5.3. */
export const toSignalledCandidate = ({ base, allocation, ...rest }: LocalCandidate): IceCandidate =>
  rest;

/** RFC 8656 §3.2. Returns false if either is `null`. */
export const isSameFiveTuple = (a: FiveTuple | null, b: FiveTuple | null): boolean =>
  !!a &&
  !!b &&
  a.protocol === b.protocol &&
  isSameEndpoint(a.client, b.client) &&
  isSameEndpoint(a.server, b.server);
