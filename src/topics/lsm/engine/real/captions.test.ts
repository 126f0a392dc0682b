import { expect, test } from 'vitest';
import { loadConfig } from '#core/engine.ts';
import { openTimeline } from '#core/timeline.ts';
import { sampleReplayScenario } from '../../scenarios/replay.ts';
import { formatReplayCaption } from './captions.ts';
import type { WindowState } from './window.ts';

const { frames } = openTimeline(await loadConfig(sampleReplayScenario)).branches[0]!;

/** Returns the caption for the first tree with so many files in level 0, all of them due next. */
function describeTreeWith(level0Files: number): string {
  const state = frames
    .map((frame) => frame.state as WindowState)
    .find(({ version }) => version.levels[0]!.length === level0Files)!;
  const nextInputs = state.version.levels[0]!.map(({ number }) => number);
  return formatReplayCaption({ ...state, nextInputs });
}

test('the forecast for a level below its trigger names the condition', () => {
  expect(describeTreeWith(1)).toMatch(/Once level 0 is full, file \d+ goes down a level\.$/);
});

test('the forecast for a full level has no condition', () => {
  expect(describeTreeWith(4)).toMatch(/Files .+ are the next to go down a level\.$/);
});
