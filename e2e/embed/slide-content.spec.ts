import type { Locator, Page } from '@playwright/test';
import { loadRunAt } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

/** What a slide shows beside its picture: a legend of what is drawn, and the caption's state. */

test.use({ viewport: { width: 960, height: 540 } });

async function openSlide(page: Page, path: string): Promise<FigureView> {
  const figure = await FigureView.open(page, `${path}&view=slide&steps=1`);
  await expect(figure.root).toHaveAttribute('style', /scale/);
  return figure;
}
const locateEntries = ({ root }: FigureView): Locator =>
  root.getByRole('list', { name: 'Legend' }).getByRole('listitem');

test('a legend lists nothing while the picture is empty, and grows with it', async ({ page }) => {
  const figure = await openSlide(page, '/embed/crdt/forced-tear/?f=start');
  const box = await figure.root.boundingBox();
  await expect(locateEntries(figure)).toHaveCount(0);
  await page.keyboard.press('PageDown');
  const authors = locateEntries(figure).filter({ hasText: /^\s*(Ada|Ben|Cleo|Dan)\s*$/ });
  await expect(authors).toHaveCount(1);
  expect(await figure.root.boundingBox()).toEqual(box);
});

test('a colour is listed after the motion that brings it, and goes with Back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const { labels } = await loadRunAt('/embed/nat/two-cones/');
  const figure = await openSlide(page, `/embed/nat/two-cones/?f=${labels.dies! - 1}`);
  const dropped = locateEntries(figure).filter({ hasText: 'dropped' });
  await expect(dropped).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(dropped).toHaveCount(1);
  await page.keyboard.press('PageUp');
  await expect(dropped).toHaveCount(0);
});

test('two entries of one colour are both listed', async ({ page }) => {
  // Red marks the packets that are too late, and the gaps in the audio.
  const { last } = await loadRunAt('/embed/pieces/jitter-buffer/');
  const figure = await openSlide(page, `/embed/pieces/jitter-buffer/?f=${last}`);
  await expect(locateEntries(figure).filter({ hasText: /gap|too late/ })).toHaveCount(2);
});

test('outside a slide, print has the whole legend', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/crdt/forced-tear/?f=start');
  const undrawn = locateEntries(figure).filter({ hasText: 'Dan' });
  await expect(undrawn).toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expect(undrawn).toHaveCount(1);
});

test('a slide without room for the tables has the entry that drops a packet', async ({ page }) => {
  const figure = await openSlide(page, '/embed/nat/home-and-phone/?f=dies-too');
  const [, acceptedPort] = /port (\d+)/.exec((await figure.caption.textContent())!)!;
  await expect(figure.root.locator('.side > .state')).toBeHidden();
  const fact = figure.root.locator('.state-line > .current');
  await expect(fact).toContainText(`:${acceptedPort}`);
  await expect(fact).toBeInViewport({ ratio: 0.99 });
});

test('a slide whose panel has buttons shows the values of that panel', async ({ page }) => {
  const path = '/embed/pieces/b-tree/?f=5';
  const whole = await FigureView.open(page, path);
  const values = await whole.root.locator('.state tbody td').allTextContents();
  expect(values.length).toBeGreaterThan(0);
  const slide = await openSlide(page, path);
  await expect(slide.root.locator('.state-line dd')).toHaveText(values, { useInnerText: true });
  await expect(slide.root.locator('.state-line')).toBeVisible();
});

test('a question has no line of state, which could answer it', async ({ page }) => {
  const figure = await openSlide(page, '/embed/nat/a-minute-late/?ask=1');
  await expect(figure.root.locator('.state-line')).toHaveCount(0);
});
