import type { Page } from '@playwright/test';
import { THOROUGH } from '#core/testing/thorough.ts';
import { focusArticles } from '../support/focus.ts';
import { installReadingProbe } from '../support/reading-probe.ts';
import { articles } from '../support/runs.ts';
import { expect, sharedPageTest } from '../support/site.ts';

/** A window of a laptop, and a phone's with the browser's own bars. */
const VIEWPORTS = [
  { width: 1280, height: 720 },
  { width: 390, height: 700 },
];

/**
 * Presses sentences at several heights in a window without a pinned figure, and lists those that
 * scrolled the page, were covered, or did not bring their frame. Outside a thorough run these are
 * each figure's first and last; `static-html.spec.ts` checks the targets of all.
 */
function pressEach(page: Page): Promise<string[]> {
  return page.evaluate(async (isThorough) => {
    const { frames, scrollTo, until, isCurrent, listHiddenParts } = window.reading;
    const faults: string[] = [];
    const all = [...document.querySelectorAll<HTMLElement>('.article a[data-points]')].filter(
      (one) => one.checkVisibility(),
    );
    const byFigure = [...Map.groupBy(all, ({ dataset }) => dataset.points).values()];
    const sample = new Set(byFigure.flatMap((own) => [own[0]!, own.at(-1)!]));
    for (const [i, sentence] of all.entries()) {
      if (!isThorough && !sample.has(sentence)) continue;
      // Unpinning may change the figure's height, and move the sentence.
      for (const key of ['Escape', null]) {
        await scrollTo(sentence, [0.15, 0.4, 0.8][i % 3]!);
        if (key) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
        await frames(2);
      }
      const before = { scrollY: window.scrollY, top: sentence.getClientRects()[0]!.top };
      sentence.click();
      const isShown = await until(() => isCurrent(sentence));
      await frames(2);
      const at = sentence.getClientRects()[0]!;
      // In its place a picture that is not drawn anew yet may become higher, and push the text down.
      const isPushed = at.top > window.innerHeight - at.height;
      // Above a sentence high up there is no room for all of a picture.
      const covered = listHiddenParts(sentence).filter(
        (part) => part === 'caption' || (part === 'sentence' && !isPushed),
      );
      const figure = document.getElementById(sentence.dataset.points!)!;
      // A frame may show a violation on purpose; any other notice is a fault.
      const notices = [...figure.querySelectorAll('.notice')]
        .map((notice) => notice.textContent!)
        .filter((notice) => !notice.startsWith('Broken:'));
      // Scrolling that compensates for a slot's new height leaves the sentence in place.
      const scrolled = Math.abs(at.top - before.top) > 1 ? window.scrollY - before.scrollY : 0;
      if (scrolled || !isShown || covered.length > 0 || notices.length > 0) {
        const found = { scrolled, isShown, covered, notices };
        faults.push(`${sentence.textContent}: ${JSON.stringify(found)}`);
      }
    }
    return faults;
  }, THOROUGH);
}

// The phone has less room than the laptop for both figure and sentence.
for (const path of focusArticles) {
  sharedPageTest(`a pressed sentence of ${path} has its picture beside it`, async ({ page }) => {
    sharedPageTest.setTimeout(90_000);
    await page.setViewportSize(VIEWPORTS[1]!);
    await page.goto(path);
    await page.evaluate(installReadingProbe);
    expect(await pressEach(page)).toEqual([]);
  });
}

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

// The uncovered area does not depend on the article.
for (const path of articles.slice(0, 2)) {
  sharedPageTest(`nothing that takes the keys in ${path} is covered`, async ({ page }) => {
    await page.setViewportSize(VIEWPORTS[0]!);
    await page.goto(path);
    const sentence = page.locator('.article a[data-points]').filter({ visible: true }).nth(5);
    await page.evaluate(installReadingProbe);
    await sentence.evaluate(async (element) => {
      await window.reading.activate(document.getElementById(element.dataset.points!)!);
      await window.reading.read(element as HTMLElement);
      await window.reading.scrollTo(element as HTMLElement, 0.2);
    });
    await expect(page.locator('.folded [data-ready]')).toHaveCount(1);
    await sentence.focus();
    for (const key of [...Array(30).fill('Tab'), ...Array(45).fill('Shift+Tab')]) {
      await page.keyboard.press(key);
      await expect.poll(() => findCoveredFocus(page), { timeout: 2000 }).toBeNull();
    }
  });
}
