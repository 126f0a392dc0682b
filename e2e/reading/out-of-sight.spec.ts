import type { Page } from '@playwright/test';
import { openArticle, read } from '../support/reading-probe.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';
import { LAPTOP, PHONE } from '../support/windows.ts';

/** The figure that takes keys, and the one that a reload shows, is the one that the reader sees. */

const getScrollY = (page: Page): Promise<number> => page.evaluate(() => Math.round(scrollY));
const scrollTo = (page: Page, top: number): Promise<unknown> =>
  page.evaluate((y) => {
    window.scrollTo(0, y);
    return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }, top);

for (const [path, id, viewport, top] of [
  ['/articles/flp-bivalence/', 'opening', LAPTOP, 3000],
  ['/articles/flp-bivalence/', 'opening', PHONE, 4000],
  ['/pieces/byzantine/', 'piece', PHONE, 3000],
  ['/', 'call', LAPTOP, 1200],
] as const)
  test(`keys pass a figure that is out of sight: ${path} at ${viewport.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const figure = await FigureView.open(page, path, id);
    const controls = [figure.button('Step'), figure.slider];
    for (const [at, key] of ['Space', 'Home', 'Enter', 'ArrowLeft'].entries()) {
      await scrollTo(page, 0);
      const control = (await controls[at % 2]!.isVisible()) ? controls[at % 2]! : controls[0]!;
      await expect(figure.root).toBeInViewport();
      await control.focus();
      await page.keyboard.press('ArrowRight');
      await page.dispatchEvent('body', 'wheel');
      await scrollTo(page, top);
      await expect(figure.root).not.toBeInViewport();
      await expect(figure.root).not.toHaveAttribute('data-mode', 'playing');
      await expect(control, 'scrolling leaves a screen reader’s place alone').toBeFocused();
      const [frame, before] = [await figure.getFrame(), await getScrollY(page)];
      await page.keyboard.press(key);
      if (key === 'Home') await expect.poll(() => getScrollY(page)).toBe(0);
      else {
        if (key === 'Space')
          await expect.poll(() => getScrollY(page)).toBeGreaterThan(before + 400);
        else await expect(page.locator('main :focus:not(.figure *)')).toBeInViewport();
        await page.keyboard.press('ArrowRight');
        expect(await figure.getFrame(), key).toBe(frame);
      }
    }
  });

test('a reload shows the passage’s figure without waiting for input', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openArticle(page, '/articles/nat-traversal/');
  const passage = page.locator('.passage[data-figure]').nth(20);
  await read(passage);
  // A saved frame would start the page too.
  await page.addInitScript(() => {
    sessionStorage.removeItem('lockstep:entry');
    history.replaceState(null, '');
  });
  await page.reload();
  // The page assumes a reader after 5 s.
  await expect(page.locator('.narrative[data-ready]')).toBeAttached({ timeout: 4500 });
  await expect(page.locator(`#${await passage.getAttribute('data-figure')}`)).toBeInViewport();
});
