import { exploreAll } from '../../../../lab/explore.ts';
import { type LeaseConfig, type LeaseState, leaseEngine } from './engine.ts';

/** Only how long ago things were matters, and of those that nobody counts any more only the order. */
export function identifyLease({
  config,
  now,
  leasedFrom,
  sent,
  answered,
  held,
  rival,
}: LeaseState): string {
  const longest = Math.ceil((Math.max(config.lease, config.timeout) * 100) / config.leaderClock);
  const ago = (time: number) => Math.min(now - time, longest);
  const [b, c] = held;
  const order = [
    b.sent < sent,
    c.sent < sent,
    b.sent > answered,
    c.sent > answered,
    b.sent < c.sent,
  ];
  const byVoters = config.guard === 'voters';
  const each = [b, c].map((one) => [
    byVoters && one.sent <= answered ? null : ago(one.sent),
    byVoters ? ago(one.taken) : null,
  ]);
  return JSON.stringify([ago(leasedFrom), ago(sent), order, each, rival]);
}

export interface Stale {
  readonly ticks: number;
  readonly moves: number;
}

/** The fewest ticks and moves until a read may be stale; `null` if none ever is. All courses are tried. */
export function untilStale(config: LeaseConfig): Stale | null {
  const { violation, stopped } = exploreAll(leaseEngine, config, 1, { stateKey: identifyLease });
  if (stopped) throw new RangeError(stopped);
  if (!violation) return null;
  const ticks = violation.actions.filter(({ type }) => type === 'tick').length;
  return { ticks, moves: violation.actions.length - ticks };
}
