import type { Locator } from '@playwright/test';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';
import { describeThorough } from '../support/thorough.ts';

/** A sentence of a piece brings the figure to the reader. */

const PIECE = '/pieces/skip-list/';

const isUncovered = (element: Locator) =>
  element.evaluate((target) => {
    const { left, top, height } = target.getClientRects()[0]!;
    return target.contains(document.elementFromPoint(left + 4, top + height / 2));
  });

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
]) {
  describeThorough(
    'more window sizes',
    () => {
      test(`a pressed pointer docks the figure in view at ${viewport.width} px`, async ({
        page,
      }) => {
        await page.setViewportSize(viewport);
        const figure = await FigureView.open(page, PIECE, 'piece');
        const getHeight = () => page.evaluate(() => document.documentElement.scrollHeight);
        const height = await getHeight();
        const pointer = page.locator('a.points').last();
        await pointer.evaluate((link) => link.scrollIntoView({ block: 'start' }));
        await pointer.click();
        await expect(pointer).toHaveAttribute('aria-current', 'true');
        for (const part of [figure.picture, figure.caption, figure.button('Step')])
          await expect(part).toBeInViewport({ ratio: 0.99 });
        expect(await isUncovered(pointer)).toBe(true);
        expect(await getHeight()).toBe(height);

        await figure.press('Close');
        await expect(figure.root).not.toHaveClass(/docked/);
        await expect(pointer).toBeFocused();
        await pointer.click();
        await expect(figure.root).toHaveClass(/docked/);
        await page.evaluate(() => window.scrollTo(0, 0));
        await expect(figure.root).not.toHaveClass(/docked/);
      });
    },
    viewport.width < 1920,
  );
}

test('at a zoom of 200% a pressed pointer expands the figure', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  const figure = await FigureView.open(page, PIECE, 'piece');
  const pointer = page.locator('a.points').last();
  await pointer.click();
  await expect(figure.root).toHaveClass(/expanded/);
  await expect(figure.caption).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('Escape');
  await expect(pointer).toBeFocused();
  expect(await isUncovered(pointer)).toBe(true);
});

test('on a phone the field precedes the caption, and state and presets follow the bar', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await FigureView.open(page, PIECE, 'piece');
  await figure.root.evaluate((root) => root.scrollIntoView());
  const parts = [
    figure.picture,
    figure.root.getByRole('list', { name: 'Legend' }),
    figure.root.getByRole('textbox'),
    figure.caption.locator('..'),
    figure.button('Step'),
    figure.root.locator('.state').getByRole('table'),
    figure.root.getByRole('combobox', { name: 'Preset' }),
  ];
  const tops = await Promise.all(parts.map(async (part) => (await part.boundingBox())!.y));
  expect(tops).toEqual(tops.toSorted((a, b) => a - b));
  await figure.takeFirstChoice();
  await expect(figure.tabs).toHaveCount(2);
});

test('a pointer moves only the figure that it names, and arrow keys only the first', async ({
  page,
}) => {
  const first = await FigureView.open(page, '/pieces/byzantine/', 'piece');
  const second = new FigureView(page, 'second');
  await second.waitUntilReady();
  await page.keyboard.press('ArrowRight');
  await expect(first.root).toHaveAttribute('data-frame', '1');
  await expect(second.root).toHaveAttribute('data-frame', '0');

  const pointer = page.locator('[data-points=second]').first();
  await pointer.evaluate((link) => link.scrollIntoView({ block: 'end' }));
  await pointer.click();
  await expect(pointer).toHaveAttribute('aria-current', 'true');
  await expect(second.picture).toBeInViewport({ ratio: 0.99 });
  await expect(first.root).toHaveAttribute('data-frame', '1');
});
