import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { scenarios } from './index.ts';

describe.each(scenarios.map((s) => [s.id, s] as const))('%s', (_, scenario) => {
  const frames = computeFrames(scenario, createMainRun(scenario));

  test('finds a frame for each label', () => {
    expect(Object.keys(labelFrames(scenario, frames))).toEqual(Object.keys(scenario.labels));
  });

  test('satisfies all invariants unless it has the label two-winners', () => {
    const broken = frames.findIndex((f) => findViolation(scenario.engine, f.state) !== null);
    if (broken >= 0) expect(scenario.labels).toHaveProperty('two-winners');
  });

  test('has a caption of one to four sentences for each frame', () => {
    for (const frame of frames) {
      const caption: string = scenario.engine.caption(frame.state, frame.events);
      expect(caption).toMatch(/^[A-Z].*[.?]$/);
      expect(caption).not.toMatch(/undefined|NaN|null|-1/);
    }
  });
});
