import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createSketch } from '#drawing/sketch/canvas.ts';
import { getStateAt } from '../../kit/testing/frames.ts';
import { drawRuns } from './draw.ts';
import { listSteps, nameEvent, type ReplayState } from './engine.ts';
import { countFailures, hasFailed } from './model.ts';
import piece from './piece.ts';

test('seed 511 fails twice in the same way, and passes with the real clock', () => {
  const state = getStateAt<ReplayState>(piece, 'simulation-testing-replay', 'end');
  const runs = [0, 1, 2].map((run) => listSteps(state, run));
  expect(runs[0]!.map(({ picked }) => nameEvent(picked))).toEqual([
    'deliver request',
    'time out',
    'drop reply',
    'deliver request',
  ]);
  expect(runs[1]).toEqual(runs[0]);
  expect(runs.map(hasFailed)).toEqual([true, true, false]);
});

test.each(['wide', 'narrow'] as const)('the last %s picture shows both failures', (layout) => {
  const end: ReplayState = getStateAt(piece, 'simulation-testing-replay', 'end');
  const { shapes } = createSketch((canvas) => drawRuns(canvas, end), layout, 394);
  expect(shapes.filter((shape) => shape.kind === 'card' && shape.text === '2 seats')).toHaveLength(
    2,
  );
});

test('300 seeds find the bug, which needs no lost message, and none fails after the fix', () => {
  expect(countFailures(false, true)).toBe(300);
  expect(countFailures(false, false)).toBeGreaterThan(0);
  expect(countFailures(true, true)).toBe(0);
});

/** Books one seat with up to two retries, and returns whether that took at most one. */
async function book(scheduler: fc.Scheduler, dedupes: boolean): Promise<boolean> {
  const wait = (name: string): Promise<void> => scheduler.schedule(Promise.resolve(), name);
  let seats = 0;
  let isAnswered = false;
  async function send(retries: number): Promise<void> {
    if (isAnswered) return;
    if (retries > 0) void wait('timeout').then(() => send(retries - 1));
    await wait('request');
    seats = dedupes ? 1 : seats + 1;
    await wait('reply');
    isAnswered = true;
  }
  void send(2);
  await scheduler.waitIdle();
  return seats <= 1;
}

test('the scheduler of fast-check finds and replays the bug too', async () => {
  async function findFailure(dedupes: boolean): Promise<string[] | undefined> {
    let events: string[] | undefined;
    const keepEvents: fc.Plugin<[fc.Scheduler]> = () => ({
      onAllRunsComplete({ counterexample }) {
        events = counterexample?.[0].report().map(({ label }) => label);
      },
    });
    await fc.assert(
      fc.property(fc.scheduler(), (scheduler) => book(scheduler, dedupes)),
      { seed: 511, noDefaultPlugins: true, plugins: [keepEvents] },
    );
    return events;
  }
  const events = (await findFailure(false))!;
  expect(events.filter((name) => name === 'request').length).toBeGreaterThan(1);
  expect(await findFailure(false)).toEqual(events);
  expect(await findFailure(true)).toBeUndefined();
});
