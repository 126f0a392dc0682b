import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { expectAccessible } from './axe.ts';
import { restorePainting, skipPainting } from './painting.ts';
import { look, openArticle, read, watchShifts } from './reading-probe.ts';
import { expect, sharedPageTest as test } from './site.ts';
import { LAPTOP } from './windows.ts';

/** Tests that the checks still find planted faults in a page that is not painted. */

const PIECE = '/pieces/skip-list/';
const PLAIN_PAGE = '/about/';

test.use({ viewport: LAPTOP });

async function isBlank(page: Page): Promise<boolean> {
  const { channels } = await sharp(await page.screenshot()).stats();
  return channels.every(({ min, max }) => min === max);
}

test('a page is blank until painting is restored, or another page opens', async ({ page }) => {
  await page.goto(PLAIN_PAGE);
  await skipPainting(page, true);
  await skipPainting(page, true);
  expect(await isBlank(page)).toBe(true);
  await restorePainting(page);
  expect(await isBlank(page)).toBe(false);
  await skipPainting(page, true);
  await page.reload();
  expect(await isBlank(page)).toBe(false);
});

test('a covering element and a layout shift are reported without painting', async ({ page }) => {
  await openArticle(page, PIECE);
  await skipPainting(page, true);
  const passage = page.locator('.passage').first();
  await read(passage);
  expect(await look(passage)).toEqual([]);

  await page.evaluate(() =>
    document.body.insertAdjacentHTML(
      'beforeend',
      '<div style="position: fixed; inset: 0; z-index: 1000"></div>',
    ),
  );
  expect(await look(passage)).toEqual(expect.arrayContaining(['passage', '.stage', 'footer']));

  const shifts = await watchShifts(page);
  const listShifts = () => shifts.evaluate((set) => [...set]);
  await page.evaluate(() => window.reading.rest());
  expect(await listShifts()).toEqual([]);
  await passage.evaluate((element) => {
    element.style.cssText = 'position: relative; left: 40px';
  });
  await expect.poll(listShifts).toContainEqual(expect.stringContaining('.passage'));
});

test('axe restores painting, and reports faint text', async ({ page }) => {
  await page.goto(PLAIN_PAGE);
  await page.locator('main').evaluate((main) => {
    main.insertAdjacentHTML(
      'afterbegin',
      '<p style="color: #ddd; background: #fff">Faint text</p>',
    );
  });
  await skipPainting(page, true);
  await expect(expectAccessible(page, PLAIN_PAGE)).rejects.toThrow('color-contrast');
  expect(await isBlank(page)).toBe(false);
});
