import type { Page } from '@playwright/test';
import {
  expectSteadyHeights,
  expectUncoveredAtRest,
  expectWholeAtFirstSight,
  MAX_HEIGHT_CHANGE_PX,
  SCREENS,
} from '../support/first-sight.ts';
import {
  expectAccessibleText,
  expectPrintedWhole,
  expectReflow,
  expectSelfContained,
  NARROWEST,
} from '../support/page-checks.ts';
import { skipPainting } from '../support/painting.ts';
import { articles } from '../support/runs.ts';
import { expect, FigureView, hydrateAll, sharedPageTest as test } from '../support/site.ts';
import { tagPage } from '../support/tags.ts';
import { LAPTOP, PHONE } from '../support/windows.ts';

/** The page of an article. All checks that need no scrolling share one page load. */

/** Plays a story on a simulated clock. Returns each caption and its time; `null` is until a press. */
const playStory = (page: Page, id: string) =>
  page.evaluate(async (id) => {
    const figure = document.getElementById(id)!;
    const native = { setTimeout, clearTimeout };
    const timers = new Map<number, { run: () => void; ms: number }>();
    let lastId = 1e6;
    Object.assign(window, {
      setTimeout: (run: () => void, ms = 0) => timers.set(++lastId, { run, ms }) && lastId,
      clearTimeout: (id: number) => timers.delete(id),
    });
    const render = async () => {
      for (let i = 0; i < 5; i++) await Promise.resolve();
    };
    /** Runs the next timer, and returns the time that passed. */
    const advance = () => {
      const [id, { run, ms }] = [...timers].sort((a, b) => a[1].ms - b[1].ms)[0]!;
      timers.delete(id);
      for (const timer of timers.values()) timer.ms -= ms;
      run();
      return ms;
    };
    const getText = (selector: string) => figure.querySelector(selector)!.textContent;
    const captions: { text: string; ms: number | null }[] = [];
    const prompt = getText('.prompt');
    do {
      figure.querySelector<HTMLElement>('footer .story')!.click();
      for (await render(); figure.dataset.mode === 'playing'; await render()) {
        const text = getText('.caption .words');
        if (captions.at(-1)?.text !== text) captions.push({ text, ms: 0 });
        captions.at(-1)!.ms! += advance();
      }
      captions.push({ text: getText('.caption .words'), ms: null });
    } while (figure.matches('.mid-story'));
    Object.assign(window, native);
    return captions.filter(({ text }) => text !== prompt);
  }, id);

async function findOpening(page: Page): Promise<FigureView> {
  return new FigureView(page, (await page.locator('section.figure').first().getAttribute('id'))!);
}

async function expectFirstScreen(page: Page): Promise<void> {
  const figure = await findOpening(page);
  const problem = page.locator('.narrative > p').first();
  for (const viewport of [LAPTOP, PHONE]) {
    await expectUncoveredAtRest(page, [viewport]);
    await expect(problem).toBeInViewport({ ratio: 0.99 });
    if (viewport === LAPTOP) await expect(figure.button('Step')).toBeInViewport({ ratio: 0.99 });
    await expect(figure.root.locator('.caption')).toBeInViewport({ ratio: 0.99 });
  }
  // The form for a reader's workload is too high for the place beside the text, so it opens as a page.
  const leaving =
    '.narrative a[href^="/embed/"]:not([data-points], [data-guest], [id], [href*="/race-yours/"])';
  await expect(page.locator(leaving)).toHaveCount(0);
}

/** Expects a story that starts beside its picture, leaves time to read, and keeps the figure's height. */
async function expectReadableStory(opening: FigureView): Promise<void> {
  const { page } = opening;
  const measureHeight = () => opening.root.evaluate((root: HTMLElement) => root.offsetHeight);
  const heights: number[] = [];
  await page.evaluate(() => window.scrollTo(0, 0));
  for (const { viewport } of SCREENS) {
    await page.setViewportSize(viewport);
    await opening.storyButton.evaluate((button) => button.scrollIntoView({ block: 'nearest' }));
    await expect(opening.picture).toBeInViewport({ ratio: 0.99 });
    await expect(opening.storyButton).toBeInViewport({ ratio: 0.99 });
    heights.push(await measureHeight());
  }
  const start = await opening.getFrame();
  const captions = await playStory(page, (await opening.root.getAttribute('id'))!);
  expect(await opening.getFrame()).toBeGreaterThan(start);
  const hurried = captions.filter(
    ({ text, ms }) => ms !== null && ms < 600 + 500 + 330 * text.split(/\s+/).length,
  );
  expect(hurried, 'captions without time to read').toEqual([]);
  const pauses = captions.map(({ ms }) => (ms === null ? '|' : '-')).join('');
  expect(pauses, 'at most five captions between presses').toMatch(/^(-{0,4}\|)+$/);
  for (const { viewport } of SCREENS.toReversed()) {
    await page.setViewportSize(viewport);
    const before = heights.pop()!;
    await expect
      .poll(async () => Math.abs((await measureHeight()) - before), 'change of height')
      .toBeLessThanOrEqual(MAX_HEIGHT_CHANGE_PX);
  }
}

for (const path of articles) {
  test(
    `${path} fits every window, prints, plays its story and passes axe`,
    tagPage(path),
    async ({ page, viewport }) => {
      test.setTimeout(300_000);
      await page.setViewportSize(SCREENS[0].viewport);
      await page.goto(path);
      await skipPainting(page);
      await test.step('the first screen has the problem and the question', () =>
        expectFirstScreen(page));
      await test.step('figures show their controls, labels and state', () =>
        expectWholeAtFirstSight(page));

      await test.step('it is printed whole, with nothing to press', async () => {
        await expectPrintedWhole(page, path);
        // Printing adds copies of the figures, which the later steps must not measure.
        await page.$$eval('.key-frame', (copies) => {
          for (const copy of copies) copy.replaceChildren();
        });
        await page.emulateMedia({ media: null });
      });

      await test.step('it is self-contained, and fits at 320 px and at twice the text size', async () => {
        await page.setViewportSize(NARROWEST);
        await hydrateAll(page);
        await expectSelfContained(page);
        await expectReflow(page);
      });

      await test.step('the opening figure plays its story', async () => {
        await page.setViewportSize(viewport!);
        const opening = await findOpening(page);
        await opening.waitUntilReady();
        if (await page.locator('#opening:not(.hands-on)').count())
          await expectReadableStory(opening);
      });

      await test.step('figures keep their heights', () => expectSteadyHeights(page));
      await page.setViewportSize(viewport!);
      await test.step('axe finds nothing', () => expectAccessibleText(page, path));
    },
  );
}
