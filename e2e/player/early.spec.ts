import { resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { TEXT_KINDS } from '#catalog/text-kinds.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';

const [lsm, raft, nat] = TEXT_KINDS.map(({ sample }) => sample);
const HYDRATION_TIMEOUT = { timeout: 30_000 };

/** Opens a page whose scripts arrive only once the function that it returns is called. */
async function openWithoutScripts(page: Page, path: string): Promise<() => void> {
  const { promise, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/_astro/*.js', async (route) => {
    await promise;
    await route.continue().catch(() => {});
  });
  await page.goto(path, { waitUntil: 'commit' });
  await page.locator('textarea, input.key').first().waitFor();
  return release;
}

for (const [path, text, answer] of [
  ['/embed/lsm/waits/', lsm!, 'level 0'],
  ['/embed/raft/your-cluster/', raft!, '192.0.2.4'],
  ['/embed/nat/home-and-phone/', nat!, 'symmetric'],
  ['/yours/', raft!, '192.0.2.4'],
] as const) {
  test(`a text that is typed into ${path} before it runs is answered`, async ({ page }) => {
    const release = await openWithoutScripts(page, path);
    await page.locator('textarea').fill(text);
    release();
    await expect(page.locator('.answer')).toContainText(answer, HYDRATION_TIMEOUT);
  });
}

for (const [path, label] of [
  ['/embed/isolation/yours/', 'Session 1'],
  ['/embed/flp/own-failover/', 'JavaScript'],
] as const) {
  test(`what is typed into ${path} before it runs is kept`, async ({ page }) => {
    const release = await openWithoutScripts(page, path);
    const field = page.getByRole('textbox', { name: label });
    await field.fill('begin;\nupdate accounts set balance = 1 where id = 3;\ncommit;');
    release();
    await expect(page.locator('.figure[data-ready]')).toBeVisible(HYDRATION_TIMEOUT);
    await expect(field).toHaveValue(/id = 3/);
  });
}

test('typing replaces the default of a field that was clicked before it ran', async ({ page }) => {
  const release = await openWithoutScripts(page, '/simulators/lsm/');
  const field = page.getByRole('textbox', { name: 'Key' });
  await field.click();
  release();
  await expect(page.locator('.figure[data-answers]')).toBeVisible(HYDRATION_TIMEOUT);
  await page.keyboard.type('q');
  await expect(field).toHaveValue('q');
});

test('a file that is dropped on a figure before it runs is read', async ({ page }) => {
  const release = await openWithoutScripts(page, '/embed/lsm/waits/');
  const { x, y, width } = (await page.locator('.stage').boundingBox())!;
  const at = { x: x + width / 2, y: y + 20 };
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [resolve('public/samples/leveldb/LOG')], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, ...at, data });
  release();
  await expect(page.locator('.answer')).toContainText('77 times', HYDRATION_TIMEOUT);
});

test('a page whose script fails to load says so until a press loads it', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/_astro/);
  await page.route(/_astro\/page\..*\.js/, (route) => route.fulfill({ status: 404 }));
  await page.goto('/yours/');
  await expect(page.getByRole('alert')).toContainText('did not load');
  await page.locator('textarea').fill(raft!);
  await page.unrouteAll();
  await page.locator('h1').click();
  await expect(page.locator('.answer')).toContainText('192.0.2.4', HYDRATION_TIMEOUT);
  await expect(page.locator('#not-loaded')).toHaveCount(0);
});
