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

test('the caption of an expanded pick names the free files in a sentence of their own', () => {
  const uniform = scenarios.find((s) => s.id === 'uniform')!;
  const frames = computeFrames(uniform, createMainRun(uniform));
  const { state, events } = frames[labelFrames(uniform, frames).expansion!]!;
  expect(uniform.engine.caption(state, events)).toMatch(
    /The store merges \d+ files of level 1 with \d+ of level 2\. Of those in level 1, \d+ comes? along for free\.$/,
  );
});
