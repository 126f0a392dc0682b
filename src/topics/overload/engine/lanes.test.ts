import { expect, test } from 'vitest';
import { forkBranch, labelFrames, openTimeline } from '#core/timeline.ts';
import { stopScenarios } from '../scenarios/stop.ts';
import type { LanesState } from './lanes.ts';
import { countRecentAnswers, getContents } from './measure.ts';

const twoStops = stopScenarios[0]!;
const timeline = openTimeline(twoStops);
const { frames } = timeline.branches[0]!;

const summarize = ({ traces, now }: LanesState) =>
  traces.map((trace) =>
    getContents(trace, now).queued.map(({ request, number }) => [request.index, number]),
  );

test('every arrival and every second is a stop of its step size', () => {
  const countStops = (size: number) =>
    frames.filter(({ events }) => twoStops.engine.stepSize(events) >= size).length;
  // Fourteen seconds, and the one wake that is not at a whole second.
  expect(countStops(2)).toBe(14 + 1);
  expect(countStops(1)).toBeGreaterThanOrEqual(14 * 28);
  expect(frames.every(({ state }, i) => i === 0 || state.now > frames[i - 1]!.state.now)).toBe(
    true,
  );
});

test('a lever changes nothing before it, and newest first brings the stuck server back', () => {
  const at = labelFrames(twoStops, frames).tipping! + 150;
  const branch = forkBranch(timeline, 0, at, { type: 'lever', lever: 'newest-first' }).branches[1]!;
  expect(summarize(branch.frames[at + 1]!.state)).toEqual(summarize(frames[at]!.state));
  const answers = ({ traces, now }: LanesState) => countRecentAnswers(traces[1]!, now);
  expect(answers(frames.at(-1)!.state)).toBe(0);
  expect(answers(branch.frames.at(-1)!.state)).toBeGreaterThanOrEqual(27);
});
