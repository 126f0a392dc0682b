import type { Page } from '@playwright/test';
import { sampleCases } from '../src/lab/testing/thorough.ts';
import { articles } from './runs.ts';
import { expect, sharedPageTest } from './site.ts';

/** A window of a laptop, and a phone's with the browser's own bars. */
const VIEWPORTS = [
  { width: 1280, height: 720 },
  { width: 390, height: 700 },
];

/** Checks that run in the page, since a round trip takes several animation frames. */
interface ReadingProbe {
  frames(count: number): Promise<void>;
  /** Polls a condition at each animation frame, for five seconds at most. */
  until(holds: () => boolean): Promise<boolean>;
  /** Scrolls until a sentence begins at a share of the window's height. */
  scrollTo(sentence: HTMLElement, share: number): Promise<void>;
  /** Scrolls until a sentence is the last one that has passed the line at which it is read. */
  read(sentence: HTMLElement): Promise<void>;
  isCurrent(sentence: HTMLElement): boolean;
  /** Lists which of sentence, picture and caption are not fully visible. */
  listHiddenParts(sentence: HTMLElement): readonly string[];
}
declare global {
  interface Window {
    reading: ReadingProbe;
  }
}

function installReadingProbe(): void {
  const frames = async (count: number) => {
    for (let i = 0; i < count; i++) await new Promise((done) => requestAnimationFrame(done));
  };
  const isWithin = (inner: DOMRect, top: number, bottom: number) =>
    inner.top >= top - 1 && inner.bottom <= bottom + 1;
  const scrollTo = (sentence: HTMLElement, share: number) => {
    const { top } = sentence.getClientRects()[0]!;
    window.scrollBy({ top: top - share * window.innerHeight, behavior: 'instant' });
    return frames(2);
  };
  window.reading = {
    frames,
    scrollTo,
    async until(holds) {
      const end = performance.now() + 5000;
      while (!holds() && performance.now() < end) await frames(1);
      return holds();
    },
    async read(sentence) {
      const own = document.getElementById(sentence.dataset.points!)!;
      for (let tries = 0; tries < 12; tries++) {
        const figure = document.querySelector('.folded > .figure') ?? own;
        const end = figure.getBoundingClientRect().bottom;
        const free = Math.min(Math.max(0, end), window.innerHeight);
        const line = free + 0.4 * (window.innerHeight - free);
        const first = sentence.getClientRects()[0]!;
        const { left, width } = sentence.closest('.article > *')!.getBoundingClientRect();
        const past = first.top + (first.height * (first.left - left)) / width - line;
        if (past <= 0 && past > -3) return;
        window.scrollBy({ top: past + 1, behavior: 'instant' });
        await frames(2);
      }
    },
    isCurrent: (sentence) => sentence.getAttribute('aria-current') === 'true',
    listHiddenParts(sentence) {
      const figure = document.getElementById(sentence.dataset.points!)!;
      const stage = figure.querySelector('.stage')!.getBoundingClientRect();
      const shown = (selector: string) =>
        [...figure.querySelectorAll(selector)].filter((one) => one.checkVisibility());
      const [picture] = shown('.stage .picture');
      const pictures = [picture!, ...shown('.stage [data-kept]')];
      const caption = figure.querySelector('.caption .words')!.getBoundingClientRect();
      const isSeen = (rect: DOMRect) =>
        sentence.contains(document.elementFromPoint(rect.left + 4, rect.top + rect.height / 2));
      const checks = {
        picture: pictures.every((one) =>
          isWithin(one.getBoundingClientRect(), Math.max(0, stage.top), stage.bottom),
        ),
        caption: isWithin(caption, stage.bottom, window.innerHeight),
        sentence: [...sentence.getClientRects()].every(isSeen),
      };
      return Object.entries(checks).flatMap(([part, whole]) => (whole ? [] : [part]));
    },
  };
}

/** Scrolls to a sentence of each figure as a reader does, and lists those without their picture. */
function readEach(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const { read, until, isCurrent, scrollTo, listHiddenParts } = window.reading;
    const faults: string[] = [];
    const seen = new Set<string | undefined>();
    for (const sentence of document.querySelectorAll<HTMLElement>('.article a[data-points]')) {
      if (!sentence.checkVisibility() || seen.has(sentence.dataset.points)) continue;
      seen.add(sentence.dataset.points);
      await read(sentence);
      const isShown = await until(() => isCurrent(sentence));
      await scrollTo(sentence, 0.7);
      const isWhole = await until(() => listHiddenParts(sentence).length === 0);
      if (!isShown || !isWhole)
        faults.push(
          `${sentence.textContent}: shown ${isShown}, hidden ${listHiddenParts(sentence)}`,
        );
    }
    return faults;
  });
}

/**
 * Presses each sentence in a window that is free of figures, now high up, now low down, and lists
 * those that scrolled the page, were covered, brought no figure, or not to where they point.
 */
function pressEach(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const { frames, scrollTo, until, isCurrent, listHiddenParts } = window.reading;
    const faults: string[] = [];
    const all = [...document.querySelectorAll<HTMLElement>('.article a[data-points]')];
    for (const [i, sentence] of all.filter((one) => one.checkVisibility()).entries()) {
      // Unpinning may change the figure's height, and move the sentence.
      for (const key of ['Escape', null]) {
        await scrollTo(sentence, [0.15, 0.4, 0.8][i % 3]!);
        if (key) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
        await frames(2);
      }
      const before = window.scrollY;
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
      const scrolled = window.scrollY - before;
      if (scrolled || !isShown || covered.length > 0 || notices.length > 0) {
        const found = { scrolled, isShown, covered, notices };
        faults.push(`${sentence.textContent}: ${JSON.stringify(found)}`);
      }
    }
    return faults;
  });
}

for (const viewport of VIEWPORTS) {
  // The narrower window has less room for both figure and sentence.
  const isNarrow = viewport.width < 600;
  for (const path of isNarrow ? articles : sampleCases(articles)) {
    sharedPageTest.describe(`${path} at ${viewport.width} × ${viewport.height}`, () => {
      sharedPageTest.use({ viewport });

      sharedPageTest(
        'a sentence has its picture beside it, when read and when pressed',
        async ({ page }) => {
          sharedPageTest.setTimeout(90_000);
          await page.goto(path);
          await page.evaluate(installReadingProbe);
          expect(await readEach(page)).toEqual([]);
          if (isNarrow) expect(await pressEach(page)).toEqual([]);
        },
      );
    });
  }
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
