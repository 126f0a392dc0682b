import { expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { getStateAt } from '../../kit/testing/frames.ts';
import {
  type BalancerConfig,
  type BalancerState,
  getLongestQueue,
  observe,
  START_MS,
} from './engine.ts';
import {
  COUNTS,
  type Counts,
  LONG_RUN,
  listArrivals,
  POLICIES,
  type Policy,
  simulate,
} from './model.ts';
import piece from './piece.ts';
import { type Summary, summarize } from './testing/summary.ts';

const { version, runs } = loadRecording<{ version: string; runs: (BalancerConfig & Summary)[] }>(
  new URL('testing/recordings/nginx.json', import.meta.url),
);

const arrivals = listArrivals(LONG_RUN);
const cache = new Map<string, Summary>();

function getSummary(policy: Policy, counts: Counts, isFailing = false): Summary {
  const key = [policy, isFailing, policy === 'least' || policy === 'two' ? counts : ''].join();
  if (!cache.has(key))
    cache.set(key, summarize(simulate(policy, counts, arrivals, () => isFailing)));
  return cache.get(key)!;
}

test.each(runs)('$policy, $counts counts, failing $isFailing: as in nginx', (run) => {
  const { mean, p99, firstShare } = getSummary(run.policy, run.counts, run.isFailing);
  expect(version).toContain('nginx/1.22');
  // nginx draws its two choices with other random numbers.
  const tolerance = run.policy === 'two' ? 0.05 : 1e-9;
  expect(Math.abs(mean / run.mean - 1)).toBeLessThan(tolerance);
  expect(Math.abs(p99 / run.p99 - 1)).toBeLessThan(tolerance);
  expect(Math.abs(firstShare - run.firstShare)).toBeLessThan(tolerance / 5);
});

test('the random policy has the mean latency of an M/M/1 queue at 80% utilization', () => {
  const { mean } = summarize(simulate('random', 1000, listArrivals(150_000), () => false));
  expect(Math.abs(mean / (100 / (1 - 0.8)) - 1)).toBeLessThan(0.05);
});

test('summaries.json has the results of the long runs, which are too slow for a page', async () => {
  const summarizeCounts = (policy: Policy) =>
    COUNTS.map((counts) => {
      const failedPercent = Math.round(1000 * getSummary(policy, counts, true).firstShare) / 10;
      return [counts, { p99: Math.round(getSummary(policy, counts).p99), failedPercent }];
    });
  const table = POLICIES.map((policy) => [policy, Object.fromEntries(summarizeCounts(policy))]);
  const text = `${JSON.stringify(Object.fromEntries(table), null, 2)}\n`;
  await expect(text).toMatchFileSnapshot('summaries.json');
});

test('the text has the numbers of the long runs', () => {
  const settings = [
    ['round-robin', 'live'],
    ['least', 'live'],
    ['least', 1000],
    ['random', 'live'],
    ['two', 1000],
    ['two', 'live'],
    ['least', 'local'],
    ['two', 'local'],
  ] as const;
  const latencies = settings.map(([policy, counts]) => getSummary(policy, counts).p99);
  expect(latencies.map(Math.round)).toEqual([1249, 588, 6176, 2499, 1554, 770, 995, 1037]);
  expect(getSummary('two', 250).p99).toBeLessThan(getSummary('round-robin', 250).p99);
  expect(getSummary('least', 'live', true).firstShare).toBeCloseTo(1 / 3, 2);
  // A server is one of two different candidates for a quarter of the requests.
  expect(getSummary('two', 'live', true).firstShare).toBeLessThan(2 / 8);
});

test('with stale counts, least request sends all 60 requests of a second to server 6', () => {
  const state = getStateAt<BalancerState>(piece, 'load-balancing', 'herd');
  const { sent, seen } = observe(state, state.now);
  expect(sent.map(({ server }) => server + 1)).toEqual(Array(60).fill(6));
  expect(seen).toEqual(sent[0]!.seen);
});

test('the longest queue counts the requests that one server has at the same time', () => {
  const create = (server: number, from: number, to: number) => ({
    server,
    at: START_MS + from,
    startedAt: START_MS + from,
    endedAt: START_MS + to,
    candidates: [],
    seen: [],
    isFailed: false,
  });
  expect(
    getLongestQueue([
      create(0, -9, -1),
      create(0, -5, 20),
      create(1, 5, 50),
      create(0, 10, 30),
      create(0, 25, 40),
    ]),
  ).toBe(2);
});

test('two choices wins with recent counts, and is always within a third of the best', () => {
  const getSlowdown = (policy: Policy, counts: Counts) =>
    getSummary(policy, counts).p99 /
    Math.min(...POLICIES.map((each) => getSummary(each, counts).p99));
  expect(getSlowdown('two', 250)).toBe(1);
  expect(getSummary('two', 250).p99).toBeCloseTo(966, 0);
  expect(getSummary('least', 250).p99).toBeCloseTo(1941, 0);
  for (const counts of COUNTS) expect(getSlowdown('two', counts)).toBeLessThan(4 / 3);
  expect(getSlowdown('least', 1000)).toBeCloseTo(5, 0);
});
