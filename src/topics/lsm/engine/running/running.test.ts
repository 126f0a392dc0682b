import { sum } from 'd3-array';
import { expect, test } from 'vitest';
import type { EngineAction } from '#core/engine.ts';
import { createDraw } from '#core/random.ts';
import { runToEnd } from '#core/slices.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { runFast } from '../fast/run.ts';
import { LEVELDB_OPTIONS } from '../tree/options.ts';
import { getHeldBefore, isStalling } from './captions.ts';
import { DISK_MBS, LIVE_MB, measureHeld, measureLive, startStore, toMB } from './disk.ts';
import { type RunningState, runningEngine, SCALE } from './engine.ts';
import { measureRates, runTick, type Store, setRate, warmUp } from './store.ts';

type Action = EngineAction<typeof runningEngine>;
const WAIT: Action = { type: 'wait' };
const act = (state: RunningState, ...actions: Action[]) =>
  actions.reduce((before, action) => runningEngine.step(before, action).state, state);
const start = (seed: number) => runningEngine.init({ rate: 10, hasHalf: false }, seed);

/** Runs a store at a rate for 20 seconds, and returns its rates and its mean size. */
function measure(warm: Store, rate: number) {
  let store = setRate(warm, rate);
  const sizes = Array.from({ length: 200 }, () => {
    store = runTick(store);
    return measureHeld(store.run);
  });
  return { store, ...measureRates(store), held: sum(sizes) / sizes.length };
}
const expectNear = (value: number, expected: number, share: number) =>
  expect(Math.abs(value / expected - 1), `${value} for ${expected}`).toBeLessThan(share);

test('rates and sizes agree with the same store at its full size', () => {
  let stores = [SCALE, 1].map((scale) => runToEnd(warmUp(scale, 3)));
  for (const rate of [10, 15, 20, 40]) {
    const [scaled, full] = stores.map((store) => measure(store, rate));
    for (const name of ['client', 'disk', 'held'] as const)
      expectNear(scaled![name], full![name], 0.07);
    expect(isStalling(scaled!.store), `at ${rate} MB/s`).toBe(isStalling(full!.store));
    stores = [scaled!.store, full!.store];
  }
});

test('the disk writes six times as much, as it does with LevelDB’s own byte layout', () => {
  const { config } = startStore(1);
  const getWritten = (operations: number) => {
    const { counters } = runFast(
      {
        ...config,
        options: LEVELDB_OPTIONS,
        sizing: 'leveldb',
        workload: {
          kind: 'writes',
          distribution: 'uniform',
          operations,
          valueBytes: 1008,
          deletes: 0,
        },
        timing: { writeMicros: 100, slowdownMicros: 1000, backgroundBytesPerMicro: 200 },
      },
      1,
    );
    const disk = counters.walBytes + counters.flushBytes + sum(counters.compactionWritten);
    return { disk, client: counters.userBytes };
  };
  // By then, random keys have filled the store.
  const [early, late] = [getWritten(400_000), getWritten(600_000)];
  const amplification = (late.disk - early.disk) / (late.client - early.client);
  const factors = [1, 2, 3, 4].map((seed) => {
    const { client, disk } = measure(runToEnd(warmUp(SCALE, seed)), 10);
    return disk / client;
  });
  expectNear(sum(factors) / factors.length, amplification, 0.07);
  expect([amplification, ...factors].map(Math.round)).toEqual([6, 6, 6, 6, 6]);
});

test('under any load, writes slow down without stopping, and the readings add up', () => {
  let stalls = 0;
  for (let seed = 1; seed <= scaleRuns(200); seed += 1) {
    const draw = createDraw(seed);
    let state = start(seed);
    for (let i = 0; i < 400; i += 1) {
      const legal = runningEngine.enabled(state);
      const before = state;
      const files = JSON.stringify([before.run.counters, before.run.memtable.count]);
      state = act(state, draw(25) ? legal[0]! : legal[draw(legal.length)]!);
      expect(JSON.stringify([before.run.counters, before.run.memtable.count])).toBe(files);

      const { run, rate } = state;
      const { levels } = run.version;
      expect(levels[0]!.length, `seed ${seed}`).toBeLessThan(LEVELDB_OPTIONS.level0Stop);
      // The picture has no row for L3.
      expect(levels[3], `seed ${seed}`).toEqual([]);
      const { client, disk } = measureRates(state);
      if (state.recent.length > 10) expect(disk).toBeLessThan(1.03 * DISK_MBS);
      if (rate > 0) expect(client).toBeGreaterThan(0);
      const tables = toMB(
        run,
        sum(levels.flat(), ({ bytes }) => bytes),
      );
      expect(measureHeld(run) - tables).toBeCloseTo(
        toMB(run, run.memtable.bytes + (run.immutable?.bytes ?? 0)),
      );
      if (run.counters.slowdowns > before.run.counters.slowdowns && rate > 0) {
        expect(isStalling(state)).toBe(true);
        stalls += 1;
      }
    }
  }
  expect(stalls).toBeGreaterThan(0);
});

test('deleting half the keys halves the live data, and mostly makes disk usage go up', () => {
  const gains = Array.from({ length: scaleRuns(400) }, (_, i) => {
    const loaded = act(
      start(3),
      { type: 'rate', rate: 5 + 5 * (i % 8) },
      ...Array(i % 61).fill(WAIT),
    );
    const done = act(
      loaded,
      { type: 'rate', rate: 0 },
      { type: 'delete' },
      ...Array(60).fill(WAIT),
    );
    expect(measureLive(done.run)).toBe(LIVE_MB / 2);
    return measureHeld(done.run) - getHeldBefore(done)!;
  });
  expect(gains.filter((gain) => gain > 0).length / gains.length).toBeGreaterThan(0.75);
  expect(Math.min(...gains)).toBeGreaterThan(-LIVE_MB / 2);
});
