import { expect, test } from 'vitest';
import { findLabelledFrame } from '#core/testing/labelled-frame.ts';
import { type AnyFrame, computeFrames, createMainRun } from '#core/timeline.ts';
import { findLasso, type Lasso } from '../engine/lasso.ts';
import { getAnalysis, getRunAnalysis, getStateValency } from '../engine/run/analysis-queries.ts';
import { findCycle } from '../engine/run/cycle.ts';
import { flpEngine } from '../engine/run/engine.ts';
import { getProtocol } from '../engine/run/rules.ts';
import type { FlpAction, FlpConfig, FlpFrame, FlpState } from '../engine/run/types.ts';
import { listEvents, planStage } from '../figures/endless/fairness-view.ts';
import { simulator } from '../simulator.ts';
import { scenarios } from './index.ts';
import { votingScenarios } from './voting.ts';

const getScenario = (id: string) => [...scenarios, ...votingScenarios].find((s) => s.id === id)!;

test('the autopilot script matches the computed adversary', () => {
  const config = getScenario('autopilot').config as FlpConfig;
  const analysis = getAnalysis(config.protocol, config.inputs);
  const scriptedActions = getFrames('autopilot').flatMap((f) => f.action ?? []);
  const computedActions: FlpAction[] = [];
  let state = flpEngine.init(config, 0);
  while (computedActions.length < scriptedActions.length) {
    for (const action of planStage(state, analysis)) {
      computedActions.push(action);
      state = flpEngine.step(state, action).state;
    }
  }
  expect(scriptedActions).toEqual(computedActions);
  expect(findLoop(state)?.violations).toEqual([]);
  expect(getStateValency(analysis, state)).toBe('bivalent');
});

test.each([
  ['lasso', 9],
  ['coin-lasso', 9],
  ['livelock', 6],
])('%s closes a fair loop at step %i', (id, step) => {
  const frame = getFrames(id).find((f) => (f.state as FlpState).steps === step)!;
  expect(findLoop(frame.state)).toMatchObject({ rounds: 1, violations: [] });
});

test('a loop that starves a process is not fair', () => {
  const moves = getFrames('livelock').flatMap((f) => f.action ?? []) as FlpAction[];
  let state = flpEngine.init(getScenario('livelock').config as FlpConfig, 0);
  // The same tie, but p0 has not stopped.
  for (const move of moves.filter(({ type }) => type === 'step').slice(0, 6)) {
    state = flpEngine.step(state, move).state;
  }
  expect(findLoop(state)?.violations).toEqual([{ kind: 'no-step', p: 0 }]);
});

test('no-op steps do not count as a loop', () => {
  let state = flpEngine.init(getScenario('lasso').config as FlpConfig, 0);
  for (const p of [1, 1, 1])
    state = flpEngine.step(state, { type: 'step', p, message: null }).state;
  expect(findCycle(state)).toBeNull();
});

test('each round of the fair loop delivers all 12 messages, stays bivalent and repeats the first', () => {
  const frames = getFrames('fair-loop') as readonly FlpFrame[];
  const analysis = getRunAnalysis(frames[0]!.state);
  for (const start of [3, 15, 27])
    expect(findCycle(frames[start + 12]!.state)).toMatchObject({ start, rounds: 1 });
  for (const { state } of frames) expect(getStateValency(analysis, state)).toBe('bivalent');
  expect(frames.at(-1)!.state.buffer.every(({ message }) => message.startsWith('R4'))).toBe(true);
});

const getState = (id: string, label: string): FlpState =>
  findLabelledFrame<FlpFrame>(scenarios, id, label).frame.state;

test('the bank has the same state whether the hall is slow or has crashed', () => {
  const [slow, crashed] = [getState('slow-hall', 'waiting'), getState('crashed-hall', 'waiting')];
  expect([slow.stopped[2], crashed.stopped[2]]).toEqual([false, true]);
  expect(slow.localStates[0]).toEqual(crashed.localStates[0]);
});

test('the captions of the purchase name its parties', () => {
  for (const { state, events } of getFrames('slow-hall').slice(1) as readonly FlpFrame[]) {
    const caption = flpEngine.caption(state, events);
    expect(caption).toMatch(/^The (bank|shop|hall)/);
    expect(caption).not.toMatch(/p\d/);
  }
});

test.each([
  ['all-wait', 'stopped', 'blocked'],
  ['ordinary-round', 'proposed', 'zero'],
  ['two-survivors', 'reported', 'one'],
])('the prediction of %s holds for every schedule from “%s”', (id, label, valency) => {
  const state = getState(id, label);
  expect(state.localStates.map(({ output }) => output)).toEqual([null, null, null]);
  expect(getStateValency(getRunAnalysis(state), state)).toBe(valency);
});

test('the well-known cases are two-phase commit that blocks, and Ben-Or with a fixed coin', () => {
  expect(simulator.presets.filter((id) => getScenario(id).citation)).toEqual(['all-wait', 'lasso']);
  const [blocked, looping] = [getState('all-wait', 'waiting'), getState('lasso', 'twice')];
  expect([blocked.inputs, blocked.stopped]).toEqual([
    [1, 1, 1],
    [true, false, false],
  ]);
  expect(getStateValency(getRunAnalysis(blocked), blocked)).toBe('blocked');
  expect(looping.stopped).not.toContain(true);
  expect(findCycle(looping)).toMatchObject({ rounds: 1 });
  for (const { localStates } of [blocked, looping])
    expect(localStates.map(({ output }) => output)).toEqual([null, null, null]);
});

function findLoop(state: FlpState): Lasso | null {
  const crashed = state.stopped.flatMap((hasCrashed, p) => (hasCrashed ? [p] : []));
  return findLasso(getProtocol(state.config.protocol), state.inputs, listEvents(state), crashed);
}

function getFrames(id: string): readonly AnyFrame[] {
  return computeFrames(getScenario(id), createMainRun(getScenario(id)));
}

test('no caption uses the paper’s notation of events', () => {
  const captions = ['slow-or-dead', 'false-suspicion', 'hatch-deadlines'].flatMap((id) =>
    getFrames(id).map(({ state, events }) => getScenario(id).engine.caption(state, events)),
  );
  expect(captions.filter((caption) => /\(p\d, /.test(caption))).toEqual([]);
});

test('Step goes on after a move of the reader’s, but a script ends where it does', () => {
  const duel = scenarios.find(({ id }) => id === 'paxos-duel')!;
  const frames = computeFrames(duel, createMainRun(duel));
  expect(duel.continuation?.(frames.at(-1)!.state)).toBeNull();
  let { state } = duel.engine.step(frames[0]!.state, { type: 'step', p: 1, message: null });
  for (let action = duel.continuation!(state); action; action = duel.continuation!(state))
    state = duel.engine.step(state, action).state;
  expect(state.localStates).not.toContainEqual(expect.objectContaining({ output: null }));
});
