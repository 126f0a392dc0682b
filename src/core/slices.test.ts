import { describe, expect, test } from 'vitest';
import { Cancelled, runInSlices } from './slices.ts';

function* countTo(to: number) {
  for (let i = 1; i <= to; i++) yield i;
  return `counted to ${to}`;
}

/** Creates a clock that advances by `ms` at each call. */
function slowClock(ms: number) {
  let time = 0;
  return () => {
    time += ms;
    return time;
  };
}

describe('work in slices', () => {
  test('reports progress, and resolves with the result', async () => {
    const reports: number[] = [];
    const onProgress = (n: number) => reports.push(n);
    const result = await runInSlices(countTo(100), { onProgress, now: slowClock(5) });
    expect(result).toBe('counted to 100');
    expect(reports.length).toBeGreaterThan(2);
    expect(reports).toEqual(reports.toSorted((a, b) => a - b));
  });

  test('yields to other tasks before it is done', async () => {
    let timerTicks = 0;
    const timer = setInterval(() => {
      timerTicks += 1;
    }, 0);
    await runInSlices(countTo(3_000), { now: slowClock(5) });
    clearInterval(timer);
    expect(timerTicks).toBeGreaterThan(0);
  });

  test('stops when cancelled, and runs the task’s cleanup', async () => {
    let isCleanedUp = false;
    function* work() {
      try {
        for (;;) yield 0;
      } finally {
        isCleanedUp = true;
      }
    }
    const running = runInSlices(work(), { isCancelled: () => true, now: slowClock(5) });
    await expect(running).rejects.toThrow(Cancelled);
    expect(isCleanedUp).toBe(true);
  });

  test('passes on what the work throws', async () => {
    function* broken(): Generator<number, void> {
      yield 1;
      throw new Error('bad block');
    }
    await expect(runInSlices(broken())).rejects.toThrow('bad block');
  });
});
