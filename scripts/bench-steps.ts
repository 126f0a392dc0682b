import type { AddressInfo } from 'node:net';
import { chromium, type Page } from '@playwright/test';
import { topics } from '#catalog/topics.ts';
import { serveBuilt } from '../src/cli/server/static-server.ts';
import { BROWSER_ARGS, findBrowser } from './browser.mjs';

const STEPS = 100;

/** Milliseconds of script for one press of Step. */
export interface StepTimes {
  /** The topic and the scenario. */
  readonly path: string;
  readonly median: number;
  readonly p95: number;
}

/** Script time of each press, with the microtasks that it queues. After the last frame a run begins again. */
const timeSteps = (page: Page): Promise<number[]> =>
  page.evaluate(async (steps) => {
    const button = document.querySelector<HTMLButtonElement>('.transport .main')!;
    const times: number[] = [];
    for (let i = 0; i < steps; i += 1) {
      const startTime = performance.now();
      button.click();
      for (let turn = 0; turn < 8; turn += 1) await Promise.resolve();
      times.push(performance.now() - startTime);
      await new Promise((resolve) => requestAnimationFrame(resolve));
    }
    return times.sort((a, b) => a - b);
  }, STEPS);

/** Steps through each topic's first scenario of the built site in Chromium. */
export async function measureStepTimes(): Promise<readonly StepTimes[]> {
  const server = serveBuilt('dist');
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const executablePath = findBrowser()?.path;
  const browser = await chromium.launch({
    args: BROWSER_ARGS,
    ...(executablePath ? { executablePath } : {}),
  });
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
    const results: StepTimes[] = [];
    for (const topic of topics) {
      const path = `${topic.id}/${topic.scenarios[0]!.id}`;
      await page.goto(`http://127.0.0.1:${port}/embed/${path}/?f=0`);
      await page.locator('section[data-ready]').waitFor();
      const times = await timeSteps(page);
      results.push({ path, median: times[STEPS / 2]!, p95: times[Math.floor(STEPS * 0.95)]! });
    }
    return results;
  } finally {
    await browser.close();
    server.close();
  }
}
