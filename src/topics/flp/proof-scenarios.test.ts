import { expect, test } from 'vitest';
import { computeFrames, createMainRun, labelFrames } from '../../lab/timeline.ts';
import { isCritical } from './engine/analysis.ts';
import { analysisAt, labelAt } from './engine/run/outlook.ts';
import { nodeAt } from './engine/run/places.ts';
import type { FlpState } from './engine/run/types.ts';
import { proofScenarios } from './proof-scenarios.ts';

function stateAt(id: string, label: string): FlpState {
  const scenario = proofScenarios.find((s) => s.id === id)!;
  const frames = computeFrames(scenario, createMainRun(scenario));
  return frames[labelFrames(scenario, frames)[label]!]!.state as FlpState;
}

test.each([
  ['cube-commit', 'open', 'bivalent'],
  ['cube-wait', 'split', 'zero'],
  ['cube-rounds', 'open', 'bivalent'],
  ['cube-majority', 'open', 'bivalent'],
  ['diamond-rounds', 'closed', 'bivalent'],
  ['hook-commit', 'waiting', 'blocked'],
  ['hook-paxos', 'waiting', 'blocked'],
  ['lens-rounds', 'waits', 'bivalent'],
  ['lens-rounds', 'kept', 'bivalent'],
  ['lens-commit', 'settled', 'one'],
])('%s at %s: %s', (id, label, expected) => {
  const state = stateAt(id, label);
  expect(labelAt(analysisAt(state), state)).toBe(expected);
});

test.each([
  ['hook-commit', 'hook'],
  ['hook-paxos', 'hook'],
  ['lens-commit', 'critical'],
  ['diamond-commit', 'one-process'],
])('%s at %s stands at a critical configuration', (id, label) => {
  const state = stateAt(id, label);
  const analysis = analysisAt(state);
  expect(isCritical(analysis, nodeAt(analysis, state))).toBe(true);
});
