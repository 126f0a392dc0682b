import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { LEVER_IDS, type LeverId } from '../engine/levers.ts';
import { countCohorts } from '../engine/measure.ts';
import { challenges } from './challenges.ts';
import days from './days.json' with { type: 'json' };
import { countLostOnCall, LOCKED_LEVERS, playPlan } from './on-call.ts';
import { findShortestStops, stopGameEngine } from './shortest-stop.ts';

test.each(challenges)('the par of $id is the least that a search finds', async (challenge) => {
  expect(await searchPar(challenge)).toBe(challenge.par);
});

test('on day 1 a stop of 0.9 s is fatal at three moments, and at 12.0 s it takes 1.2', () => {
  expect(runToEnd(findShortestStops(1)).map(({ tenths }) => tenths)).toEqual([9, 9, 9]);
  const isFatal = (tenths: number) =>
    stopGameEngine.step(stopGameEngine.init(null, 1), { type: 'stop', at: 12_000, tenths }).state
      .isFatal;
  expect([11, 12].map(isFatal)).toEqual([false, true]);
});

/** Number of seeds among which the days are sought. */
const SEARCHED_SEEDS = 100;

test(THOROUGH ? 'the days are all seeds with that par' : 'the last day has that par', {
  timeout: 600_000,
}, async () => {
  const { par } = challenges.find(({ id }) => id === 'shortest-stop')!;
  const listIfPar = (day: number) => {
    const stops = runToEnd(findShortestStops(day));
    return stops[0]?.tenths === par ? [[day, stops.length]] : [];
  };
  if (!THOROUGH) return expect(days.slice(-1)).toEqual(listIfPar(days.at(-1)![0]!));
  expect(days).toEqual(Array.from({ length: SEARCHED_SEEDS }, (_, i) => i + 1).flatMap(listIfPar));
});

test('of the plain levers only a short queue works alone, and it loses some 170', () => {
  const isBack = (lever: LeverId) => {
    const { arrived, answered } = countCohorts(playPlan([lever]), 1000).at(-2)!;
    return answered === arrived;
  };
  expect(LEVER_IDS.filter(isBack)).toEqual(['short-line', ...LOCKED_LEVERS]);
  // Another program counted 169; the count varies by a few with the instant of the press.
  expect(Math.abs(countLostOnCall(playPlan(['short-line'])) - 169)).toBeLessThanOrEqual(3);
  expect(countLostOnCall(playPlan(['restart', 'short-line']))).toBe(0);
});
