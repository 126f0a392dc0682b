import { expect, test } from 'vitest';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { scenarios } from './index.ts';

test('the followed key is written to tables four times', () => {
  const uniform = scenarios.find((s) => s.id === 'uniform')!;
  const labels = labelFrames(uniform, computeFrames(uniform, createMainRun(uniform)));
  const life = ['key-put', 'key-flushed', 'key-in-level-1', 'key-in-level-2', 'key-rewritten'];
  const at = life.map((label) => labels[label]!);
  expect(at).toEqual(at.toSorted((a, b) => a - b));
});
