import type { Page } from '@playwright/test';
import { THOROUGH } from '#core/testing/thorough.ts';
import { SCREENS } from '../support/first-sight.ts';
import { installReadingProbe } from '../support/reading-probe.ts';
import { articles } from '../support/runs.ts';
import { expect, FigureView, simulateReader, sharedPageTest as test } from '../support/site.ts';
import { tagPage } from '../support/tags.ts';

/** Share of the window that a pinned figure covers: the aim, and the limit for a high picture. */
const SHARES = { 1280: { aim: 0.55, limit: 0.55 }, 390: { aim: 0.45, limit: 0.54 } };

async function openArticle(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await page.evaluate(() => document.fonts.ready);
  await simulateReader(page);
  await page.evaluate(installReadingProbe);
}

/** Scrolls to each sentence in turn. Returns its faults, and the share that a pinned figure covers. */
const readEach = (page: Page) =>
  page.evaluate(async () => {
    const { read, until, isCurrent, listHiddenParts } = window.reading;
    for (const fold of document.querySelectorAll('[data-predict] details, details.formal'))
      fold.setAttribute('open', '');
    const results = [];
    for (const sentence of document.querySelectorAll<HTMLElement>('a[data-points]')) {
      if (!sentence.checkVisibility()) continue;
      await read(sentence);
      // Some figures start only after a search in a worker, which takes seconds on a busy machine.
      const figure = document.getElementById(sentence.dataset.points!)!;
      await until(() => 'ready' in figure.dataset, 20_000);
      const isFollowed = await until(() => isCurrent(sentence));
      const pinned = document.querySelector('.pinned');
      // The visible rest of the figure's own slot is not covered text.
      const isOverText = pinned && pinned.getBoundingClientRect().bottom < 0.45 * innerHeight;
      results.push({
        name: `#${sentence.dataset.points} ${sentence.textContent.trim()}`,
        faults: [...listHiddenParts(sentence), ...(isFollowed ? [] : ['frame'])],
        share: isOverText ? pinned.querySelector('.figure')!.clientHeight / innerHeight : 0,
      });
    }
    return results;
  });

/**
 * Presses sentences at several heights of the window, and lists those that scrolled the page, were
 * covered, or did not bring their frame. Outside a thorough run it presses every fourth.
 */
const pressEach = (page: Page) =>
  page.evaluate(
    async (stride) => {
      const { frames, scrollTo, until, isCurrent, listHiddenParts } = window.reading;
      const found: string[] = [];
      const all = [...document.querySelectorAll<HTMLElement>('a.points')];
      for (const [i, sentence] of all.entries()) {
        if (i % stride !== 0 || !sentence.checkVisibility()) continue;
        await scrollTo(sentence, [0.15, 0.4, 0.8][i % 3]!);
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
        await frames(1);
        const before = window.scrollY;
        sentence.click();
        await frames(1);
        const isShown = await until(() => isCurrent(sentence));
        const faults = [
          ...listHiddenParts(sentence),
          ...(isShown ? [] : ['frame']),
          ...(window.scrollY === before ? [] : ['scrolled']),
        ];
        if (faults.length > 0) found.push(`${sentence.textContent.trim()}: ${faults.join(', ')}`);
      }
      return found;
    },
    THOROUGH ? 1 : 4,
  );

for (const path of articles) {
  for (const { viewport } of SCREENS) {
    test(
      `each sentence of ${path} has its picture beside it at ${viewport.width} px`,
      tagPage(path),
      async ({ page }, info) => {
        test.setTimeout(120_000);
        await page.setViewportSize(viewport);
        await openArticle(page, path);
        const results = await readEach(page);
        const { aim, limit } = SHARES[viewport.width];
        const beyondAim = results.filter(({ share }) => share > aim).length;
        const description = `${results.length} sentences, ${beyondAim} with more than ${aim} covered`;
        info.annotations.push({ type: 'pinning', description });
        expect(results.some(({ share }) => share > 0)).toBe(true);
        const faulty = results.filter(({ faults, share }) => faults.length > 0 || share > limit);
        expect
          .soft(
            faulty.map((each) => JSON.stringify(each)),
            'by scrolling',
          )
          .toEqual([]);
        // A phone has less room for both figure and sentence.
        if (viewport.width === 390 || THOROUGH)
          expect(await pressEach(page), 'pressed').toEqual([]);
      },
    );
  }
}

const NAT_ARTICLE = '/articles/nat-traversal/';
const read = (page: Page, index: number) =>
  page
    .locator('a.points[data-points=punch]')
    .nth(index)
    .evaluate((sentence: HTMLElement) => window.reading.read(sentence));
/** Waits longer than a figure takes to follow a sentence. */
const outwaitDwell = (page: Page) => page.waitForTimeout(400);

test('scrolling neither answers an open prediction nor leaves the reader’s own run', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 1400 });
  await openArticle(page, NAT_ARTICLE);
  const figure = new FigureView(page, 'punch');
  const prediction = page.locator('[data-predict][data-figure=punch]').first();
  const question = prediction.locator('.question a');
  await question.evaluate((sentence: HTMLElement) => window.reading.read(sentence));
  await expect(question).toHaveAttribute('aria-current', 'true');
  await prediction
    .locator('~ p a.points')
    .first()
    .evaluate((sentence: HTMLElement) => window.reading.read(sentence));
  await outwaitDwell(page);
  await expect(question).toHaveAttribute('aria-current', 'true');

  await figure.root.locator('..').evaluate((slot) => slot.scrollIntoView());
  await figure.takeFirstChoice();
  const frame = await figure.getFrame();
  await read(page, 2);
  await outwaitDwell(page);
  await figure.expectFrame(frame);
  await expect(figure.root.locator('.fork')).toHaveCount(1);
});

test('a pinned figure is stepped and closed, and a low window pins it at a press', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openArticle(page, NAT_ARTICLE);
  const figure = new FigureView(page, 'punch');
  const sentence = page.locator('a.points[data-points=punch]').nth(2);
  await read(page, 2);
  await expect(sentence).toHaveAttribute('aria-current', 'true');
  const frame = await figure.getFrame();
  await figure.press('Step');
  await expect.poll(() => figure.getFrame()).toBeGreaterThan(frame);
  const { y } = (await sentence.boundingBox())!;
  await page.getByRole('button', { name: /^Close/ }).click();
  await expect(page.locator('.pinned')).toHaveCount(0);
  await expect(sentence).toBeFocused();
  expect((await sentence.boundingBox())!.y).toBe(y);

  await page.setViewportSize({ width: 844, height: 390 });
  await sentence.evaluate((element: HTMLElement) => window.reading.scrollTo(element, 0.2));
  await expect(page.locator('.pinned')).toHaveCount(0);
  const scrollY = await page.evaluate(() => window.scrollY);
  await sentence.press('Enter');
  await expect(figure.picture).toBeInViewport({ ratio: 0.99 });
  await figure.expectFrame(frame);
  expect(await page.evaluate(() => window.scrollY)).toBe(scrollY);
});

/** Describes the focused element if another covers it; else `null`. */
function findCoveredFocus(page: Page): Promise<string | null> {
  return page.evaluate(() => {
    const focused = document.activeElement!;
    const { left, top, right, bottom } = focused.getClientRects()[0]!;
    const middle = (Math.max(0, top) + Math.min(window.innerHeight, bottom)) / 2;
    const at = document.elementFromPoint((left + right) / 2, middle);
    const free = at !== null && (focused.contains(at) || at.contains(focused));
    return free ? null : `${focused.outerHTML.slice(0, 120)} at ${top}`;
  });
}

test('nothing that takes the focus is covered by a pinned figure', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openArticle(page, NAT_ARTICLE);
  await read(page, 5);
  await expect(page.locator('.pinned [data-ready]')).toHaveCount(1);
  await page.locator('a.points[data-points=punch]').nth(5).focus();
  for (const key of [...Array(30).fill('Tab'), ...Array(45).fill('Shift+Tab')]) {
    await page.keyboard.press(key);
    await expect.poll(() => findCoveredFocus(page), { timeout: 2000 }).toBeNull();
  }
});
