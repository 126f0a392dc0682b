import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { flpEngine } from './engine.ts';
import { listDeadlines, type ModelExtension } from './extensions.ts';
import { countOutcomes } from './outcome-counts.ts';
import type { FlpAction, FlpConfig, FlpState } from './types.ts';

const threePhase = { name: 'three-phase-commit-timeout', processes: 3 } as const;
const paxos = { name: 'paxos', processes: 3, ballots: 2 } as const;
const coin = { name: 'majority-rounds', processes: 3, tie: 'coin', lead: 3 } as const;

const createConfig = (protocol: FlpConfig['protocol'], extension: ModelExtension): FlpConfig => ({
  protocol,
  inputs: protocol.name === 'paxos' ? [1, 0, 0] : [1, 1, 1],
  faults: 1,
  hatch: extension,
});

describe('exhaustive outcomes with one crash', () => {
  test('three-phase commit disagrees, and with deadlines neither disagrees nor waits', () => {
    const before = countOutcomes(threePhase, [1, 1, 1], null);
    expect(before.conflicted).toBeGreaterThan(0);
    const after = countOutcomes(threePhase, [1, 1, 1], 'deadlines');
    expect(after).toMatchObject({ conflicted: 0, blocked: 0 });
    expect(after.configurations).toBeLessThan(before.configurations);
  });

  test('a detector does not fix three-phase commit: messages of a crashed process may be in flight', () => {
    expect(countOutcomes(threePhase, [1, 1, 1], 'detector').conflicted).toBeGreaterThan(0);
  });

  test('two-phase commit blocks on its coordinator with or without extensions', () => {
    const commit = { name: 'two-phase-commit-timeout', processes: 3 } as const;
    for (const extension of [null, 'deadlines', 'detector'] as const) {
      const { conflicted, blocked } = countOutcomes(commit, [1, 1, 1], extension);
      expect([conflicted, blocked > 0]).toEqual([0, true]);
    }
  });

  test('the ballots of Paxos run out, and with a detector they do not', () => {
    expect(countOutcomes(paxos, [1, 0, 0], null).blocked).toBeGreaterThan(0);
    for (const inputs of [
      [1, 0, 0],
      [0, 1, 1],
      [0, 0, 1],
    ] as const) {
      expect(countOutcomes(paxos, inputs, 'detector')).toMatchObject({ conflicted: 0, blocked: 0 });
    }
  });

  test('terminal configurations are decided or blocked', () => {
    const { terminal, decided, blocked } = countOutcomes(paxos, [1, 0, 0], null);
    expect(decided + blocked).toBe(terminal);
  });
});

describe('interactive runs', () => {
  test.each([
    ['deadlines', threePhase],
    ['detector', paxos],
  ] as const)(
    'with %s there is always a step to take, no deadline passes, and all that live decide',
    async (extension, protocol) => {
      await fc.assert(
        fc.property(fc.array(fc.nat(), { minLength: 60, maxLength: 60 }), (choices) => {
          let state = flpEngine.init(createConfig(protocol, extension), 1);
          for (const spec of choices) {
            const changing = listEffectiveActions(state);
            const last = changing.length === 0;
            const actions = last ? flpEngine.enabled(state) : changing;
            expect(actions.length).toBeGreaterThan(0);
            state = flpEngine.step(state, actions[spec % actions.length]!).state;
            if (extension === 'deadlines')
              for (const deadline of listDeadlines(state))
                expect(deadline.stepsLeft).toBeGreaterThan(0);
            if (last) break;
          }
          const undecided = state.localStates.filter(
            (l, p) => l.output === null && !state.stopped[p],
          );
          expect(undecided).toEqual([]);
          expect(flpEngine.invariants.agreement!(state)).toBe(null);
        }),
      );
    },
  );

  test('a false suspicion is refused, naming the message in flight', () => {
    let state = flpEngine.init(createConfig(threePhase, 'deadlines'), 1);
    const moves = [
      [1, null],
      [0, 'V1'],
      [2, null],
      [0, 'V1'],
      [1, 'P'],
    ] as const;
    for (const [p, message] of moves)
      state = flpEngine.step(state, { type: 'step', p, message }).state;
    expect(flpEngine.refusalReason(state, { type: 'step', p: 2, message: null })).toContain(
      'A message to p2 is on its way',
    );
  });

  test('a step that would miss a deadline is refused, naming the deadline', () => {
    let state = flpEngine.init({ ...createConfig(threePhase, 'deadlines'), inputs: [1, 1, 0] }, 1);
    // p2 votes no and has nothing to do any more, while the others have not begun.
    const idle: FlpAction = { type: 'step', p: 2, message: null };
    const reasons = Array.from({ length: 6 }, () => {
      const reason = flpEngine.refusalReason(state, idle);
      if (reason === null) state = flpEngine.step(state, idle).state;
      return reason;
    });
    expect(reasons.at(-1)).toContain('within');
  });

  test('a delivery meets the deadline of one of two equal messages only', () => {
    const start = flpEngine.init(createConfig(threePhase, 'deadlines'), 1);
    const vote = { to: 0, message: 'V1', sent: 1 };
    const buffer = [1, 2].map((from) => ({ ...vote, id: from, from }));
    const state = { ...start, buffer, steps: 6, firstStep: [1, 1, 1] };
    expect(flpEngine.refusalReason(state, { type: 'step', p: 0, message: 'V1' })).toContain(
      'has to reach p0 within one step',
    );
  });

  test('the second ballot may not begin while the owner of the first lives', () => {
    let state = flpEngine.init(createConfig(paxos, 'detector'), 1);
    const start: FlpAction = { type: 'step', p: 1, message: null };
    expect(flpEngine.refusalReason(state, start)).toContain('p0 is alive');
    state = flpEngine.step(state, { type: 'stop', p: 0 }).state;
    expect(flpEngine.refusalReason(state, start)).toBe(null);
  });
});

test('a fair coin is tossed by the engine, and gives 0 and 1 about equally often', () => {
  const toss = [
    [0, null],
    [1, null],
    [2, null],
    [0, 'R1 1'],
    [1, 'R1 1'],
  ] as const;
  let ones = 0;
  const SEEDS = 400;
  for (let seed = 0; seed < SEEDS; seed += 1) {
    let state = flpEngine.init({ ...createConfig(coin, 'fair-coin'), inputs: [0, 0, 1] }, seed);
    for (const [p, message] of toss)
      state = flpEngine.step(state, { type: 'step', p, message }).state;
    state = flpEngine.step(state, { type: 'step', p: 0, message: 'P1 ⊥' }).state;
    ones += state.history!.coins === '1' ? 1 : 0;
    expect(state.history!.coins).toHaveLength(1);
  }
  expect(Math.abs(ones - SEEDS / 2)).toBeLessThan(50);
});

/** Steps that change something, and stops. */
function listEffectiveActions(state: FlpState): readonly FlpAction[] {
  return flpEngine.enabled(state).filter((action) => {
    if (action.type !== 'step') return action.type === 'stop';
    const next = flpEngine.step(state, action).state;
    return (
      next.buffer.length !== state.buffer.length ||
      next.localStates[action.p] !== state.localStates[action.p]
    );
  });
}
