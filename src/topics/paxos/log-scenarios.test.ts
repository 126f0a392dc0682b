import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../lab/timeline.ts';
import { logScenarios } from './log-scenarios.ts';

test('the log in the end: what was lost comes after the gap, and everyone has the same', () => {
  const frames = computeFrames(logScenarios[0]!, createMainRun(logScenarios[0]!));
  for (const member of frames.at(-1)!.state.members) {
    expect(member.known).toEqual(['x=1', 'y=2', 'no-op', 'x=4', 'y=5', 'z=3', 'z=6']);
  }
});
