import type { Page } from '@playwright/test';
import { skipPainting } from '../support/painting.ts';
import { listFaults, openArticle, type Sighting, watchShifts } from '../support/reading-probe.ts';
import { articles } from '../support/runs.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';
import { tagPage } from '../support/tags.ts';
import { describeThorough, shouldCheck } from '../support/thorough.ts';
import { LAPTOP, LARGE, PHONE } from '../support/windows.ts';

/** A reader who only scrolls sees the frame of every passage. */

/** This article is also read in a large window and backwards, which tests shared code. */
const SAMPLED = articles.at(-1);
const STEP_PX = 100;

/** Lists the figures whose height changes between their passages. */
const listHeightChanges = (sightings: readonly Sighting[]) =>
  [...Map.groupBy(sightings, ({ figure }) => figure)].flatMap(([id, seen]) => {
    const heights = new Set(seen.map(({ figureHeight }) => figureHeight));
    return heights.size > 1 ? [`#${id}: ${[...heights].join(', ')} px`] : [];
  });

/** Expects the ending before any appendix, with its picture and no figure. Keeps the scroll offset. */
async function expectEnding(page: Page): Promise<void> {
  await expect(page.locator('#going-further ~ .ending, .narrative ~ .ending')).toHaveCount(0);
  const offset = await page.evaluate(() => scrollY);
  await page.locator('.ending').evaluate((ending) => ending.scrollIntoView());
  await expect(page.locator('.ending .lesson')).toBeInViewport({ ratio: 0.99 });
  const isBeside = page.viewportSize()!.width > PHONE.width;
  await expect(page.locator('.ending figure')).toBeInViewport({ ratio: isBeside ? 0.99 : 0.5 });
  await expect(page.locator('.figure-slot.current, .passage.current')).toHaveCount(0);
  await page.evaluate((top) => scrollTo(0, top), offset);
}

for (const path of articles) {
  for (const viewport of [LAPTOP, PHONE, LARGE]) {
    describeThorough(
      'more window sizes',
      () => {
        test(`scrolling ${path} at ${viewport.width} px`, tagPage(path), async ({ page }) => {
          test.setTimeout(180_000);
          await page.setViewportSize(viewport);
          await page.emulateMedia({ reducedMotion: 'reduce' });
          await openArticle(page, path);
          await skipPainting(page);
          // `fold.spec.ts` passes a closed fold.
          for (const fold of await page.locator('.fold').all())
            await fold.evaluate((element) => element.setAttribute('open', ''));
          const passages = await page
            .locator('.passage:visible')
            .evaluateAll((all) => all.map((passage) => passage.textContent.trim().slice(0, 50)));
          expect(passages.length).toBeGreaterThan(15);
          const shifts = await watchShifts(page);

          const down = await page.evaluate((step) => window.reading.sweep(step), STEP_PX);
          expect(down.map(({ text }) => text)).toEqual(passages);
          expect.soft(listFaults(down), 'scrolling down').toEqual([]);
          expect
            .soft(listHeightChanges(down.filter(({ isDocked }) => !isDocked)), 'heights')
            .toEqual([]);
          expect.soft(await shifts.evaluate((set) => [...set]), 'layout shifts').toEqual([]);
          // Beside the text in a low window, a state may scroll to its changed row.
          if (viewport !== LAPTOP) {
            const scrolling = down.filter(({ hiddenState }) => hiddenState > 1);
            expect
              .soft([...new Set(scrolling.map(({ figure }) => figure))], 'tall states')
              .toEqual([]);
          }
          await expect(page).toHaveURL(path);
          expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
          expect(await page.locator('.caption [aria-live]').allTextContents()).not.toContainEqual(
            expect.stringMatching(/\S/),
          );

          await test.step('the ending has the picture of the result', () => expectEnding(page));

          if (!shouldCheck('more examples of a feature', path === SAMPLED)) return;
          // Backwards, a passage is current from the moment that the next one leaves the line.
          const up = await page.evaluate((step) => window.reading.sweep(step), -STEP_PX);
          expect(up.map(({ text }) => text).toReversed()).toEqual(passages);
          const frameFaults = up.map((seen) => ({
            ...seen,
            faults: seen.faults.filter((fault) => ['scenario', 'frame', 'marked'].includes(fault)),
          }));
          expect(listFaults(frameFaults), 'scrolling up').toEqual([]);
        });
      },
      viewport !== LARGE || path === SAMPLED,
    );
  }
}
