import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { getPeerStates, isFinished, pathEngine } from './engine.ts';
import type { PathConfig, PathEvent, PathState } from './types.ts';

const CONFIG: PathConfig = {
  a: 'port-restricted-cone',
  b: 'port-restricted-cone',
  messageIntervalMs: 500,
  messageCount: 16,
  probeIntervalMs: 1000,
  heartbeatIntervalMs: 3000,
  pathTimeoutMs: 6500,
  outage: null,
};

function play(config: PathConfig, outage?: { from: number; to: number }) {
  let state: PathState = pathEngine.init(config, 5);
  const events: PathEvent[] = [];
  let changes = outage ? [outage.from, outage.to] : [];
  for (let i = 0; i < 900 && !isFinished(state); i += 1) {
    const due = changes[0] !== undefined && state.net.now >= changes[0];
    const allowed = changes.length === 1;
    const step = pathEngine.step(
      state,
      due ? { type: 'udp', side: 'a', allowed } : { type: 'next' },
    );
    if (due) changes = changes.slice(1);
    state = step.state;
    events.push(...step.events);
    expect(findViolation(pathEngine, state)).toBeNull();
    expect(pathEngine.caption(state, step.events)).toMatch(/^[A-Z].*\.$/);
  }
  return { state, events };
}

const messages = (events: readonly PathEvent[]) => events.filter((e) => e.kind === 'message');

test('early messages are relayed, later ones direct with half the latency', () => {
  const { events, state } = play(CONFIG);
  const delivered = messages(events);
  expect(delivered[0]).toMatchObject({ number: 1, relayed: true, latency: 84 });
  expect(delivered.at(-1)).toMatchObject({ relayed: false, latency: 44 });
  for (const side of ['a', 'b']) {
    const own = delivered.filter(({ by }) => by === side);
    const turn = own.findIndex(({ relayed }) => !relayed);
    expect(own.slice(turn).every(({ relayed }) => !relayed)).toBe(true);
  }
  expect(getPeerStates(state).a.receivedMessages).toHaveLength(16);
});

test('without a direct path all messages arrive over the relay', () => {
  const { events } = play({ ...CONFIG, a: 'symmetric', b: 'symmetric' });
  expect(messages(events)).toHaveLength(32);
  expect(messages(events).every(({ relayed }) => relayed)).toBe(true);
  expect(events.some(({ kind }) => kind === 'died')).toBe(true);
});

test('the direct path times out in a UDP outage, and recovers after it', () => {
  const { events } = play({ ...CONFIG, messageCount: 60 }, { from: 6000, to: 18_000 });
  const pathChanges = events.filter((e) => e.kind === 'way');
  expect(pathChanges.map(({ to }) => to !== null)).toEqual([true, true, false, false, true, true]);
  const late = messages(events).slice(-4);
  expect(late.every(({ relayed }) => !relayed)).toBe(true);
});

test('messages sent before the path times out are lost', () => {
  const { state } = play({ ...CONFIG, messageCount: 60 }, { from: 6000, to: 18_000 });
  const { a, b } = getPeerStates(state);
  expect(b.receivedMessages.length).toBeLessThan(a.sentCount);
  expect(a.sentCount - b.receivedMessages.length).toBeLessThanOrEqual(14);
});

describe('with a peer relay beside B', () => {
  const HARD: PathConfig = { ...CONFIG, a: 'symmetric', b: 'symmetric', hasPeerRelay: true };
  const listRoutes = (events: readonly PathEvent[], sender: string) =>
    messages(events)
      .filter(({ by }) => by === sender)
      .map(({ route }) => route)
      .filter((route, i, all) => route !== all[i - 1]);

  test('two hard NATs move from the relay to it, and cross the internet once', () => {
    const { events } = play(HARD);
    expect(messages(events)).toHaveLength(32);
    for (const side of ['a', 'b'])
      expect(listRoutes(events, side)).toEqual(['relay', 'peer-relay']);
    // Three home links of 2 ms, and one internet link of 40 ms.
    for (const last of messages(events).slice(-2)) expect(last.latency).toBe(46);
  });

  test('a direct path is preferred to it', () => {
    const { events } = play({ ...CONFIG, hasPeerRelay: true });
    for (const side of ['a', 'b']) expect(listRoutes(events, side).at(-1)).toBe('direct');
  });

  test('a network without UDP falls back to the relay, and returns afterwards', () => {
    const { events } = play({ ...HARD, messageCount: 60 }, { from: 6000, to: 18_000 });
    expect(listRoutes(events, 'a')).toEqual(['relay', 'peer-relay', 'relay', 'peer-relay']);
  });
});
