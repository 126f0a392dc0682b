import type { Page } from '@playwright/test';
import { expect } from './site.ts';

/** Task duration that always passes: three times the usual 50 ms, for busy machines. */
const ALLOWED_TASK_MS = 150;
/** Fraction of the total time that one task may take. Unsliced work takes nearly all of it. */
const MAX_TASK_FRACTION = 1 / 3;

/** Longest main-thread task and total duration of an action, in milliseconds. */
interface TaskTimes {
  readonly longest: number;
  readonly elapsed: number;
}

/** Does something and watches the page's main thread meanwhile. */
async function measureTasks(page: Page, act: () => Promise<void>): Promise<TaskTimes> {
  await page.evaluate(() => {
    const tasks: number[] = [];
    const observer = new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) tasks.push(entry.duration);
    });
    observer.observe({ type: 'longtask' });
    Object.assign(window, { watched: { tasks, observer } });
  });
  const started = Date.now();
  await act();
  const elapsed = Date.now() - started;
  const longest = await page.evaluate(() => {
    const { tasks, observer } = (
      window as unknown as { watched: { tasks: number[]; observer: PerformanceObserver } }
    ).watched;
    observer.disconnect();
    return Math.max(0, ...tasks);
  });
  return { longest, elapsed };
}

/**
 * Does something that takes long, and fails where one task of the page took a great part of
 * it. Both are measured in one run, so that a machine that is slow or busy lengthens both.
 */
export async function expectNoLongTask(page: Page, act: () => Promise<void>): Promise<void> {
  const { longest, elapsed } = await measureTasks(page, act);
  expect(longest, `the longest task, of ${elapsed} ms in all`).toBeLessThan(
    Math.max(ALLOWED_TASK_MS, elapsed * MAX_TASK_FRACTION),
  );
}
