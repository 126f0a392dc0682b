import { expect, test } from 'vitest';
import { type AnyFrame, computeFrames, createMainRun } from '#core/timeline.ts';
import { getAnalysis } from '../engine/run/analysis-queries.ts';
import { flpEngine } from '../engine/run/engine.ts';
import type { FlpAction, FlpConfig, FlpState } from '../engine/run/types.ts';
import { findDecidingStep } from '../figures/deciding-step.ts';
import { createGameView } from '../figures/game-view.ts';
import type { FlpFrame } from '../figures/scheduler-view.ts';
import { scenarios } from './index.ts';

const getScenario = (id: string) => scenarios.find((s) => s.id === id)!;

test('the autopilot script matches the computed adversary', () => {
  const config = getScenario('autopilot').config as FlpConfig;
  const analysis = getAnalysis(config.protocol, config.inputs);
  const scriptedActions = getFrames('autopilot').flatMap((f) => f.action ?? []);
  const computedActions: FlpAction[] = [];
  let state = flpEngine.init(config, 0);
  while (computedActions.length < scriptedActions.length) {
    for (const action of createGameView(state, analysis).adversaryActions!) {
      computedActions.push(action);
      state = flpEngine.step(state, action).state;
    }
  }
  expect(scriptedActions).toEqual(computedActions);
  expect(createGameView(state, analysis)).toMatchObject({ tone: 'won', valency: 'bivalent' });
});

test.each([
  ['lasso', 9],
  ['coin-lasso', 9],
  ['livelock', 6],
])('%s closes a fair loop at step %i', (id, step) => {
  const frame = getFrames(id).find((f) => (f.state as FlpState).steps === step)!;
  expect(createGameView(frame.state as FlpState, null).tone).toBe('won');
});

test('a loop that starves a process does not win, and the process is named', () => {
  const moves = getFrames('livelock').flatMap((f) => f.action ?? []) as FlpAction[];
  let state = flpEngine.init(getScenario('livelock').config as FlpConfig, 0);
  // The same tie, but p0 has not stopped.
  for (const move of moves.filter(({ type }) => type === 'step').slice(0, 6)) {
    state = flpEngine.step(state, move).state;
  }
  const { tone, lines } = createGameView(state, null);
  expect(tone).toBe('open');
  expect(lines.join(' ')).toContain('p0 never takes a step.');
});

test('no-op steps do not count as a loop', () => {
  let state = flpEngine.init(getScenario('wait-all').config as FlpConfig, 0);
  for (const p of [1, 1]) state = flpEngine.step(state, { type: 'step', p, message: null }).state;
  expect(createGameView(state, null)).toMatchObject({ title: 'Nobody has decided', loop: [] });
});

test('finds the deciding step and checks for an alternative', () => {
  const frames = getFrames('hold-back') as readonly FlpFrame[];
  const analysis = getAnalysis((getScenario('hold-back').config as FlpConfig).protocol, [1, 1, 1]);
  const decidingStep = findDecidingStep(frames, frames.length - 1, analysis)!;
  expect(decidingStep.frameIndex).toBe(3);
  expect(decidingStep.event).toMatchObject({ name: '(p0, ∅)', valency: 'zero' });
  // One more vote would not have committed: two were missing.
  expect(decidingStep.alternative).toBeNull();
});

function getFrames(id: string): readonly AnyFrame[] {
  return computeFrames(getScenario(id), createMainRun(getScenario(id)));
}

test('only the first decision of a game is captioned as the loss', () => {
  const listLosses = (id: string) =>
    getFrames(id).flatMap(({ index, state, events }) =>
      getScenario(id).engine.caption(state, events).includes('you have lost') ? [index] : [],
    );
  expect(['hold-back', 'last-vote', 'disagree'].map(listLosses)).toEqual([[4], [4], []]);
});

test('no caption uses the paper’s notation of events', () => {
  const captions = ['slow-or-dead', 'false-suspicion', 'hatch-deadlines'].flatMap((id) =>
    getFrames(id).map(({ state, events }) => getScenario(id).engine.caption(state, events)),
  );
  expect(captions.filter((caption) => /\(p\d, /.test(caption))).toEqual([]);
});
