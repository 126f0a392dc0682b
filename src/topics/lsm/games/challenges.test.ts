import { expect, test } from 'vitest';
import { simEngine } from '../engine/sim/engine.ts';
import { challenges } from './challenges.ts';

/** Released results may use every write that a game allowed then. */
test.each([
  ['lost-answer', 3],
  ['changed-past', 4],
  ['key-returns', 4],
])('%s allows %i writes', (id, writes) => {
  const { scenario, refusalReason } = challenges.find((each) => each.id === id)!;
  const start = simEngine.init(scenario.config, scenario.seed);
  const write = simEngine.enabled(start).find(({ type }) => type === 'operate')!;
  expect(start.seq).toBe(0);
  expect(refusalReason!({ ...start, seq: writes - 1 }, write)).toBeNull();
  expect(refusalReason!({ ...start, seq: writes }, write)).toBe('This game has no more writes.');
});
