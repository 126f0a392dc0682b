import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { logScenarios } from './log.ts';

test('all members end with the same log, with the lost command after the gap', () => {
  const frames = computeFrames(logScenarios[0]!, createMainRun(logScenarios[0]!));
  for (const member of frames.at(-1)!.state.members) {
    expect(member.learned).toEqual(['x=1', 'y=2', 'no-op', 'x=4', 'y=5', 'z=3', 'z=6']);
  }
});
