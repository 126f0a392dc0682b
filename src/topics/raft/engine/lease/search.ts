import { exploreAll } from '../../../../lab/explore.ts';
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
  const order = [
    b.sentAt < lastSentAt,
    c.sentAt < lastSentAt,
    b.sentAt > ackedSentAt,
    c.sentAt > ackedSentAt,
    b.sentAt < c.sentAt,
  ];
  const byVoters = config.guard === 'voters';
  const each = [b, c].map((one) => [
    byVoters && one.sentAt <= ackedSentAt ? null : ago(one.sentAt),
    byVoters ? ago(one.receivedAt) : null,
  ]);
  return JSON.stringify([ago(leaseStart), ago(lastSentAt), order, each, rival]);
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
