import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { createDraw } from '#core/random.ts';
import { halveSize } from '#core/testing/thorough.ts';
import type { Entry } from '../types.ts';
import type { NetworkAction } from './actions.ts';
import { networkEngine as engine } from './engine.ts';
import { expandScript } from './script.ts';
import { findLeader, listCommands, listDeliverable } from './state.ts';
import { NETWORK_RULES, type NetworkConfig, type NetworkRule, type NetworkState } from './types.ts';

const createConfig = (servers: number, broken: NetworkRule | null = null, hasTimers = false) => ({
  servers,
  broken,
  hasTimers,
});

function play(script: string, config = createConfig(5)) {
  const actions = expandScript(config, script);
  return actions.reduce(
    (state, action) => engine.step(state, action).state,
    engine.init(config, 1),
  );
}

const listLogs = (state: NetworkState) =>
  state.raft.servers.map(({ log }) => listCommands(state, log, 0).join(' '));

/**
 * Creates a checker of the five properties in figure 3 of the Raft paper. It reads only roles,
 * terms, logs and commit indexes, and keeps its own history.
 */
function createSafetyChecker() {
  const leaders = new Map();
  const applied: { entry: Entry; term: number }[] = [];
  return (before: NetworkState, after: NetworkState) => {
    const { servers } = after.raft;
    for (const [s, { role, term, log, commit }] of servers.entries()) {
      const earlier = before.raft.servers[s]!;
      for (const [i, entry] of log.slice(0, commit).entries()) {
        applied[i] ??= { entry, term };
        if (applied[i].entry !== entry) return 'State Machine Safety';
      }
      for (const other of servers) {
        const last = log.findLastIndex((entry, i) => entry.term === other.log[i]?.term);
        if (log.slice(0, last + 1).some((entry, i) => entry !== other.log[i]))
          return 'Log Matching';
      }
      if (role !== 'leader') continue;
      if ((leaders.get(term) ?? s) !== s) return 'Election Safety';
      leaders.set(term, s);
      const wasLeader = earlier.role === 'leader' && earlier.term === term;
      if (wasLeader && earlier.log.some((entry, i) => entry !== log[i]))
        return 'Leader Append-Only';
      if (applied.some((each, i) => each.term < term && each.entry !== log[i])) {
        return 'Leader Completeness';
      }
    }
    return null;
  };
}

/** Relative frequencies of actions other than deliveries. Each seed scales them, so that runs differ in kind. */
const WEIGHTS = {
  drop: 10,
  write: 10,
  heartbeat: 3,
  timeout: 5,
  crash: 2,
  restart: 12,
  partition: 2,
  reconnect: 3,
};

function runRandomly(config: NetworkConfig, seed: number, steps: number) {
  const draw = createDraw(seed);
  const types = Object.entries({ ...WEIGHTS, deliver: 20 * (config.servers - 1) }).flatMap(
    ([type, weight]) => Array(weight * (1 + draw(3))).fill(type),
  );
  const check = createSafetyChecker();
  let state = engine.init(config, seed);
  let isReported = false;
  for (let step = 0; step < steps;) {
    const type = types[draw(types.length)];
    const { messages } = state;
    const action = (
      type === 'deliver' || type === 'drop'
        ? { type, id: messages[draw(messages.length || 1)]?.id }
        : { type, server: draw(config.servers) }
    ) as NetworkAction;
    if (engine.refusalReason(state, action) !== null) continue;
    step += 1;
    const before = state;
    state = engine.step(state, action).state;
    const violation = check(before, state);
    if (violation) return { state, violation };
    if (!config.broken && step % 10 === 0) isReported ||= findViolation(engine, state) !== null;
  }
  return { state, violation: isReported ? 'false alarm' : null };
}

describe('random runs with drops, reordering, crashes and partitions', () => {
  test.each([3, 5])('keep the safety properties with %i servers', (servers) => {
    const runs = Array.from({ length: halveSize(100) }, (_, seed) =>
      runRandomly(createConfig(servers), seed, 400),
    );
    expect(runs.filter(({ violation }) => violation)).toEqual([]);
    // The runs are not safe merely because nothing happens.
    const committing = runs.filter(({ state }) =>
      state.raft.servers.some(({ commit }) => commit > 2),
    );
    expect(committing.length).toBeGreaterThan(halveSize(30));
  });

  test.each(NETWORK_RULES)('violate a safety property with the rule %s disabled', (rule) => {
    let seed = 0;
    while (seed < 3_000 && !runRandomly(createConfig(3, rule), seed, 300).violation) seed += 1;
    expect(seed).toBeLessThan(3_000);
  });
});

test.each([3, 5])('%i servers commit a write if and only if a majority runs', (servers) => {
  for (let crashed = 0; crashed < servers; crashed += 1) {
    const crashes = [...'BCDE'.slice(0, crashed)].map((name) => `crash ${name}`).join(';');
    const state = play(`timeout A; deliver; ${crashes}; write A; deliver`, createConfig(servers));
    expect(state.raft.servers[0]!.commit).toBe(2 * (servers - crashed) > servers ? 1 : 0);
  }
});

test('votes and acknowledgements count only when their replies arrive', () => {
  expect(findLeader(play('timeout A; deliver A>BCDE'))).toBeNull();
  expect(findLeader(play('timeout A; deliver A>BCDE; deliver BC>A'))).toBe(0);
  const appended = 'timeout A; deliver; write A; deliver A>BCDE';
  expect(play(`${appended}; deliver B>A`).raft.servers[0]!.commit).toBe(0);
  expect(play(`${appended}; deliver BC>A`).raft.servers[0]!.commit).toBe(1);
});

test('a partitioned leader commits nothing, and its entries are truncated when it returns', () => {
  const split = 'timeout A; deliver; write A; deliver; partition A; write A; timeout B; deliver';
  expect(listLogs(play(split)).slice(0, 2)).toEqual(['x=1 x=2', 'x=1 no-op']);
  expect(play(split).raft.servers[0]).toMatchObject({ role: 'leader', commit: 1 });
  expect(listLogs(play(`${split}; reconnect A; deliver`))).toEqual(Array(5).fill('x=1 no-op'));
});

test('a leader steps down on a reply with a higher term', () => {
  const state = play('timeout A; deliver; timeout B; drop; heartbeat A; deliver AB');
  expect(state.raft.servers[0]).toMatchObject({ role: 'follower', term: 2 });
});

describe('with timers', () => {
  const advanceUntil = (state: NetworkState, isDone: (now: NetworkState) => boolean) => {
    let now = state;
    while (!isDone(now)) now = engine.step(now, { type: 'advance' }).state;
    return now;
  };
  const elect = (state: NetworkState) => advanceUntil(state, (now) => findLeader(now) !== null);
  const start = (seed: number) => engine.init(createConfig(5, null, true), seed);

  test('heartbeats keep a leader, and a crashed one is replaced after an election timeout', () => {
    for (let seed = 0; seed < 30; seed += 1) {
      const elected = elect(start(seed));
      const leader = findLeader(elected)!;
      const later = advanceUntil(elected, ({ now }) => now > elected.now + 1_000);
      expect(findLeader(later)).toBe(leader);
      const replaced = elect(engine.step(later, { type: 'crash', server: leader }).state);
      // The last heartbeat left at most 75 ms before the crash, and the timeout is at least 150 ms.
      expect(replaced.now - later.now).toBeGreaterThanOrEqual(75);
      expect(replaced.now - later.now).toBeLessThan(1_500);
    }
  });

  test('a candidate whose vote replies were lost asks again, and wins the same term', () => {
    const lost = play('timeout A; deliver A>BCDE; drop');
    const state = elect(engine.step(lost, { type: 'timers', isOn: true }).state);
    expect(state.raft.servers[0]).toMatchObject({ role: 'leader', term: 1 });
  });

  test('aligned timers split the vote, and spread timers do not', () => {
    for (let seed = 0; seed < 30; seed += 1) {
      const getWinningTerm = (type: 'align-timers' | 'spread-timers') => {
        const state = elect(engine.step(start(seed), { type }).state);
        return state.raft.servers[findLeader(state)!]!.term;
      };
      expect(getWinningTerm('align-timers')).toBeGreaterThan(1);
      expect(getWinningTerm('spread-timers')).toBe(1);
    }
  });
});

test('requests to a crashed server do not pile up', () => {
  const state = play('timeout A; deliver; crash E; write A; write A; write A; deliver');
  expect(state.messages).toHaveLength(1);
  expect(listDeliverable(state)).toEqual([]);
});
