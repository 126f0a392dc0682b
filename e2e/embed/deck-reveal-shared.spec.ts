import type { Page } from '@playwright/test';
import { expectSlideFrame, serveDeck } from '../support/decks.ts';
import { extractPageTexts } from '../support/pdf-text.ts';
import { formatReleasedSlide } from '../support/released-slides.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';

/** Slides that a released Embed panel wrote, in a stock deck of the real reveal.js. */
test.use({ viewport: { width: 1280, height: 720 } });

const PATH = '/embed/nat/two-cones/';

const { labels } = await loadRunAt(PATH);
const [sends, dies, enters] = [labels['a-sends']!, labels.dies!, labels.enters!];

const locateFigure = (page: Page) =>
  page.frameLocator('section.present iframe').locator('section.figure');

test('three pasted slides step through their frames, without a warning', async ({
  page,
  baseURL,
}) => {
  const { last } = await loadRunAt(PATH);
  const slide = formatReleasedSlide([last - 1], baseURL);
  await page.goto(await serveDeck(slide.repeat(3)));
  for (const frame of [last - 1, last, last - 1, last, last - 1, last]) {
    await expectSlideFrame(page, frame);
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('section.present')).toHaveText('After');
});

test('after a click into the figure the stops hold, and other keys reach the deck', async ({
  page,
  baseURL,
}) => {
  await page.goto(await serveDeck(formatReleasedSlide([sends, dies, enters], baseURL)));
  await expectSlideFrame(page, labels['a-sends']!);
  await page.mouse.click(640, 300);
  for (const [key, label] of [
    ['PageDown', 'dies'],
    ['ArrowRight', 'enters'],
    ['Shift+Space', 'dies'],
    ['PageUp', 'a-sends'],
    ['Space', 'dies'],
    ['n', 'enters'],
    ['p', 'dies'],
  ] as const) {
    await page.keyboard.press(key);
    await expectSlideFrame(page, labels[label]!);
  }
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('IFRAME');
  await page.keyboard.press('b');
  await expect(page.locator('.reveal')).toHaveClass(/paused/);
  await page.keyboard.press('b');
  await expect(page.locator('.reveal')).not.toHaveClass(/paused/);
  await page.keyboard.press('End');
  await expect(page.locator('section.present')).toHaveText('After');
});

for (const stops of [[5], [sends, dies, enters]]) {
  test(`presses count before any script of the site has loaded, with ${stops.length > 1 ? 'stops' : 'every frame'}`, async ({
    page,
    baseURL,
  }) => {
    const deck = await serveDeck(formatReleasedSlide(stops, baseURL));
    const { promise, resolve } = Promise.withResolvers<void>();
    await page.route(`${baseURL}/**`, (route) => promise.then(() => route.continue()));
    await page.goto(deck, { waitUntil: 'commit' });
    await expect(page.locator('.reveal')).toHaveClass(/ready/);
    for (let i = 0; i < 2; i++) await page.keyboard.press('PageDown');
    resolve();
    await expectSlideFrame(page, stops.length > 1 ? labels.enters! : 7);
  });
}

test('without the site the clicker steps through the stills, and no press is idle', async ({
  page,
  baseURL,
  pageErrors,
}) => {
  const run = await loadRunAt(PATH);
  const slides = formatReleasedSlide([dies, enters], baseURL) + formatReleasedSlide([5], baseURL);
  pageErrors.allow(/ERR_FAILED/);
  await page.route(`${baseURL}/**`, (route) => route.abort());
  await page.goto(await serveDeck(slides));
  for (const frame of [run.labels.dies!, run.labels.enters!, 5]) {
    const captions = page.locator('section.present figcaption').filter({ visible: true });
    await expect(captions.last()).toHaveText(run.captionAt(frame));
    await expect(captions.last()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('PageDown');
  }
  await expect(page.locator('section.present')).toHaveText('After');
});

test('a figure that is a fragment appears first, and steps afterwards', async ({
  page,
  baseURL,
}) => {
  const slide = formatReleasedSlide([dies, enters], baseURL);
  await page.goto(
    await serveDeck(slide.replace('class="r-stretch"', 'class="r-stretch fragment"')),
  );
  await expect(locateFigure(page)).toHaveAttribute('data-ready', 'true');
  await expect(page.locator('lockstep-figure')).toBeHidden();
  for (const label of ['dies', 'enters']) {
    await page.keyboard.press('PageDown');
    await expectSlideFrame(page, labels[label]!);
  }
});

test('a figure takes the height that a speaker’s own words leave, and the window’s width', async ({
  page,
  baseURL,
}) => {
  const words = '<p>One line</p><ul><li>A bullet</li><li>Another</li></ul>';
  const slide = formatReleasedSlide([dies, enters], baseURL).replace('</h2>', `</h2>${words}`);
  await page.goto(await serveDeck(slide));
  await expectSlideFrame(page, dies);
  const { y, height } = (await page.locator('iframe').boundingBox())!;
  expect(y + height).toBeGreaterThan(680);
  expect(y + height).toBeLessThanOrEqual(720);
  for (const part of ['.stage', '.words'])
    await expect(locateFigure(page).locator(part)).toBeInViewport({ ratio: 0.99 });

  await test.step('in the overview it is no wider than its slide', async () => {
    const measureExcess = () =>
      page
        .locator('lockstep-figure')
        .evaluate((figure) => figure.clientWidth - figure.parentElement!.clientWidth);
    expect(await measureExcess()).toBeGreaterThan(0);
    await page.keyboard.press('o');
    await expect.poll(measureExcess).toBeLessThanOrEqual(0);
    await page.keyboard.press('o');
    await expect.poll(measureExcess).toBeGreaterThan(0);
  });
});

test('print has a page for each stop', async ({ page, baseURL }) => {
  const run = await loadRunAt(PATH);
  const slides = formatReleasedSlide([dies, enters], baseURL) + formatReleasedSlide([5], baseURL);
  await page.goto(`${await serveDeck(slides)}?print-pdf`);
  await expect(page.locator('.pdf-page')).toHaveCount(4);
  const pages = await extractPageTexts(await page.pdf({ preferCSSPageSize: true }));
  for (const [i, frame] of [run.labels.dies!, run.labels.enters!, 5].entries())
    expect(pages[i]!.replaceAll(/\s+/g, ' ')).toContain(run.captionAt(frame));
});
