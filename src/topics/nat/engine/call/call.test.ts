import { expect, test } from 'vitest';
import type { EngineAction } from '#core/engine.ts';
import { LAST_ACTION_TICK, TICK_MS } from '#core/live.ts';
import { createDraw } from '#core/random.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { PEER_IDS } from '../pair.ts';
import { getSituation } from './captions.ts';
import { callEngine } from './engine.ts';
import { findHole, hasPicture, isDropping } from './facts.ts';
import { type CallState, IDLE_TIMEOUT_MS } from './types.ts';

type Action = EngineAction<typeof callEngine>;
const SWITCHES: readonly Action[] = [
  { type: 'phone', side: 'a' },
  { type: 'phone', side: 'b' },
  { type: 'network' },
  { type: 'relay' },
];

const start = (seed = 1) =>
  callEngine.init(
    { sends: { a: true, b: false }, isMobile: false, hasRelay: false, offersRelay: true },
    seed,
  );
const act = (state: CallState, ...actions: Action[]) =>
  actions.reduce((before, action) => callEngine.step(before, action).state, state);
const wait = (state: CallState, ms: number) =>
  act(state, ...Array(Math.ceil(ms / TICK_MS)).fill({ type: 'wait' }));

/** Presses random switches at random times, and passes each frame to `check`. */
function playRandomly(seed: number, check: (state: CallState) => void = () => {}): CallState {
  const draw = createDraw(seed);
  let state = start(seed);
  for (let presses = 1 + draw(12); presses > 0; presses -= 1) {
    const pause = Array(draw(3) ? draw(5) : draw(40)).fill({ type: 'wait' });
    for (const action of [...pause, SWITCHES[draw(SWITCHES.length)]!]) {
      state = act(state, action);
      check(state);
    }
  }
  return state;
}

test('after any presses, the call works exactly when the NAT rules allow it', () => {
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= scaleRuns(4000); seed += 1) {
    let state = wait(playRandomly(seed), 5000);
    const { sends, isMobile, hasRelay } = state.settings;
    // RFC 4787: a new port for each destination defeats a filter on the source port, but no relay.
    const hasPath = hasRelay || !isMobile;
    const expected = !hasPath ? 'missed' : hasRelay ? 'relayed' : 'connected';
    for (let i = 0; i < 30; i += 1, state = wait(state, TICK_MS)) {
      const works = PEER_IDS.every((side) => hasPicture(state, side));
      expect(works, `seed ${seed}`).toBe(sends.a && sends.b && hasPath);
      if (sends.a && sends.b) expect(getSituation(state), `seed ${seed}`).toBe(expected);
    }
    outcomes.add(getSituation(state));
  }
  expect([...outcomes]).toEqual(
    expect.arrayContaining(['connected', 'relayed', 'missed', 'dropped', 'closed']),
  );
});

test('at every frame, a caption agrees with the tables of the NATs', () => {
  for (let seed = 1; seed <= scaleRuns(2000); seed += 1) {
    playRandomly(seed, (state) => {
      const { sends, isMobile, hasRelay } = state.settings;
      const [own, friends] = PEER_IDS.map((side) => findHole(state, side));
      const situation = getSituation(state);
      if (situation === 'connected' || situation === 'relayed')
        expect([Boolean(own && friends), hasRelay || !isMobile]).toEqual([true, true]);
      if (situation === 'missed') expect([isMobile, hasRelay]).toEqual([true, false]);
      if (situation === 'one-way') expect(sends.a ? friends : own, `seed ${seed}`).not.toBeNull();
      if (isMobile && !hasRelay) expect(PEER_IDS.some((s) => hasPicture(state, s))).toBe(false);
    });
  }
});

test('the first frame shows the drops, and Send connects the call within two seconds', () => {
  expect(isDropping(start(), 'b')).toBe(true);
  expect(getSituation(wait(act(start(), SWITCHES[1]!), 1750))).toBe('connected');
});

test('Linux keeps a hole open for arriving packets, so only stopping both phones closes it', () => {
  const connected = wait(act(start(), SWITCHES[1]!), 3000);
  const oneWay = wait(act(connected, SWITCHES[1]!), 3 * IDLE_TIMEOUT_MS);
  expect(getSituation(oneWay)).toBe('one-way');
  const stopped = act(oneWay, SWITCHES[0]!);
  expect(getSituation(wait(stopped, IDLE_TIMEOUT_MS - 1000))).toBe('closing');
  expect(getSituation(wait(stopped, IDLE_TIMEOUT_MS + 1250))).toBe('closed');
});

test('the relay’s permission outlasts the longest run', () => {
  let state = act(start(), ...SWITCHES.slice(1));
  while (state.clock.tick < LAST_ACTION_TICK - 1)
    state = act(
      state,
      ...(state.clock.tick % 100 ? [{ type: 'wait' } as const] : [SWITCHES[0]!, SWITCHES[0]!]),
    );
  state = wait(act(state, SWITCHES[0]!, SWITCHES[0]!), 39_000);
  expect(getSituation(state)).toBe('relayed');
});
