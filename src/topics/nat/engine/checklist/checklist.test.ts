import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { type Frame, findViolation } from '#core/engine.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { checklistScenarios } from '../../scenarios/checklist.ts';
import { DEFAULT_ICE_PAIR, type IcePairConfig } from '../ice/pair.ts';
import { getIceAgents } from '../ice/run.ts';
import { runIce } from '../ice/testing/run.ts';
import { DEVICE_KIND_IDS, type DeviceKindId } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import { type ChecklistAction, checklistEngine, isFinished } from './engine.ts';
import { CONFIG_CHANGES, createConfigSchema } from './settings.ts';
import type { ChecklistEvent, ChecklistState } from './types.ts';

type ChecklistFrame = Frame<ChecklistState, ChecklistAction, ChecklistEvent>;

interface Moment {
  readonly state: ChecklistState;
  readonly events: readonly ChecklistEvent[];
}

/** Asserts the invariants, and that the caption is complete. */
function expectSound({ state, events }: Moment): void {
  expect(findViolation(checklistEngine, state)).toBeNull();
  const caption = checklistEngine.caption(state, events);
  expect(caption).toMatch(/^[A-Z].*\.$/s);
  expect(caption).not.toMatch(/undefined|null|NaN|object/);
}

function play(more: Partial<IcePairConfig>, seed = 5): readonly Moment[] {
  const moments: Moment[] = [
    { state: checklistEngine.init({ ...DEFAULT_ICE_PAIR, ...more }, seed), events: [] },
  ];
  while (!isFinished(moments.at(-1)!.state)) {
    moments.push(checklistEngine.step(moments.at(-1)!.state, { type: 'next' }));
  }
  return moments;
}

const eventsOf = <Kind extends ChecklistEvent['kind']>(moments: readonly Moment[], kind: Kind) =>
  moments.flatMap(({ events }) =>
    events.filter((e): e is Extract<ChecklistEvent, { kind: Kind }> => e.kind === kind),
  );

describe.each(checklistScenarios)('$id', (scenario) => {
  test('has all its labels, and no more than 120 frames', () => {
    const frames = computeFrames(scenario, createMainRun(scenario));
    expect(frames.length).toBeLessThan(120);
    expect(Object.keys(labelFrames(scenario, frames))).toEqual(Object.keys(scenario.labels));
    for (const frame of frames) expectSound(frame as Moment);
  });
});

const KINDS = ['none', 'restricted-cone', 'port-restricted-cone', 'symmetric', 'linux'] as const;
const pairs: readonly (readonly [DeviceKindId, DeviceKindId])[] = KINDS.flatMap((a) =>
  KINDS.map((b) => [a, b] as const),
);

test.each(pairs)('%s and %s select the same pairs as a bare ICE run', (a, b) => {
  for (const roles of [DEFAULT_ICE_PAIR.roles, { a: 'controlling', b: 'controlling' } as const]) {
    const { state } = play({ a, b, roles }, 3).at(-1)!;
    const plain = runIce({ ...DEFAULT_ICE_PAIR, a, b, roles }, 3);
    const agents = getIceAgents(state.net);
    for (const side of ['a', 'b'] as const) {
      const selected = agents[side].validList.filter((v) => v.nominated);
      expect(selected).toEqual(plain[side].selected);
      expect(agents[side].role).toBe(plain[side].role);
    }
  }
});

test('every check ends after it was sent', () => {
  for (const [a, b] of pairs) {
    const { checks } = play({ a, b }).at(-1)!.state;
    expect(checks.length).toBeGreaterThan(1);
    for (const { at, result, endedAt } of checks) {
      expect(result === null).toBe(endedAt === null);
      if (endedAt !== null) expect(endedAt).toBeGreaterThan(at);
    }
  }
});

test('the first check of each side is of the highest pair, and a triggered one jumps the queue', () => {
  const moments = play({});
  const checks = eventsOf(moments, 'check');
  for (const side of ['a', 'b'] as const) {
    const first = checks.find((c) => c.side === side)!;
    expect([first.pair.local.type, first.pair.remote.type]).toEqual(['host', 'host']);
    expect(first.why).toEqual({ is: 'highest', behind: 0, thawed: false });
  }
  const triggered = checks.filter(({ why }) => why.is === 'came-in');
  expect(triggered.length).toBeGreaterThan(1);
  expect(triggered.every(({ cause }) => cause === 'triggered')).toBe(true);
});

test('with two components a success thaws the pair of the same foundation', () => {
  const moments = play({ components: 2 });
  for (const moment of moments) expectSound(moment);
  const thawed = eventsOf(moments, 'state').filter((e) => e.cause === 'foundation-succeeded');
  expect(thawed.length).toBeGreaterThan(0);
  const captions = moments.map(({ state, events }) => checklistEngine.caption(state, events));
  expect(captions.some((caption) => /unfreezes .* \(RTCP\).* foundation/.test(caption))).toBe(true);
});

/** Returns a scenario's frames and a lookup by label. */
function loadScenario(id: string) {
  const scenario = checklistScenarios.find((s) => s.id === id)!;
  const frames = computeFrames(scenario, createMainRun(scenario)) as readonly ChecklistFrame[];
  const labels = labelFrames(scenario, frames);
  return { frames, at: (label: string) => frames[labels[label]!]! };
}

const captionOf = ({ state, events }: Moment) => checklistEngine.caption(state, events);

describe('ice-frozen', () => {
  const { frames, at } = loadScenario('ice-frozen');
  test('begins with RTCP frozen, behind RTP of the same foundations', () => {
    for (const { pairs } of Object.values(getIceAgents(at('frozen').state.net))) {
      const frozen = pairs.filter(({ state }) => state === 'Frozen');
      expect(frozen).toHaveLength(2);
      expect(frozen.every(({ component }) => component === 2)).toBe(true);
      for (const { foundation } of frozen) {
        const alike = pairs.filter((p) => p.foundation === foundation);
        expect(alike.map(({ component }) => component)).toEqual([1, 2]);
      }
    }
    expect(captionOf(at('frozen'))).toMatch(/foundation .* 2 are frozen/);
  });
  test('a success thaws the pair of its foundation, and the caption says which and why', () => {
    const { events } = at('thaws');
    const states = events.filter((e) => e.kind === 'state');
    const [won, thawed] = ['answer', 'foundation-succeeded'].map(
      (cause) => states.find((e) => e.cause === cause)!,
    );
    expect([won!.pair.component, won!.to]).toEqual([1, 'Succeeded']);
    expect([thawed!.pair.component, thawed!.to]).toEqual([2, 'Waiting']);
    expect(thawed!.pair.foundation).toBe(won!.pair.foundation);
    expect(thawed!.pair.history.map(({ to }) => to)).toEqual(['Frozen', 'Waiting']);
    const { local, remote } = thawed!.pair;
    expect([local.type, remote.type]).toEqual(['host', 'server-reflexive']);
    expect(captionOf(at('thaws'))).toContain('unfreezes host → srflx (RTCP)');
  });
  test('each component selects a pair after its own nomination delay', () => {
    const selected = eventsOf(frames, 'selected');
    expect(selected.map(({ side, local }) => `${side}${local.component}`)).toEqual([
      'b1',
      'a1',
      'b2',
      'a2',
    ]);
    expect(eventsOf(frames, 'nominates').map(({ hoped }) => hoped)).toEqual([500, 500]);
  });
});

describe('ice-lost-nomination', () => {
  const { frames, at } = loadScenario('ice-lost-nomination');
  const nominations = (frame: ChecklistFrame) =>
    frame.state.checks.filter(({ cause }) => cause === 'nomination');
  test('the check with USE-CANDIDATE is lost, and neither has selected anything', () => {
    expect(at('lost').action).toMatchObject({ type: 'drop' });
    expect(nominations(at('lost'))).toMatchObject([
      { side: 'a', retransmission: 0, result: 'died' },
    ]);
    expect(captionOf(at('lost'))).toMatch(/lost.*nomination/);
    const before = frames.slice(0, at('again').index + 1);
    expect(eventsOf(before, 'selected')).toEqual([]);
    expect(eventsOf(before, 'accepts')).toEqual([]);
  });
  test('it is sent again, and both select the same pair', () => {
    expect(nominations(at('end'))).toMatchObject([
      { retransmission: 0, result: 'died' },
      { retransmission: 1, result: 'answered' },
    ]);
    expect(at('again').state.net.now - at('lost').state.net.now).toBe(500);
    expect(captionOf(at('again'))).toMatch(/nomination.* 500 ms/);
    const { a, b } = getIceAgents(at('end').state.net);
    const [mine, yours] = [a, b].map(({ validList }) => validList.find((v) => v.nominated)!);
    expect([formatEndpoint(mine!.local), formatEndpoint(mine!.remote)]).toEqual([
      formatEndpoint(yours!.remote),
      formatEndpoint(yours!.local),
    ]);
  });
  test('a lost retransmission counts as a plain check once B has the nomination', () => {
    let { state } = at('again');
    const sent = () => state.checks.findLast(({ cause }) => cause === 'nomination')!;
    // Withholds B's response, so that A sends the nomination a third time.
    while (sent().retransmission < 2) {
      const queue = state.net.queue.filter(
        (task) => !('packet' in task && task.packet.payload.is === 'check-answer'),
      );
      state = { ...state, net: { ...state.net, queue } };
      state = checklistEngine.step(state, { type: 'next' }).state;
    }
    const drop = checklistEngine.enabled(state).find(({ type }) => type === 'drop')!;
    const stepped = checklistEngine.step(state, drop);
    expect(stepped.events).toMatchObject([{ kind: 'died', words: null, carried: 'check' }]);
    expect(captionOf(stepped)).toMatch(/lost in transit\.$/);
  });
});

describe('where both begin as controlling', () => {
  test('the agent with the smaller tiebreaker switches roles once', () => {
    const moments = play({ roles: { a: 'controlling', b: 'controlling' } });
    expect(eventsOf(moments, 'role')).toEqual([
      { kind: 'role', side: 'b', role: 'controlled', told: false },
    ]);
    expect(eventsOf(moments, 'refuses').every(({ side }) => side === 'a')).toBe(true);
    expect(eventsOf(moments, 'selected')).toHaveLength(2);
  });
  test('or it is A, where that has the smaller one', () => {
    const roles = { a: 'controlling', b: 'controlling' } as const;
    const moments = play({ roles, tiebreakers: { a: '5', b: '6' } });
    expect(eventsOf(moments, 'role').map(({ side }) => side)).toEqual(['a']);
  });
});

test('without TURN and behind two hard NATs both checklists fail, in words', () => {
  const moments = play({ a: 'symmetric', b: 'symmetric', turn: false });
  for (const moment of moments) expectSound(moment);
  expect(eventsOf(moments, 'selected')).toEqual([]);
  expect(eventsOf(moments, 'failed').length).toBeGreaterThan(0);
});

test('a check that is lost by hand is not answered', () => {
  let state = checklistEngine.init(DEFAULT_ICE_PAIR, 5);
  const drop = () => checklistEngine.enabled(state).find(({ type }) => type === 'drop');
  while (!drop()) state = checklistEngine.step(state, { type: 'next' }).state;
  expect(checklistEngine.describe(state, drop()!)).toMatch(/^Drop B’s check of host → host$/);
  const { events, state: after } = checklistEngine.step(state, drop()!);
  expect(events).toMatchObject([{ kind: 'died', side: 'b' }]);
  expect(after.checks[0]).toMatchObject({ result: 'died' });
  expectSound({ state: after, events });
});

test('whatever is set and lost, checks are paced and both select the same pair (seed 8445)', async () => {
  let selections = 0;
  const kind = fc.constantFrom(...DEVICE_KIND_IDS);
  const settings = fc.record({ a: kind, b: kind, conflict: fc.boolean(), on: fc.boolean() });
  const losses = fc.array(fc.nat(10_000), { minLength: 60, maxLength: 160 });
  await fc.assert(
    fc.property(settings, losses, ({ a, b, ...set }, choices) => {
      const kinds = CONFIG_CHANGES.kind(
        CONFIG_CHANGES.kind(DEFAULT_ICE_PAIR, { side: 'a', kind: a }),
        {
          side: 'b',
          kind: b,
        },
      );
      const config = CONFIG_CHANGES.turn(CONFIG_CHANGES.roles(kinds, set), set);
      expect(v.parse(createConfigSchema(DEFAULT_ICE_PAIR), config)).toEqual(config);
      let state = checklistEngine.init(config, 9);
      for (const choice of choices) {
        const menu = checklistEngine.enabled(state);
        const drops = menu.filter(({ type }) => type === 'drop');
        // Losing a check is rarer than going on.
        const among = choice % 10 === 1 && drops.length > 0 ? drops : menu.slice(0, 1);
        const action = among[choice % among.length];
        if (!action) break;
        expect(checklistEngine.describe(state, action)).not.toMatch(/undefined/);
        const stepped = checklistEngine.step(state, action);
        expectSound(stepped);
        state = stepped.state;
        selections += eventsOf([stepped], 'selected').length;
      }
    }),
    { seed: 8445, numRuns: 40 },
  );
  expect(selections).toBeGreaterThan(40);
});
