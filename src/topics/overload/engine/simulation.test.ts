import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { createDraw } from './chance.ts';
import { countCohorts, countLost, getContents } from './measure.ts';
import { SMALL_SERVER, STOP_AT } from './presets.ts';
import { getLoad, type Settings, withStop } from './settings.ts';
import { simulate, simulateSliced } from './simulation.ts';
import { NEVER, type Trace } from './trace.ts';

function getMeanTime({ requests }: Trace): number {
  const answered = requests.filter(({ isAnswered }) => isAnswered);
  return answered.reduce((sum, { at, endedAt }) => sum + endedAt - at, 0) / answered.length;
}

describe('mean time in the system, over 100,000 requests', () => {
  const exp = { mean: 10, shape: 'exp' } as const;
  const fixed = { mean: 10, shape: 'fixed' } as const;
  const mixed = { ...fixed, slow: { share: 0.01, factor: 20 } };
  // Exact values by Erlang C and by Pollaczek and Khinchine. Waits are correlated, hence the tolerances.
  test.each([
    ['M/M/1', 1, 0.5, exp, 20, 0.02],
    ['M/M/1', 1, 0.8, exp, 50, 0.05],
    ['M/M/1', 1, 0.9, exp, 100, 0.09],
    ['M/M/10', 10, 0.7, exp, 10.7391, 0.05],
    ['M/M/10', 10, 0.9, exp, 16.68732, 0.09],
    ['M/D/1', 1, 0.8, fixed, 30, 0.05],
    ['M/G/1', 1, 0.5, mixed, 32.86639, 0.08],
  ])('%s with %i workers at load %f', (_, workers, load, work, exact, tolerance) => {
    const rate = load / getLoad({ workers, work, rate: 1, until: 0 });
    const trace = simulate({ workers, work, rate, until: 1e8 / rate });
    const error = Math.abs(getMeanTime(trace) / exact - 1);
    expect(Number(error.toFixed(2))).toBeLessThanOrEqual(tolerance);
  });
});

interface ReferenceCase {
  id: string;
  config: Settings & {
    blow: { at: number; for: number; kind: 'pause' | 'load' | 'slow'; times?: number } | null;
    room?: number;
    kill?: true;
    leave?: number;
  };
  outcomes: Record<string, { meanTime: number }>;
}
const reference = loadRecording<{ cases: ReferenceCase[] }>(
  new URL('testing/recordings/reference.json', import.meta.url),
);

describe('another program with the same rules', () => {
  // The other program allows more retries under Envoy's budget than Envoy's rule of active requests.
  const cases = reference.cases.filter(({ config }) => config.budget?.kind !== 'envoy');
  test.each(cases)(
    '$id',
    ({ config: { blow, room, cancel, kill, leave, ...config }, outcomes }) => {
      const kinds = { pause: 'stop', load: 'crowd', slow: 'slow' } as const;
      const settings: Settings = {
        ...config,
        end: 50_000,
        disturbances: blow
          ? [{ kind: kinds[blow.kind], at: blow.at, duration: blow.for, factor: blow.times ?? 1 }]
          : [],
        ...(room && { places: room }),
        ...(cancel && { cancel: kill ? 'running' : 'queued' }),
        ...(leave && { minRemaining: leave }),
      };
      for (const [seed, outcome] of Object.entries(outcomes)) {
        const trace = simulate(settings, Number(seed));
        expect({
          requests: trace.requests.length,
          answered: trace.requests.filter(({ isAnswered }) => isAnswered).length,
          attempts: trace.attempts.length,
          served: trace.attempts.filter(({ isCompleted }) => isCompleted).length,
          meanTime: Number(getMeanTime(trace).toFixed(4)),
        }).toEqual(outcome);
      }
    },
  );
});

test('random numbers are MurmurHash3’s finaliser over seed, stream, request and try', () => {
  expect(createDraw(1)('gap', 0)).toBe(0.5186414113268256);
  expect(createDraw(1)('work', 5, 1)).toBe(0.985595814185217);
  expect(createDraw(7)('jitter', 1000, 3)).toBe(0.2682570170145482);
});

test('a stop of 1.0 s loses nobody, and after one of 1.1 s nobody is answered', () => {
  const run = (duration: number) =>
    simulate(withStop({ ...SMALL_SERVER, until: 60_000 }, STOP_AT, duration));
  expect(countLost(run(1000))).toBe(0);
  const stuck = run(1100);
  expect(
    countCohorts(stuck, 1000)
      .slice(6)
      .filter(({ answered }) => answered > 0),
  ).toEqual([]);
  expect(getContents(stuck, 50_000).running).toHaveLength(SMALL_SERVER.workers);
});

test('under Envoy’s budget no more retries are active than its floor and ratio allow', () => {
  const budget = { kind: 'envoy', ratio: 0.2, floor: 3 } as const;
  const { requests, attempts } = simulate(
    withStop({ ...SMALL_SERVER, arrivals: 'random', budget }, STOP_AT, 3000),
  );
  const retries = attempts.filter(({ number }) => number > 0);
  const excesses = retries.map(({ sentAt: now }) => {
    const active = requests.filter(({ at, endedAt }) => at <= now && now < endedAt).length;
    const others = retries.filter(
      (retry) => retry.sentAt < now && now < Math.min(retry.abandonedAt, retry.leftAt),
    );
    return others.length - Math.max(budget.floor, budget.ratio * active);
  });
  expect(Math.max(...excesses)).toBeLessThan(0);
  expect(Math.max(...excesses)).toBeGreaterThanOrEqual(-1);
});

test('a long run yields every few thousand events', () => {
  const slices = [...simulateSliced({ ...SMALL_SERVER, until: 400_000 }, 1)];
  expect(slices.length).toBeGreaterThan(10);
});

const policy = fc.record(
  {
    servers: fc.integer({ min: 1, max: 3 }),
    retries: fc.integer({ min: 0, max: 3 }),
    order: fc.constantFrom('fifo', 'lifo', 'adaptive'),
    places: fc.integer({ min: 0, max: 50 }),
    cancel: fc.constantFrom('queued', 'running'),
    codel: fc.constant({ target: 100, interval: 500 }),
    limit: fc.constant({ target: 500 }),
    minRemaining: fc.constant(200),
    hedge: fc.constant({ after: 300 }),
    breaker: fc.constant({ window: 10, ratio: 0.5, open: 500 }),
    backoff: fc.constant({ first: 200, factor: 2, jitter: 'full' } as const),
    budget: fc.constant({ kind: 'ratio', ratio: 0.1, max: 10 } as const),
    interventions: fc.constant([{ at: 4500, discard: 'all', closeFor: 300 }] as const),
  },
  { requiredKeys: [] },
);

test('under any policy each request ends once, and a worker runs one try at a time', async () => {
  const property = fc.property(policy, fc.integer(), (changes, seed) => {
    const base: Settings = {
      ...SMALL_SERVER,
      arrivals: 'random',
      work: { mean: 100, shape: 'exp' },
      until: 7000,
    };
    const { requests, attempts } = simulate(withStop({ ...base, ...changes }, STOP_AT, 1400), seed);
    const isAnswer = (attempt: (typeof attempts)[number]) =>
      attempt.isCompleted && attempt.isResponded;
    const misplaced = requests.filter(
      (request) =>
        request.endedAt === NEVER ||
        request.attempts.filter(isAnswer).length !== Number(request.isAnswered),
    );
    expect(misplaced.length).toBe(0);
    expect(attempts.every(({ leftAt }) => leftAt !== NEVER)).toBe(true);
    const started = attempts
      .filter(({ worker }) => worker >= 0)
      .toSorted((a, b) => a.startedAt - b.startedAt);
    const busyUntil = new Map<string, number>();
    for (const { server, worker, startedAt, leftAt, work, isCompleted } of started) {
      if (worker >= base.workers || startedAt < (busyUntil.get(`${server} ${worker}`) ?? 0))
        return false;
      if (isCompleted && Math.abs(leftAt - startedAt - work) > 1e-6) return false;
      busyUntil.set(`${server} ${worker}`, leftAt);
    }
    return true;
  });
  await fc.assert(property, { numRuns: 300, seed: 1 });
});
