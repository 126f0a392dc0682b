import { expect, FigureView, holdScripts, test } from '../support/site.ts';
import { LOAD_TIMEOUT, locateFigure, readLecture } from '../support/talks.ts';
import { LAPTOP } from '../support/windows.ts';

const SCRIPTS = '**/_astro/*.js';

test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });
test.beforeEach(({ pageErrors }) => pageErrors.allow(/_astro|ERR_INTERNET_DISCONNECTED/));

test('an early press, a deployment and a dropped connection lose nothing', async ({
  page,
  context,
}) => {
  const notice = page.locator('#not-loaded');
  const simulator = new FigureView(page, 'simulator');
  const put = async (key: string) => {
    await page.getByRole('textbox', { name: 'Key' }).fill(key);
    await simulator.button('Put').click();
  };
  const expectKeys = async (keys: string) => {
    for (const key of keys)
      await expect(simulator.picture.getByText(key, { exact: true }).first()).toBeVisible();
  };

  await test.step('presses before the scripts are carried out, each with its key', async () => {
    const release = await holdScripts(page);
    await page.goto('/simulators/lsm/', { waitUntil: 'commit' });
    await put('q');
    await put('w');
    release();
    await simulator.waitUntilReady();
    await expectKeys('qw');
  });

  await test.step('a panel whose file is gone says so, and a reload keeps the run', async () => {
    await page.goto('/about/');
    await FigureView.open(page, '/simulators/lsm/', 'simulator');
    await page.waitForFunction(() => !('earlyArrows' in window));
    await page.route(SCRIPTS, (route) => route.fulfill({ status: 404 }));
    await put('j');
    await expectKeys('j');
    await simulator.press('Embed');
    await expect(notice).toBeInViewport({ ratio: 1 });
    await expect(simulator.button('Embed')).toHaveAttribute('aria-expanded', 'false');
    await page.unroute(SCRIPTS);
    await notice.getByRole('button', { name: 'Reload' }).click();
    await expect(notice).toHaveCount(0);
    await simulator.waitUntilReady();
    await expectKeys('j');
  });

  await test.step('a figure that is reached offline starts when the network returns', async () => {
    await page.goto('/articles/lsm-compaction/#lookups');
    await new FigureView(page, 'lookups').waitUntilReady();
    await context.setOffline(true);
    await page.evaluate(() => location.assign('#bill'));
    await expect(notice).toBeInViewport({ ratio: 1 });
    await expect(notice.getByRole('button', { name: 'Reload' })).toHaveCount(0);
    await context.setOffline(false);
    await expect(page.locator('#bill')).toHaveAttribute('data-ready', 'true', LOAD_TIMEOUT);
    await expect(notice).toHaveCount(0);
  });
});

test('a game whose figure did not load starts at the next press, and makes that move', async ({
  page,
}) => {
  await page.route('**/Board.figure.*', (route) => route.abort());
  await page.goto('/play/paxos/green-is-chosen/');
  await expect(page.locator('#not-loaded')).toBeInViewport();
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Start ballot 0' }).click();
  await expect(page.getByRole('button', { name: /^Deliver prepare\(0\)/ })).toHaveCount(5);
  await expect(page.locator('#not-loaded')).toHaveCount(0);
});

test('a lecture covers a figure that did not load, until the network returns', async ({
  page,
  context,
}) => {
  const slide = readLecture('paxos-board-game').slides.findLastIndex(({ figure }) => figure);
  await page.goto('/present/paxos-board-game/');
  await expect(page.locator('.slide')).toBeVisible();
  await context.setOffline(true);
  await page.evaluate((number) => location.assign(`#${number}`), slide + 1);
  await expect(page.getByRole('alert')).toContainText('Download this talk');
  await context.setOffline(false);
  await expect(locateFigure(page)).toHaveAttribute('data-ready', 'true', LOAD_TIMEOUT);
  await expect(page.getByRole('alert')).toHaveCount(0);
});
