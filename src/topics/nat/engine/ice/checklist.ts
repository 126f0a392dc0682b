import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import { computePairPriority } from './priority.ts';
import type { CandidatePair, IceCandidate, LocalCandidate, PairState, Role } from './types.ts';

type PairRank = Pick<CandidatePair, 'priority' | 'component'>;

/** The highest priority first, then the lowest component. RFC 8445 §6.1.2.3, §6.1.4.2. */
export function comparePairs(a: PairRank, b: PairRank): number {
  const [p, q] = [BigInt(a.priority), BigInt(b.priority)];
  if (p !== q) return p > q ? -1 : 1;
  return a.component - b.component;
}

/**
 * Returns the pair priority in decimal; G is the controlling agent's candidate. RFC 8445 §6.1.2.3.
 */
export function computePriorityForRole(
  role: Role,
  local: IceCandidate,
  remote: IceCandidate,
): string {
  return role === 'controlling'
    ? computePairPriority(local.priority, remote.priority)
    : computePairPriority(remote.priority, local.priority);
}

const getFamily = ({ ip }: Endpoint): string => (ip.includes(':') ? 'IPv6' : 'IPv4');

const canPair = (local: IceCandidate, remote: IceCandidate): boolean =>
  local.component === remote.component && getFamily(local) === getFamily(remote);

/** Whether two pairs would send the same check. RFC 8445 §6.1.2.4. */
export const areRedundant = (
  a: { readonly local: LocalCandidate; readonly remote: Endpoint },
  b: { readonly local: LocalCandidate; readonly remote: Endpoint },
): boolean => isSameEndpoint(a.local.base, b.local.base) && isSameEndpoint(a.remote, b.remote);

export function createPair(
  id: number,
  role: Role,
  local: LocalCandidate,
  remote: IceCandidate,
  state: PairState,
  at: number,
  cause: 'formed' | 'learned',
): CandidatePair {
  return {
    id,
    component: local.component,
    local,
    remote,
    priority: computePriorityForRole(role, local, remote),
    foundation: `${local.foundation}:${remote.foundation}`,
    state,
    history: [{ at, to: state, cause }],
    check: null,
    lastSentAt: null,
    retransmissions: 0,
    rto: null,
    nomination: 'none',
    removed: false,
  };
}

/**
 * Pairs local with remote candidates, replaces reflexive local ones by their bases, prunes
 * redundant and excess pairs, and sets the first pair of each foundation to Waiting. `at` is in
 * milliseconds; IDs count up from `first`. RFC 8445 §6.1.2.2 to §6.1.2.6.
 */
export function formChecklist(
  local: readonly LocalCandidate[],
  remote: readonly IceCandidate[],
  role: Role,
  maxPairs: number,
  at: number,
  first: number,
): readonly CandidatePair[] {
  const all = local.flatMap((own) =>
    remote
      .filter((other) => canPair(own, other))
      .map((other) => ({
        component: own.component,
        priority: computePriorityForRole(role, own, other),
        local: local.find((c) => isSameEndpoint(c, own.base) && c.type === 'host') ?? own,
        remote: other,
      })),
  );
  const kept: (typeof all)[number][] = [];
  for (const pair of all.toSorted(comparePairs)) {
    // The limit is inclusive: by “smaller than the limit”, §6.1.2.5 means 100 pairs for a limit of
    // 100.
    if (kept.length === maxPairs) break;
    if (!kept.some((better) => areRedundant(better, pair))) kept.push(pair);
  }
  // A base may have a higher priority than the reflexive candidate that it replaces.
  const pairs = kept
    .map((pair) => createPair(0, role, pair.local, pair.remote, 'Frozen', at, 'formed'))
    .toSorted(comparePairs)
    .map((pair, i) => ({ ...pair, id: first + i }));
  const firsts = new Set<CandidatePair>();
  for (const { foundation } of pairs) {
    const alike = pairs.filter((p) => p.foundation === foundation);
    firsts.add(alike.toSorted((a, b) => a.component - b.component || comparePairs(a, b))[0]!);
  }
  return pairs.map((pair) =>
    firsts.has(pair)
      ? {
          ...pair,
          state: 'Waiting',
          history: [...pair.history, { at, to: 'Waiting', cause: 'first-of-foundation' }],
        }
      : pair,
  );
}

/** States of pairs that no check or result depends on. */
const EVICTABLE_STATES: readonly PairState[] = ['Frozen', 'Waiting', 'Failed'];

/**
 * Inserts a pair by priority. Above the limit, the lowest evictable pair is removed. RFC 8445
 * §6.1.2, §6.1.2.5.
 */
export function insertPair(
  pairs: readonly CandidatePair[],
  pair: CandidatePair,
  maxPairs: number,
): readonly CandidatePair[] {
  const grown = [...pairs, pair].toSorted(comparePairs);
  const listed = grown.filter(({ removed }) => !removed);
  if (listed.length <= maxPairs) return grown;
  const last = listed.findLast((p) => p !== pair && EVICTABLE_STATES.includes(p.state));
  return grown.filter((p) => p !== last);
}
