import type { Page, ViewportSize } from '@playwright/test';
import { maxIndex, range } from 'd3-array';
import { measureHorizontalOverflow } from './legible.ts';
import { loadRunAt } from './runs.ts';
import { expect, simulateReader } from './site.ts';
import { findOverlaps, listWords } from './slide-probe.ts';
import { shouldCheck } from './thorough.ts';

/** Sizes at which figures are drawn unscaled, with the largest height from the header to the bar. */
export const SCREENS = [
  { viewport: { width: 1280, height: 720 }, maxHeight: 640, maxTeachingHeight: 696 },
  { viewport: { width: 390, height: 844 }, maxHeight: 844, maxTeachingHeight: 844 },
] as const;

const AS_IF_IN_VIEW = `.figure-mount { opacity: 1 !important; translate: none !important }
  .figure > :is(.caption, footer) { bottom: auto !important }`;

/** Resizes the window, and waits until the page has handled that. */
async function resize(page: Page, viewport: ViewportSize): Promise<void> {
  await page.setViewportSize(viewport);
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** Measures the frame of every figure of a page. */
const measureFrames = (page: Page) =>
  page.$$eval('section.figure', (figures) =>
    figures.map((figure) => {
      const all = (selector: string) => [...figure.querySelectorAll(selector)];
      const isVisible = (element: Element) => element.checkVisibility({ visibilityProperty: true });
      const box = (element: Element) => element.getBoundingClientRect();
      const hasOneFrame = figure.parentElement!.dataset.frames === '1';
      // An article leaves a panel that its text does not use to All controls.
      const unused = '.enabled-events, .strategies, .gauges, .folded-tray, .phones, .cluster-panel';
      // So does a piece, if the panel has only menus, or on a phone only controls.
      const isLeftOut = figure.matches(
        `.piece .teaching:not(:has(.state > .panel > :not(${innerWidth < 600 ? 'label, .by-hand' : 'label'})))`,
      );
      const state =
        isLeftOut || figure.matches(`.teaching:has(${unused}):not(:has(.gauges .next))`)
          ? []
          : ['.side > .state'];
      const required = [
        figure.matches('.simulator') ? 'header select' : '.name',
        ...['.stage .picture', '.caption p:not(.visually-hidden)'],
        ...(!hasOneFrame
          ? ['.step', '.back', '.scrubber .count', ':is(.scrubber input, .action)']
          : []),
        ...[...state, '.side > .legend'].filter((part) => all(part).length > 0),
      ];
      // On a phone the action lies on the scrubber's hidden track, between the buttons and the count.
      const bar = '.transport :is(.buttons, .count), .actions';
      const parts = all(`:scope > :is(header, .stage, .caption), .side > *, ${bar}`);
      const intersect = (a: DOMRect, b: DOMRect) =>
        Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
      const end = figure.querySelector('.transport') ?? figure.querySelector('.caption')!;
      return {
        id: figure.id,
        isTeaching: figure.matches('.teaching'),
        // A simulator has the whole window below the site's header.
        room: figure.matches('.simulator') ? innerHeight - box(figure).top - scrollY : 0,
        height: Math.round(box(end).bottom - box(figure).top),
        missing: required.filter((selector) => !all(selector).some(isVisible)),
        hiddenLabels: all('.picture text')
          .filter((text) => getComputedStyle(text).visibility === 'hidden')
          .map((text) => text.textContent),
        overlappingParts: parts.flatMap((a, i) =>
          parts
            .slice(i + 1)
            .filter((b) => intersect(box(a), box(b)))
            .map((b) => `${a.className} | ${b.className}`),
        ),
      };
    }),
  );

/** Lays out the pictures that are far from the window, which must not change any picture's size. */
async function layOutAllPictures(page: Page): Promise<void> {
  const [deferred, laidOut] = await page.$$eval('.figure .sheet', (sheets) => {
    const measure = () =>
      sheets.map(({ clientWidth, clientHeight }) => [clientWidth, clientHeight]);
    const before = measure();
    for (const mount of document.querySelectorAll('[data-mount]'))
      mount.setAttribute('data-started', '');
    return [before, measure()];
  });
  expect.soft(laidOut, 'sizes of the pictures').toEqual(deferred);
}

/** Expects every figure of the page to show its controls, labels and state on each screen. */
export async function expectWholeAtFirstSight(page: Page): Promise<void> {
  await page.waitForSelector('[data-deferred] [data-mount]:not([data-laid-out])', {
    state: 'detached',
  });
  await page.evaluate(() => document.fonts.ready);
  await layOutAllPictures(page);
  // Every figure is measured as if it were current, with caption and bar in their own places.
  const style = await page.addStyleTag({ content: AS_IF_IN_VIEW });
  for (const { viewport, maxHeight, maxTeachingHeight } of SCREENS) {
    await resize(page, viewport);
    const frames = await measureFrames(page);
    expect(frames.length).toBeGreaterThan(0);
    const faults: string[] = [];
    for (const { id, height, room, isTeaching, ...found } of frames) {
      const words = await listWords(page, id);
      const limit = Math.max(room, isTeaching ? maxTeachingHeight : maxHeight);
      const lists = {
        ...found,
        tooHigh: height > limit ? [`${height} px`] : [],
        overlappingWords: findOverlaps(words),
        clippedWords: words.filter(({ isClipped }) => isClipped).map(({ text }) => text),
        smallWords: words.filter(({ size }) => size < 11.95).map(({ text }) => text),
      };
      for (const [kind, list] of Object.entries(lists))
        if (list.length > 0) faults.push(`#${id} ${kind}: ${list.slice(0, 6).join(', ')}`);
    }
    expect.soft(faults, `figures at ${viewport.width} px`).toEqual([]);
    expect.soft(await measureHorizontalOverflow(page), 'horizontal overflow').toBe(0);
  }
  await style.evaluate((element: Element) => element.remove());
}

/** A phone, and a laptop's window at a zoom of 200%. */
const SMALL_VIEWPORTS = [SCREENS[1].viewport, { width: 640, height: 360 }];

/**
 * Expects a simulator to show its caption and Step on a phone's first screen, and in
 * the small windows as long as its picture is at the top.
 */
export async function expectBarWithPicture(page: Page): Promise<void> {
  for (const viewport of SMALL_VIEWPORTS) {
    await resize(page, viewport);
    const first = page.locator('section.figure').first();
    const hidden = await first.evaluate((figure, isPhone) => {
      const getBox = (selector: string) => figure.querySelector(selector)?.getBoundingClientRect();
      const step = '.transport .step';
      const isOnScreen = (box?: DOMRect) => !box || (box.top >= 0 && box.bottom <= innerHeight + 1);
      const listHidden = () => ['.caption', step].filter((part) => !isOnScreen(getBox(part)));
      scrollTo(0, 0);
      const isUnderBar = getBox('.caption')!.bottom > (getBox(step)?.top ?? innerHeight) + 1;
      const atFirst = isPhone
        ? [...listHidden(), ...(isUnderBar ? ['.caption'] : [])].map((part) => `${part} at first`)
        : [];
      scrollBy(0, getBox('.stage')!.top);
      const isCovered = isPhone && getBox('.picture')!.bottom > getBox('.caption')!.top + 1;
      const found = [...atFirst, ...listHidden(), ...(isCovered ? ['.picture'] : [])];
      scrollTo(0, 0);
      return found;
    }, viewport === SMALL_VIEWPORTS[0]);
    expect.soft(hidden, `hidden at ${viewport.width} px`).toEqual([]);
  }
}

/**
 * Expects nothing to cover the first picture of an article or piece before the reader has acted. It
 * is whole after a short scroll, and has its question above it unless Step is on the first screen.
 */
export async function expectUncoveredAtRest(
  page: Page,
  viewports: readonly ViewportSize[],
): Promise<void> {
  for (const viewport of viewports) {
    await resize(page, viewport);
    const first = page.locator('section.figure').first();
    const faults = await first.evaluate((figure) => {
      const getBox = (selector: string) => figure.querySelector(selector)?.getBoundingClientRect();
      const isOverPicture = (part: string): boolean => {
        const [box, { top, bottom }] = [getBox(part), getBox('.picture')!];
        return box !== undefined && box.top < bottom - 1 && box.bottom > top + 1;
      };
      const listCovering = () => ['.caption', '.transport'].filter(isOverPicture);
      scrollTo(0, 0);
      const found = listCovering();
      const isAbove = getBox('.caption')!.bottom <= getBox('.picture')!.top + 1;
      // A hands-on figure has its question in the text, and needs only its caption and Pause.
      const bar = getBox(figure.matches('.hands-on') ? '.actions' : '.transport');
      if (!isAbove && (bar ?? getBox('.caption')!).bottom > innerHeight + 1)
        found.push('the question is below the picture');
      const answer = figure.querySelector('.answer-button');
      const isAnswerable =
        answer?.checkVisibility({ visibilityProperty: true }) &&
        getBox('.answer-button')!.bottom <= innerHeight;
      if (isAbove && figure.querySelector('.prompt') && !isAnswerable)
        found.push('the question has no button in sight');
      scrollBy(0, Math.max(0, getBox('.picture')!.bottom - innerHeight));
      found.push(...listCovering());
      if (getBox('.picture')!.top < 0) found.push('the picture is higher than the window');
      if (scrollY > 0.6 * innerHeight) found.push('the picture is far down');
      scrollTo(0, 0);
      return found;
    });
    expect.soft(faults, `the picture at rest, at ${viewport.width} px`).toEqual([]);
  }
}

export const MAX_HEIGHT_CHANGE_PX = 8;
/** Numbers of evenly spaced frames at which a figure's height is measured. */
const MEASURED_FRAMES = { thorough: 25, sample: 7 };

/** Lists evenly spaced frames of an embed page's run, and the frame with the longest caption. */
async function listMeasuredFrames(path: string): Promise<readonly number[]> {
  const { frames, last, captionAt } = await loadRunAt(path);
  const { thorough, sample } = MEASURED_FRAMES;
  const stride = Math.ceil(last / (thorough - 1)) || 1;
  const all = range(last, -1, -stride);
  const spaced = shouldCheck('more frames', all.length <= sample)
    ? all
    : range(sample).map((i) => all[Math.round((i * (all.length - 1)) / (sample - 1))]!);
  const longest = maxIndex(frames, ({ index }) => captionAt(index).length);
  return [...new Set([...spaced, longest])];
}

/** Lists the path of the embed page of each figure's scenario. */
const listEmbedPaths = (page: Page) =>
  page.$$eval('section.figure', (figures) =>
    figures.map(({ parentElement, dataset }) => {
      const { topic } = JSON.parse(parentElement!.dataset.mount!);
      return `/embed/${topic}/${dataset.scenario}/`;
    }),
  );

/** Expects every figure of the page to keep its height over its run. */
export async function expectSteadyHeights(
  page: Page,
  viewports: readonly ViewportSize[] = SCREENS.map(({ viewport }) => viewport),
): Promise<void> {
  // A figure jumps to a requested frame, instead of playing up to it.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await simulateReader(page);
  await expect(page.locator('.narrative:not([data-ready])')).toHaveCount(0);
  const framesByFigure = await Promise.all((await listEmbedPaths(page)).map(listMeasuredFrames));
  for (const viewport of viewports) {
    await resize(page, viewport);
    const changes = await page.evaluate(
      async ([framesByFigure, maxChange]) => {
        const found: string[] = [];
        const figures = document.querySelectorAll<HTMLElement>('section.figure');
        for (const [index, figure] of figures.entries()) {
          const goTo = async (frame: number | string) => {
            const detail = { figure: figure.id, frame: String(frame), cause: 'scroll' };
            document.dispatchEvent(new CustomEvent('lockstep:goto', { detail }));
            while (!figure.dataset.ready) await new Promise(requestAnimationFrame);
            for (let i = 0; i < 20 || figure.ariaBusy; i++)
              await (i < 20 ? Promise.resolve() : new Promise(requestAnimationFrame));
            return figure.offsetHeight;
          };
          const initialFrame = figure.dataset.frame!;
          const heights = [figure.offsetHeight];
          for (const frame of framesByFigure[index]!) heights.push(await goTo(frame));
          await goTo(initialFrame);
          const [least, most] = [Math.min(...heights), Math.max(...heights)];
          if (most - least > maxChange) found.push(`#${figure.id}: ${least} to ${most} px`);
        }
        return found;
      },
      [framesByFigure, MAX_HEIGHT_CHANGE_PX] as const,
    );
    expect.soft(changes, `changes of height at ${viewport.width} px`).toEqual([]);
  }
}
