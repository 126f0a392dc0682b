import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { sampleCases, THOROUGH, thoroughOnly } from '#core/testing/thorough.ts';
import { createDraw, toExponential } from './chance.ts';
import { type FleetConfig, getCopyShare, toFleetSettings } from './fleet.ts';
import { listLatencies, summarizeLatencies } from './latency.ts';
import type { Settings } from './settings.ts';
import { simulate } from './simulation.ts';
import { NEVER } from './trace.ts';

/** Expected values are from formulas, or from an independent implementation of the same model. */

/** Simulates about `count` requests. */
function measure(settings: Omit<Settings, 'until'>, count: number, seed = 1) {
  const trace = simulate({ ...settings, until: (1000 * count) / settings.rate }, seed);
  const latencies = listLatencies(trace);
  const copyShare = getCopyShare(trace, -1, NEVER);
  return { ...summarizeLatencies(latencies), trace, latencies, copyShare };
}

function expectNear(actual: number, expected: number, tolerance: number): void {
  expect(actual).toBeGreaterThan(expected * (1 - tolerance));
  expect(actual).toBeLessThan(expected * (1 + tolerance));
}

/** Two servers with so many workers that no try is queued. */
const NO_QUEUES = { servers: 2, workers: 1000, rate: 100 };
const EXPONENTIAL = { mean: 10, shape: 'exp' } as const;

test('the mean of ten servers’ p99 is 134 ms, and the p99 of their callers 461 ms', () => {
  const servers = [...Array(9).fill(10), 200].map((mean, seed) =>
    measure({ ...NO_QUEUES, work: { mean, shape: 'exp' } }, 10_000, seed),
  );
  // The exact values are 29 · ln 100 and 200 · ln 10.
  expectNear(servers.reduce((sum, { p99 }) => sum + p99, 0) / 10, 134, 0.05);
  expectNear(summarizeLatencies(servers.flatMap(({ latencies }) => latencies)).p99, 461, 0.05);
});

test('without queues S(h) are sent twice, and S(t) · S(t − h) take longer than t', () => {
  const settings = { ...NO_QUEUES, work: EXPONENTIAL, hedge: { after: 10 } };
  const { latencies, copyShare } = measure(settings, 40_000);
  const getSurvival = (ms: number) => Math.min(1, Math.exp(-ms / 10));
  expectNear(copyShare, getSurvival(10), 0.03);
  for (const ms of [5, 15, 20, 25]) {
    const share = latencies.filter((latency) => latency > ms).length / latencies.length;
    expectNear(share, getSurvival(ms) * getSurvival(ms - 10), 0.1);
  }
});

test.each([0.3, 0.4])('sending everything twice helps only below a load of 1/3: %f', (load) => {
  const settings = { servers: 20, workers: 1, work: EXPONENTIAL, rate: 2000 * load };
  const once = measure(settings, 60_000).mean;
  const twice = measure({ ...settings, hedge: { after: 0 } }, 60_000).mean;
  expectNear(once, 10 / (1 - load), 0.03);
  expectNear(twice, 10 / (2 * (1 - 2 * load)), 0.1);
  expect(twice < once).toBe(load < 1 / 3);
});

describe('twenty servers of which one try in a hundred is slow', () => {
  const COUNT = 100_000;
  const measureFleet = (change: Partial<FleetConfig>, isHedged: boolean, seed = 1) => {
    const config: FleetConfig = {
      load: 80,
      routing: 'least',
      correlation: 0,
      cancelsLoser: false,
      isCapped: false,
      isCopyNeverSlow: false,
      ...change,
    };
    return measure(toFleetSettings(config, isHedged), COUNT, seed);
  };
  const POLICIES = {
    random: [{ routing: 'random' }, false],
    least: [{}, false],
    hedged: [{}, true],
    cancelled: [{ cancelsLoser: true }, true],
  } as const;
  /** Mean and p99 by load and policy; `null` for a collapse. */
  const TABLE = {
    10: { random: [14, 200], least: [12, 200], hedged: [10, 30], cancelled: [10, 30] },
    50: { random: [33, 243], least: [12, 200], hedged: [10, 30], cancelled: [10, 30] },
    60: { random: [43, 324], least: [12, 200], hedged: [10, 30], cancelled: [10, 30] },
    70: { random: [60, 395], least: [13, 200], hedged: null, cancelled: [11, 30] },
    80: { random: [94, 548], least: [14, 200], hedged: null },
    90: { random: [189, 970], least: [19, 202], hedged: null, cancelled: null },
  };
  const cells = Object.entries(TABLE).flatMap(([load, row]) =>
    Object.entries(row).map(([policy, cell]) => [Number(load), policy, cell] as const),
  );
  /** Relative variation between seeds of the values that depend on long queues. */
  const NOISE = 0.2;
  const seeds = range(1, 11);
  /** Seeds in which over 1 % of first tries are slow. In the others the p99 misses the slow tries. */
  const slowSeeds = seeds.filter((seed) => {
    const draw = createDraw(seed);
    return range(COUNT).filter((request) => draw('slow', request) < 0.01).length > 0.0101 * COUNT;
  });

  test.each(sampleCases(cells))('at %i percent load, %s: %j', (load, policy, cell) => {
    const [change, isHedged] = POLICIES[policy as keyof typeof POLICIES];
    // A collapse starts at a random time, so the median of three runs is compared.
    const runs = slowSeeds.slice(0, 3).map((seed) => {
      const { mean, p99, copyShare, trace } = measureFleet({ load, ...change }, isHedged, seed);
      expect(trace.requests.every(({ isAnswered }) => isAnswered)).toBe(true);
      return { mean, p99, copyShare };
    });
    const { mean, p99, copyShare } = runs.toSorted((a, b) => a.mean - b.mean)[1]!;
    if (!cell) {
      expect(copyShare).toBeGreaterThan(0.5);
      expect(mean).toBeGreaterThan(200);
    } else if (cell[1] === 200 || cell[1] === 30) {
      expect(Math.round(p99)).toBe(cell[1]);
      expect(Math.abs(mean - cell[0]!)).toBeLessThan(1);
    } else {
      expectNear(mean, cell[0]!, NOISE);
      expectNear(p99, cell[1]!, NOISE);
    }
  });

  if (THOROUGH)
    test('at 80 percent load, cancelled: 12 and 33 are in the range of seeds', () => {
      const runs = seeds.map((seed) => {
        const { mean, p99 } = measureFleet({ cancelsLoser: true }, true, seed);
        return { mean, p99: Math.round(p99) };
      });
      for (const { mean } of runs) expectNear(mean, 12, NOISE);
      expect(Math.min(...runs.map(({ p99 }) => p99))).toBeLessThanOrEqual(33);
      expect(Math.max(...runs.map(({ p99 }) => p99))).toBeGreaterThanOrEqual(33);
    });

  test('the better of two servers gives a mean of 25 ms and a p99 of 210 at 80 % load', () => {
    const { mean, p99 } = measureFleet({ routing: 'two' }, false);
    expectNear(mean, 25, 0.05);
    expectNear(p99, 210, 0.05);
  });

  test('a cap of 5 % on copies prevents the collapse at 80 % load', () => {
    const { mean, p99, copyShare } = measureFleet({ routing: 'random', isCapped: true }, true);
    expect(copyShare).toBeCloseTo(0.05, 3);
    expectNear(mean, 115, NOISE);
    expectNear(p99, 584, NOISE);
  });

  test.each([30, ...thoroughOnly(10, 40, 50)])(
    'shared slowness leaves no gain at %i percent',
    (load) => {
      expect(measureFleet({ load, correlation: 100 }, true).p99).toBeGreaterThan(199);
    },
  );

  test('shared slowness collapses at 60 % load', () => {
    expect(measureFleet({ load: 60, correlation: 100 }, true).copyShare).toBeGreaterThan(0.5);
  });
});

/**
 * Fit to the simulation of blog.alexoglou.com/posts/hedging: 20,000 requests, 6.8 % more tries, a
 * p99 of 87.9 ms that falls to 19.1, and a maximum that falls to 19.9.
 */
test('a hedged maximum below twice the delay needs copies that are never slow', () => {
  const draw = createDraw(1);
  const drawWork = (request: number, attempt: number, slowShare: number) =>
    draw('slow', request, attempt) < slowShare
      ? 10 + 40 * toExponential(draw('work', request, attempt))
      : 8 + 2 * draw('work', request, attempt);
  const run = (after: number, copySlowShare: number) => {
    const requests = Array.from({ length: 20_000 }, (_, i) => ({
      at: 10 * i,
      work: [drawWork(i, 0, 0.068), drawWork(i, 1, copySlowShare)],
    }));
    return measure({ ...NO_QUEUES, work: EXPONENTIAL, requests, hedge: { after } }, 0);
  };
  const [unhedged, hedged, neverSlow] = [run(1e9, 0), run(10, 0.068), run(10, 0)];
  expectNear(unhedged.p99, 87, 0.05);
  expectNear(hedged.p99, 19.6, 0.02);
  expectNear(hedged.copyShare, 0.068, 0.05);
  // The maximum of some 90 pairs of slow tries has a standard deviation of 26 ms.
  expectNear(hedged.max, 108, 0.5);
  expectNear(neverSlow.max, 19.9, 0.01);
});
