import { describe, expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { openTimeline } from '#core/timeline.ts';
import { countSlowPages, type FanOutState, getMedianPage } from '../engine/fan-out.ts';
import { type FleetState, isStorm } from '../engine/fleet.ts';
import type { LanesState } from '../engine/lanes.ts';
import { listLatencies } from '../engine/latency.ts';
import { HALF_LOAD, tailScenarios } from './tail.ts';

/** Returns the last state of a scenario, with its own configuration or the given one. */
function runScenario<State>(id: string, config?: unknown): State {
  const scenario = tailScenarios.find((each) => each.id === id)!;
  const { branches } = openTimeline(config ? withCustomConfig(scenario, config) : scenario);
  return branches[0]!.frames.at(-1)!.state;
}

describe('a page of parallel calls', () => {
  test.each([1, 10, 100, 200])('of %i has a slow call with probability 1 − 0.99ⁿ', (calls) => {
    const state = runScenario<FanOutState>('one-page', { calls });
    const expected = 1 - 0.99 ** calls;
    const deviation = Math.sqrt((expected * (1 - expected)) / state.pageCount);
    const error = countSlowPages(state) / state.pageCount - expected;
    expect(Math.abs(error)).toBeLessThan(3 * deviation);
  });

  test('of 100 has the call’s p99.3 as its median, and its p99.99 as its p99', () => {
    const state = runScenario<FanOutState>('one-page');
    // Survival function of the two exponential distributions that a call is drawn from.
    const getSlowerShare = (ms: number) => 0.99 * Math.exp(-ms / 10) + 0.01 * Math.exp(-ms / 200);
    expect(getSlowerShare(state.callSummary.p99)).toBeCloseTo(0.01, 3);
    expect(getSlowerShare(getMedianPage(state))).toBeCloseTo(0.007, 3);
    expect(getSlowerShare(state.pageTimes.toSorted((a, b) => a - b)[990]!)).toBeCloseTo(0.0001, 4);
    expect(state.now).toBe(Math.max(...state.firstCalls));
  });
});

test.each([
  ['server', [20 + 10, 20 + 10]],
  ['question', [200, 200 + 10 - 60]],
])('the race with a slow %s has the response times %j', (cause, expected) => {
  const { traces } = runScenario<LanesState>('second-try', { cause });
  expect(listLatencies(traces[0]!)).toEqual(expected);
  expect(traces[0]!.attempts.filter(({ isCompleted }) => isCompleted)).toHaveLength(4);
});

describe('twenty servers', () => {
  const getResult = (id: string, config?: unknown) =>
    runScenario<FleetState>(id, config).samples.at(-1)!;

  test('at half load have a p99 of 30 ms instead of 200, for 1.1 % more tries', () => {
    const { hedged, unhedged, copyShare } = getResult('twenty-servers');
    expect([unhedged.p99, hedged.p99, hedged.max].map(Math.round)).toEqual([200, 30, 200]);
    expect(Math.abs(copyShare - 0.011)).toBeLessThan(0.002);
  });

  test('have no answer later than 30 ms if a copy is never slow and finds no queue', () => {
    const { hedged } = getResult('twenty-servers', {
      ...HALF_LOAD,
      load: 20,
      isCopyNeverSlow: true,
    });
    expect(hedged.max).toBeCloseTo(20 + 10);
  });

  test('at 70 % load end in a storm, unless the loser is cancelled', () => {
    expect(isStorm(getResult('hedging-storm'))).toBe(true);
    const { hedged } = getResult('hedging-storm', { ...HALF_LOAD, load: 70, cancelsLoser: true });
    expect(hedged.p99).toBeCloseTo(30);
  });
});
