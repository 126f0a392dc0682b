import { exploreAll } from '#core/search/explore.ts';
import { type LeaseConfig, type LeaseState, leaseEngine } from './engine.ts';

/**
 * Returns the key by which the search recognises equal states. Times are ages in ticks, capped at
 * the longest wait; messages that no timer depends on keep only their order.
 */
export function getLeaseStateKey({
  config,
  now,
  leaseStart,
  lastSentAt,
  ackedSentAt,
  receipts,
  rival,
}: LeaseState): string {
  const longest = Math.ceil((Math.max(config.lease, config.timeout) * 100) / config.leaderClock);
  const ago = (time: number) => Math.min(now - time, longest);
  const [b, c] = receipts;
  const order =
    (b.sentAt < lastSentAt ? 1 : 0) |
    (c.sentAt < lastSentAt ? 2 : 0) |
    (b.sentAt > ackedSentAt ? 4 : 0) |
    (c.sentAt > ackedSentAt ? 8 : 0) |
    (b.sentAt < c.sentAt ? 16 : 0);
  const byVoters = config.guard === 'voters';
  const ages = String.fromCharCode(
    order,
    ago(leaseStart),
    ago(lastSentAt),
    byVoters && b.sentAt <= ackedSentAt ? 0 : 1 + ago(b.sentAt),
    byVoters && c.sentAt <= ackedSentAt ? 0 : 1 + ago(c.sentAt),
    byVoters ? ago(b.receivedAt) : 0,
    byVoters ? ago(c.receivedAt) : 0,
  );
  return ages + rival;
}

/** Length of a path to a stale read: ticks, and other actions. */
export interface StaleReadPath {
  readonly ticks: number;
  readonly moves: number;
}

/** Searches exhaustively for the shortest path to a stale read; `null` if there is none. */
export function findStaleRead(config: LeaseConfig): StaleReadPath | null {
  const { violation, stopped } = exploreAll(leaseEngine, config, 1, { stateKey: getLeaseStateKey });
  if (stopped) throw new RangeError(stopped);
  if (!violation) return null;
  const ticks = violation.actions.filter(({ type }) => type === 'tick').length;
  return { ticks, moves: violation.actions.length - ticks };
}
