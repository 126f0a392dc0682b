import type { Page } from '@playwright/test';
import { topics } from '#catalog/topics.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { focusArticles, focusPieces } from '../support/focus.ts';
import { installReadingProbe } from '../support/reading-probe.ts';
import { expect, simulateReader, sharedPageTest as test } from '../support/site.ts';

/** Reading rules of decision 28, for every figure of every article and piece. */

const SCREENS = [
  { viewport: { width: 1280, height: 720 }, maxPinnedPx: 396 },
  { viewport: { width: 390, height: 844 }, maxPinnedPx: 380 },
];

/** Scrolls to each figure and its first sentence, and lists the figures that changed. */
const findAnsweredByScrolling = (page: Page) =>
  page.evaluate(async () => {
    const { read, until } = window.reading;
    const figures = [...document.querySelectorAll<HTMLElement>('.figure.inviting')];
    const frames = figures.map(({ dataset }) => dataset.frame);
    for (const figure of figures) {
      figure.parentElement!.scrollIntoView({ behavior: 'instant' });
      await until(() => 'ready' in figure.dataset);
      const sentence = document.querySelector<HTMLElement>(`a.points[data-points="${figure.id}"]`);
      if (sentence?.checkVisibility()) await read(sentence);
      // Longer than the dwell time of a sentence.
      await new Promise((resolve) => setTimeout(resolve, 130));
    }
    window.scrollTo({ top: 0, behavior: 'instant' });
    await window.reading.frames(2);
    return figures
      .filter((figure, i) => !figure.matches('.inviting') || figure.dataset.frame !== frames[i])
      .map(({ id }) => id);
  });

/** Lists the figures whose proof badge has the given visibility. */
const findBadges = (page: Page, isVisible: boolean) =>
  page.$$eval(
    '.under-figure',
    (badges, isVisible) =>
      badges
        .filter((badge) => badge.checkVisibility({ visibilityProperty: true }) === isVisible)
        .map((badge) => badge.previousElementSibling!.querySelector('.figure')!.id),
    isVisible,
  );

/** Answers each prediction that directly follows an untouched figure. */
async function answerPredictions(page: Page): Promise<void> {
  const open = page.locator('.figure-mount:has(> .untouched) + .under-figure + .predict');
  for (let left = await open.count(); left > 0; left--) {
    await open.first().locator('.choices button').first().click();
    await expect(open).toHaveCount(left - 1);
  }
}

/** Lists the figures whose invitation is “Show me”, or is smaller than another button. */
const findWeakInvitations = (page: Page) =>
  page.$$eval('.figure.inviting', (figures) =>
    figures.flatMap((figure) => {
      const getArea = ({ clientWidth, clientHeight }: Element) => clientWidth * clientHeight;
      const [largest] = [
        ...figure.querySelectorAll(':is(footer, header, .choices) button, .stage .main'),
      ]
        .filter((button) => button.checkVisibility({ visibilityProperty: true }))
        .sort((a, b) => getArea(b) - getArea(a));
      return largest?.matches('.main, .choices *') && largest.textContent !== 'Show me'
        ? []
        : [figure.id];
    }),
  );

/**
 * Plays each invitation on a simulated clock, then visits 25 frames of its run, or in a thorough
 * run all. Returns the captions with their display time (`null`: until a press), and the range of
 * the figure's height.
 */
const playStories = (page: Page) =>
  page.evaluate(async (isThorough) => {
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
    const stories = [];
    for (const figure of document.querySelectorAll<HTMLElement>('.figure.inviting')) {
      const getText = (selector: string) => figure.querySelector(selector)!.textContent;
      // The first press reveals the text of a piece, and with it the figure's header.
      const heights = figure.id === 'piece' ? [] : [figure.offsetHeight];
      const captions: { text: string; ms: number | null }[] = [];
      const prompt = getText('.prompt');
      do {
        figure.querySelector<HTMLElement>('footer .main')!.click();
        for (await render(); figure.dataset.mode === 'playing'; await render()) {
          const text = getText('.caption .words');
          if (captions.at(-1)?.text !== text) captions.push({ text, ms: 0 });
          captions.at(-1)!.ms! += advance();
        }
        captions.push({ text: getText('.caption .words'), ms: null });
        heights.push(figure.offsetHeight);
      } while (figure.matches('.mid-story'));
      const last = Number(getText('.caption .count').split(' of ')[1]);
      for (let frame = last; frame >= 0; frame -= isThorough ? 1 : Math.ceil(last / 24)) {
        const detail = { figure: figure.id, frame };
        document.dispatchEvent(new CustomEvent('lockstep:goto', { detail }));
        await render();
        heights.push(figure.offsetHeight);
      }
      stories.push({
        id: figure.id,
        captions: captions.filter(({ text }) => text !== prompt),
        growthPx: Math.max(...heights) - Math.min(...heights),
      });
    }
    Object.assign(window, native);
    return stories;
  }, THOROUGH);

/** Reads the first sentence of each figure. Returns its faults and the figure's pinned height. */
const readSentences = (page: Page) =>
  page.evaluate(async () => {
    const { read, until, isCurrent, scrollTo, listHiddenParts } = window.reading;
    const results = [];
    for (const answer of document.querySelectorAll('[data-predict] details'))
      answer.setAttribute('open', '');
    for (const figure of document.querySelectorAll<HTMLElement>('section.figure')) {
      const sentence = document.querySelector<HTMLElement>(`a.points[data-points="${figure.id}"]`);
      if (!sentence?.checkVisibility()) continue;
      await read(sentence);
      const isFollowed = await until(() => isCurrent(sentence));
      await scrollTo(sentence, 0.58);
      const isPinned = figure.matches('.folded > *');
      if (isPinned) await until(() => listHiddenParts(sentence).length === 0);
      const hiddenParts = isPinned ? listHiddenParts(sentence) : [];
      await scrollTo(sentence, 0.3);
      const pinnedPx = document.querySelector<HTMLElement>('.folded > .figure')?.offsetHeight ?? 0;
      results.push({ id: figure.id, isFollowed, hiddenParts, pinnedPx });
    }
    return results;
  });

/**
 * Presses the first control of each picture, and lists the figures that grew by a move or a refusal.
 * The row of tabs that a fork adds is not counted.
 */
const findGrowthByMoves = (page: Page) =>
  page.evaluate(async () => {
    window.scrollTo({ top: 0, behavior: 'instant' });
    await window.reading.frames(2);
    const grown: string[] = [];
    for (const figure of document.querySelectorAll<HTMLElement>('section.figure[data-ready]')) {
      const controls = [...figure.querySelectorAll<HTMLElement>('.stage button:enabled')];
      const control = controls.find((one) => one.checkVisibility({ visibilityProperty: true }));
      if (!control) continue;
      const measure = () =>
        figure.offsetHeight - (figure.querySelector('footer > .row')?.clientHeight ?? 0);
      const [height, frame] = [measure(), figure.dataset.frame];
      control.click();
      await new Promise((resolve) => setTimeout(resolve, 20));
      const isCaptioned = figure.dataset.frame !== frame || figure.querySelector('.refused');
      if (isCaptioned && measure() - height > 8) grown.push(`${figure.id}: ${measure() - height}`);
    }
    return grown;
  });

for (const { viewport, maxPinnedPx } of SCREENS) {
  test.describe(`at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });
    for (const path of [...focusArticles, ...focusPieces.map(({ id }) => `/pieces/${id}/`)]) {
      test(`${path} follows the reading rules`, async ({ page }) => {
        test.setTimeout(180_000);
        await page.goto(path);
        await simulateReader(page);
        await page.evaluate(installReadingProbe);
        expect.soft(await findBadges(page, true), 'badges before a result').toEqual([]);
        expect.soft(await findWeakInvitations(page), 'largest buttons').toEqual([]);
        expect.soft(await findAnsweredByScrolling(page), 'answered by scrolling').toEqual([]);

        const stories = await playStories(page);
        expect.soft(stories.length).toBeGreaterThan(0);
        for (const { id, captions, growthPx } of stories) {
          const hurried = captions.filter(
            ({ text, ms }) => ms !== null && ms < 600 + 500 + 330 * text.split(/\s+/).length,
          );
          expect.soft(hurried, `${id}: captions without time to read`).toEqual([]);
          const pauses = captions.map(({ ms }) => (ms === null ? '|' : '-')).join('');
          expect.soft(pauses, `${id}: captions between presses`).toMatch(/^(-{0,4}\|)+$/);
          expect.soft(growthPx, `${id}: change of height`).toBeLessThanOrEqual(8);
        }
        await answerPredictions(page);
        expect.soft(await findBadges(page, false), 'badges after a result').toEqual([]);

        const readings = await readSentences(page);
        if (focusArticles.includes(path))
          expect.soft(readings.some(({ pinnedPx }) => pinnedPx > 0)).toBe(true);
        for (const { id, isFollowed, hiddenParts, pinnedPx } of readings) {
          expect.soft(isFollowed, `${id}: follows its sentence`).toBe(true);
          expect.soft(hiddenParts, `${id}: hidden parts`).toEqual([]);
          expect.soft(pinnedPx, `${id}: pinned height`).toBeLessThanOrEqual(maxPinnedPx);
        }
        expect.soft(await findGrowthByMoves(page), 'growth by a move in a picture').toEqual([]);
      });
    }

    test('a running game has no badge, and “Show me” is text', async ({ page }) => {
      for (const { id, challenges } of topics.filter((topic) => topic.challenges?.length)) {
        await page.goto(`/play/${id}/${challenges![0]!.id}/`);
        await expect.soft(page.locator('.stamp')).toBeHidden();
        const showMe = page.getByRole('button', { name: 'Show me' });
        await expect(showMe).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
      }
    });
  });
}
