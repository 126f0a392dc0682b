import type { Page } from '@playwright/test';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { expectAccessible, expectAccessibleStructure } from '../support/axe.ts';
import {
  expectSteadyHeights,
  expectUncoveredAtRest,
  expectWholeAtFirstSight,
  SCREENS,
} from '../support/first-sight.ts';
import { skipPainting } from '../support/painting.ts';
import { isOutsideCourse, loadRun, sampledPieces } from '../support/runs.ts';
import { expectRunToSurviveSettings } from '../support/settings.ts';
import { expect, FigureView, simulateReader, sharedPageTest as test } from '../support/site.ts';
import { expectSteps } from '../support/stepping.ts';
import { tagPage } from '../support/tags.ts';
import { shouldCheck } from '../support/thorough.ts';
import { LAPTOP, PHONE } from '../support/windows.ts';

/** The page of a piece. All its checks share one page load. */

/** Largest distance from the picture to its move buttons on a phone, in CSS pixels. */
const MAX_MOVES_DISTANCE_PX = 60;

/** Lists the parts of the page that are missing or hidden, in one round trip. */
const findHiddenParts = (page: Page) =>
  page.locator('article').evaluate((article) =>
    [
      'h1',
      'header + p',
      '#piece',
      ':is(.narrative, .narrative > .dock) > :is(p, ul, pre, h2)',
      '#in-practice',
      '.check p',
      '[data-link=next]',
    ].filter((selector) => {
      const parts = [...article.querySelectorAll(selector)];
      return parts.length === 0 || parts.some((part) => !part.checkVisibility());
    }),
  );

for (const piece of pieces) {
  const { id, scenarios, listedIn } = piece;
  const path = `/pieces/${id}/`;
  const topic = topics.find((each) => each.id === listedIn)!;
  const isSampled = sampledPieces.includes(piece);

  test(`${id} shows its whole figure, and keeps its height`, tagPage(path), async ({ page }) => {
    await page.goto(path);
    await skipPainting(page);
    expect(await findHiddenParts(page)).toEqual([]);
    await page.evaluate(() => document.querySelector('.folded-figure')?.setAttribute('open', ''));
    await simulateReader(page);
    await page.waitForSelector('.narrative[data-ready]');
    await expectWholeAtFirstSight(page);
    await expectUncoveredAtRest(page, [LAPTOP, PHONE]);
    await page.waitForFunction(() => document.getElementById('piece')!.dataset.ready);
    const figure = new FigureView(page, 'piece');
    for (const { viewport } of SCREENS) {
      await page.setViewportSize(viewport);
      const label = `${id} at ${viewport.width} px`;
      // `kinds.spec.ts` scans the figures, and `static-html.spec.ts` every page's headings and links.
      if (shouldCheck('more accessibility scans', piece === pieces[0]))
        await expectAccessible(page, label);
      else if (viewport === SCREENS[1].viewport && isSampled)
        await expectAccessibleStructure(page, label);
      await skipPainting(page);
      await expectSteadyHeights(page, [viewport]);
    }
    const distance = await figure.root.evaluate((root) => {
      const [picture, moves] = ['.picture', '.brief .moves'].map((part) =>
        root.querySelector(part)?.getBoundingClientRect(),
      );
      return moves ? moves.top - picture!.bottom : 0;
    });
    expect(distance).toBeLessThanOrEqual(MAX_MOVES_DISTANCE_PX);
    // `kinds.spec.ts` steps every figure at 320 px.
    if (shouldCheck('more window sizes'))
      await expectSteps(figure, await loadRun(topic, scenarios[0]!));
    // `src/catalog/settings.test.ts` checks in Node that runs survive settings.
    if (!scenarios[0]!.configSchema) return;
    if (shouldCheck('more examples of a feature', isSampled || !isOutsideCourse(piece)))
      await expectRunToSurviveSettings(figure);
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a piece has its text on screen and in print, and no button', async ({ page }) => {
    await page.goto(`/pieces/${pieces[0]!.id}/`);
    expect(await findHiddenParts(page)).toEqual([]);
    await expect(page.getByRole('button').filter({ visible: true })).toHaveCount(0);
    await page.emulateMedia({ media: 'print' });
    expect(await findHiddenParts(page)).toEqual(['[data-link=next]']);
  });
});
