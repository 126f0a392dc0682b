import type { Page } from '@playwright/test';
import { listSyllabusUnits } from '#site/navigation/syllabus.ts';
import { pageTable } from '#site/navigation/testing/load-pages.ts';
import { showLink } from '../support/embed-panel.ts';
import { openArticle, read } from '../support/reading-probe.ts';
import { denyStorage, expect, FigureView, sharedPageTest as test } from '../support/site.ts';

const units = listSyllabusUnits(pageTable);
const getHref = (id: string) => pageTable.get(id)!.href;
const currentStop = (page: Page) => page.locator('[aria-current=step]');
const nextLink = (page: Page) => page.locator('.ending .next-link:visible a');
const loadStored = (page: Page) => page.evaluate(() => localStorage.getItem('progress'));

/** Presses a figure's main button until its first story has ended. */
async function playStory(page: Page, id: string): Promise<void> {
  const figure = new FigureView(page, id);
  await figure.waitUntilReady();
  await expect(async () => {
    await figure.root
      .locator('.choices button, footer .main')
      .locator('visible=true')
      .first()
      .click();
    await expect(figure.root).not.toHaveClass(/inviting|mid-story/, { timeout: 300 });
  }).toPass({ intervals: [0] });
}

test('the syllabus records a played figure, resumes after it, and ends in the next stop', async ({
  page,
}) => {
  await page.goto('/start/');
  await page.locator('[data-page=plug] a').click();
  await new FigureView(page, 'opening').waitUntilReady();
  expect(await loadStored(page)).toBe('place=plug');
  await expect(page.getByRole('link', { name: 'Course Unit 8, page 1 of 4' })).toBeInViewport();
  await playStory(page, 'opening');
  await expect.poll(() => loadStored(page)).toBe('plug=opening');

  await page.goto('/start/');
  await expect(currentStop(page).locator('.filled')).toHaveCount(1);
  const unit = page.getByRole('navigation', { name: 'Units' }).getByRole('link').last();
  const [link, bar] = [await unit.boundingBox(), await unit.locator('.marks').boundingBox()];
  expect(bar, 'the progress bar tops its unit’s link').toMatchObject({ x: link!.x, y: link!.y });
  await page.getByRole('link', { name: /^Continue/ }).click();
  await expect(page).toHaveURL(`${getHref('plug')}#crash`);
  // A script replaces the ordinary link with the syllabus's.
  await expect(page.locator('.ending [data-link=syllabus]')).toBeVisible();
  await expect(nextLink(page)).toHaveAttribute('href', units[7]!.pages[1]!.href);
  // The page returns to its anchor while figures load.
  await expect(async () => {
    await nextLink(page).scrollIntoViewIfNeeded();
    expect(await loadStored(page)).toMatch(/\bend\b/);
  }).toPass({ timeout: 15_000 });

  await page.goto('/');
  await expect(page.getByRole('link', { name: /^Continue/ })).toHaveAttribute(
    'href',
    units[7]!.pages[1]!.href,
  );
  await expect(page.locator('.article-card[data-read] h3')).toHaveText('fsync and rename, read');
});

test('a figure counts when the reader stays at its passage, and not when it only starts', async ({
  page,
}) => {
  await openArticle(page, getHref('overload'));
  await new FigureView(page, 'cures').waitUntilReady();
  expect(await loadStored(page)).toBeNull();
  await read(page.locator('.passage[data-figure=map]').first());
  await expect.poll(() => loadStored(page)).toBe('overload=map');
});

test('a link carries the place to another browser, which can forget and restore it', async ({
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/start/#utm=abc');
  await expect(page.locator('#imported')).toBeEmpty();
  expect(await loadStored(page)).toBeNull();
  await page.goto('/start/#plug=end');
  await expect(page.getByRole('status').filter({ hasText: 'your link' })).toBeInViewport();
  await page.goto('/start/#isolation=end&nat=opening');
  await expect(currentStop(page).locator('a').first()).toHaveAttribute('href', /nat-traversal/);
  await page.getByRole('button', { name: /^Copy a link/ }).click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /\/start\/#plug=end&isolation=end&nat=opening$/,
  );
  await page.getByRole('link', { name: /^Continue/ }).click();
  await page.goto('/start/');
  const loadAll = () => page.evaluate(() => ({ ...localStorage }));
  const stored = await loadAll();
  await page.getByRole('button', { name: 'Delete progress' }).click();
  await page.getByRole('button', { name: 'Delete progress' }).click();
  await page.reload();
  await expect(page.getByRole('link', { name: 'Start', exact: true })).toBeVisible();
  await expect(page.locator('.holes .filled, [data-read]')).toHaveCount(0);
  await page.getByRole('button', { name: /^Undo/ }).click();
  await expect(currentStop(page).locator('a').first()).toHaveAttribute('href', /nat-traversal/);
  await expect(page.getByRole('button', { name: /^Undo/ })).toBeHidden();
  expect(await loadAll()).toEqual(stored);
});

test('a piece is read at the end of its run, and a visit does not begin the course', async ({
  page,
}) => {
  await page.goto(getHref('quorums'));
  const figure = new FigureView(page, 'piece');
  await figure.waitUntilReady();
  await figure.root.press('ArrowRight');
  await expect.poll(() => loadStored(page)).toBe('quorums=piece&place=none');
  await figure.root.press('End');
  await expect.poll(() => loadStored(page)).toBe('quorums=piece.end&place=none');
  await expect(nextLink(page)).toHaveAttribute('href', getHref(pageTable.get('quorums')!.next));
  await page.reload();
  await expect(page.getByText(/Unit \d/).filter({ visible: true })).toHaveCount(0);
});

test('without storage the syllabus works, and shows the place of a link', async ({ page }) => {
  await denyStorage(page);
  await page.goto('/start/#b-tree=end');
  await expect(page.locator('#imported')).toContainText('Storage is blocked');
  await page.getByRole('link', { name: 'unit 5' }).click();
  await page.getByRole('link', { name: /^Continue/ }).click();
  await expect(page).toHaveURL(getHref('lsm'));
  await playStory(page, 'opening');
  await expect(
    page.locator('.syllabus-note').locator('[href="/play/plug/save-it/"]'),
  ).toBeVisible();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a phone’s header is one row, and its menu opens with the keyboard', async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 600 });
    await page.goto('/about/');
    const header = page.locator('.site-head');
    expect((await header.boundingBox())!.height).toBeLessThan(50);
    expect(await header.evaluate((e) => e.scrollWidth <= e.clientWidth)).toBe(true);
    await header.getByRole('button', { name: 'Menu' }).press('Enter');
    for (const name of ['Topics', 'Simulators', 'Slides', 'Course', 'Search'])
      await expect(header.getByRole('link', { name })).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL('/simulators/');
    await expect(page.getByRole('main').locator('[href="/play/"]')).toBeVisible();
  });

  test('the keyboard leads from the home page through a unit to its exercise', async ({ page }) => {
    await page.goto('/');
    await page
      .locator('.site-head')
      .getByRole('link', { name: 'Course', exact: true })
      .press('Enter');
    await page.getByRole('link', { name: 'Start', exact: true }).press('Enter');
    for (const { href } of units[0]!.pages) {
      await expect(page).toHaveURL(href);
      await expect(nextLink(page)).toBeVisible();
      await page.locator('.syllabus-note span a').press('Enter');
    }
    await expect(page).toHaveURL('/play/once/mend-it/');
  });
});

test('a link of the former reading path opens whole, and a unit’s anchor is no progress', async ({
  page,
}) => {
  await page.goto('/start/#plug=end&lsm=opening');
  await expect(page.locator('[data-read]')).toHaveAttribute('data-page', 'plug');
  await expect(currentStop(page)).toHaveAttribute('data-page', 'lsm');
  await expect(currentStop(page).locator('.filled')).toBeVisible();
  await page.getByRole('link', { name: '8 Storage on one node' }).click();
  await expect(page).toHaveURL('/start/#unit-8');
  await expect(page.locator('#unit-8')).toBeInViewport();
  expect(await loadStored(page)).toBe('plug=end&lsm=opening');
});

test('a won exercise completes its unit, leads to the next, and travels in the link', async ({
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const card = page.locator('[data-exercise="pieces/numbers-that-lie"]');
  const complete = page.locator('[data-complete]');
  await page.goto(`/start/#${units[1]!.pages.map(({ id }) => `${id}=end`).join('&')}`);
  await expect(currentStop(page)).toHaveAttribute('data-opens', 'unit-2');
  await expect(page.locator('.resume')).toHaveAttribute('href', `/play/${units[1]!.exercises[0]}/`);
  await expect(complete).toHaveCount(0);
  await card.click();
  await page.locator('.game[data-running]').getByRole('button', { name: 'Show me' }).click();
  await expect(page.locator('.game a.next')).toHaveAttribute('href', getHref('replication'), {
    timeout: 30_000,
  });

  await page.goto('/start/');
  await expect(card).toContainText('solved in 3');
  await page.getByRole('button', { name: /^Copy a link/ }).click();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('&helped=pieces-numbers-that-lie');
  await page.evaluate(() => localStorage.clear());
  await page.goto(link);
  await expect(card).toContainText('solved with help, par 3');
  await expect(complete).toHaveId('unit-2');
});

test('a piece can be shared with its question still open', async ({ page }) => {
  await page.goto(getHref('escrow'));
  await playStory(page, 'piece');
  const piece = new FigureView(page, 'piece');
  await piece.press('Embed');
  await showLink(piece);
  await page.getByRole('checkbox', { name: /^From the start/ }).check();
  await page.goto(await page.getByLabel('A link to the start').inputValue());
  await expect(page.locator('#piece')).toHaveClass(/inviting/);
});
