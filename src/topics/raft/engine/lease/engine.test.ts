import { describe, expect, test } from 'vitest';
import { exploreAll } from '../../../../lab/explore.ts';
import { type LeaseConfig, type LeaseState, leaseEngine, mayAnswer } from './engine.ts';
import { identifyLease, untilStale } from './search.ts';

const TRUE_CLOCKS = { leaderClock: 100, otherClocks: 100 };
const TEN_PERCENT = { leaderClock: 90, otherClocks: 110 };

const configOf = (change: Partial<LeaseConfig>): LeaseConfig => ({
  guard: 'voters',
  lease: 11,
  timeout: 11,
  ...TRUE_CLOCKS,
  from: 'sent',
  waits: true,
  limit: Number.POSITIVE_INFINITY,
  ...change,
});

const stale = (change: Partial<LeaseConfig>) => untilStale(configOf(change));

describe.each(['voters', 'log'] as const)('a lease that the %s guard', (guard) => {
  test.each<[string, Partial<LeaseConfig>, { ticks: number; moves: number }]>([
    ['one tick more than the others wait', { lease: 12 }, { ticks: 11, moves: 3 }],
    ['clocks ten percent wrong', TEN_PERCENT, { ticks: 10, moves: 3 }],
    ['one tick above the bound for them', { ...TEN_PERCENT, lease: 10 }, { ticks: 10, moves: 3 }],
    ['counted from the answer', { from: 'answered' }, { ticks: 12, moves: 6 }],
    ['nobody waits', { waits: false }, { ticks: 0, moves: 3 }],
  ])('%s: a read is stale', (_, change, found) => {
    expect(stale({ guard, ...change })).toEqual(found);
  });

  /** The bound is timeout · (1 − e) / (1 + e). */
  test.each<[string, Partial<LeaseConfig>]>([
    ['true clocks', { lease: 11 }],
    ['clocks ten percent wrong', { ...TEN_PERCENT, lease: 9 }],
  ])('%s: never, within the bound', (_, change) => {
    expect(stale({ guard, ...change })).toBeNull();
    expect(stale({ guard, ...change, lease: change.lease! + 1 })).not.toBeNull();
  });

  test('a new leader stands after as long as the others wait, or with the log at once', () => {
    const engine = {
      ...leaseEngine,
      invariants: { none: ({ rival }: LeaseState) => (rival === 'leads' ? 'B leads' : null) },
    };
    const { violation } = exploreAll(engine, configOf({ guard }), 1, { stateKey: identifyLease });
    const waited = violation!.actions.filter(({ type }) => type === 'tick').length;
    expect(waited).toBe(guard === 'voters' ? 11 : 0);
  });
});

/** Its disk is full, say. The authors of LeaseGuard call it a lame duck. */
describe('a leader that can send heartbeats and cannot write', () => {
  const lame = (guard: LeaseConfig['guard']) => configOf({ guard, sends: 'heartbeats' });

  /** The shortest course to a state, of all those on which A answers alone throughout. */
  function answeringUntil(guard: LeaseConfig['guard'], isReached: (state: LeaseState) => boolean) {
    const engine = {
      ...leaseEngine,
      enabled: (state: LeaseState) => (mayAnswer(state) ? leaseEngine.enabled(state) : []),
      invariants: {
        reached: (state: LeaseState) => (mayAnswer(state) && isReached(state) ? 'reached' : null),
      },
    };
    const stateKey = (state: LeaseState) => `${Math.min(state.now, 11)} ${identifyLease(state)}`;
    return exploreAll(engine, lame(guard), 1, { stateKey }).violation?.actions;
  }

  test('keeps a lease that the voters guard for ever: it can get back to where it began', () => {
    const began = identifyLease(leaseEngine.init(lame('voters'), 1));
    const found = answeringUntil(
      'voters',
      (state) => state.now >= 11 && identifyLease(state) === began,
    );
    expect(found).toContainEqual({ type: 'send' });
  });

  test('loses a lease that the log guards, whatever happens', () => {
    expect(answeringUntil('log', ({ now }) => now >= 10)).toBeDefined();
    expect(answeringUntil('log', ({ now }) => now >= 11)).toBeUndefined();
  });

  test('is replaced by voters when it exits, and answers nobody', () => {
    let state = leaseEngine.init(configOf({ sends: 'nothing' }), 1);
    expect(mayAnswer(state)).toBe(false);
    expect(leaseEngine.refusalReason(state, { type: 'send' })).toContain('exited');
    for (const _ of Array(11)) state = leaseEngine.step(state, { type: 'tick' }).state;
    for (const type of ['stand', 'vote', 'lead'] as const)
      state = leaseEngine.step(state, { type }).state;
    expect(state.rival).toBe('leads');
  });
});
