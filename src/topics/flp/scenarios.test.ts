import { expect, test } from 'vitest';
import { type AnyFrame, computeFrames, createMainRun } from '../../lab/timeline.ts';
import { flpEngine } from './engine/run/engine.ts';
import { analysisOf } from './engine/run/outlook.ts';
import type { FlpAction, FlpConfig, FlpState } from './engine/run/types.ts';
import { gameView } from './figures/game-view.ts';
import type { FlpFrame } from './figures/scheduler-view.ts';
import { settledIn } from './figures/settled-view.ts';
import { scenarios } from './scenarios.ts';

const named = (id: string) => scenarios.find((s) => s.id === id)!;

test('the adversary’s run is what the adversary plays', () => {
  const config = named('autopilot').config as FlpConfig;
  const analysis = analysisOf(config.protocol, config.inputs);
  const written = framesOf('autopilot').flatMap((f) => f.action ?? []);
  const played: FlpAction[] = [];
  let state = flpEngine.init(config, 0);
  while (played.length < written.length) {
    for (const action of gameView(state, analysis).stage!) {
      played.push(action);
      state = flpEngine.step(state, action).state;
    }
  }
  expect(written).toEqual(played);
  expect(gameView(state, analysis)).toMatchObject({ tone: 'won', label: 'bivalent' });
});

test.each([
  ['lasso', 9],
  ['coin-lasso', 9],
  ['livelock', 6],
])('%s closes a fair loop at step %i', (id, step) => {
  const frame = framesOf(id).find((f) => (f.state as FlpState).steps === step)!;
  expect(gameView(frame.state as FlpState, null).tone).toBe('won');
});

test('a loop that starves a process is refused, with its name', () => {
  const moves = framesOf('livelock').flatMap((f) => f.action ?? []) as FlpAction[];
  let state = flpEngine.init(named('livelock').config as FlpConfig, 0);
  // The same tie, but p0 has not stopped.
  for (const move of moves.filter(({ type }) => type === 'step').slice(0, 6)) {
    state = flpEngine.step(state, move).state;
  }
  const { tone, lines } = gameView(state, null);
  expect(tone).toBe('open');
  expect(lines.join(' ')).toContain('p0 never takes a step.');
});

test('to wait is no loop: somebody has to have moved', () => {
  let state = flpEngine.init(named('wait-all').config as FlpConfig, 0);
  for (const p of [1, 1]) state = flpEngine.step(state, { type: 'step', p, message: null }).state;
  expect(gameView(state, null)).toMatchObject({ title: 'Nobody has decided', loop: [] });
});

test('the step that settled it is found, and what would have settled it the other way', () => {
  const frames = framesOf('hold-back') as readonly FlpFrame[];
  const analysis = analysisOf((named('hold-back').config as FlpConfig).protocol, [1, 1, 1]);
  const settled = settledIn(frames, frames.length - 1, analysis)!;
  expect(settled.at).toBe(3);
  expect(settled.took).toMatchObject({ name: '(p0, ∅)', label: 'zero' });
  // One vote more would not have done it: two were missing.
  expect(settled.other).toBeNull();
});

function framesOf(id: string): readonly AnyFrame[] {
  return computeFrames(named(id), createMainRun(named(id)));
}
