import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { isMainTopic } from '#site/navigation/topic-order.ts';
import { expectAccessible } from '../support/axe.ts';
import { findJumps, listAnimatedElements } from '../support/motion-probe.ts';
import { restorePainting, skipPainting } from '../support/painting.ts';
import {
  type ExpectedRun,
  isOutsideCourse,
  kinds,
  loadRun,
  sampledKinds,
  sampledPieces,
} from '../support/runs.ts';
import { expect, FigureView, sharedPageTest } from '../support/site.ts';
import { findStaticGaps } from '../support/static-panel.ts';
import { expectFitted, expectFrames, expectSteps } from '../support/stepping.ts';
import { expectStillLikeScreen } from '../support/still.ts';
import { tagPage } from '../support/tags.ts';
import { shouldCheck } from '../support/thorough.ts';

/** Tolerance for figure-specific rows, which the oEmbed height does not measure. */
const HEIGHT_TOLERANCE_PX = 60;
/** Overlap with the iframe's edge that hides only the bar's padding. */
const BAR_TOLERANCE_PX = 3;
/** The table of all pairs of NATs stands under its picture, and scrolls. */
const SCROLLING_SCENARIO = 'nat/matrix';
/** This picture has CSS variables in its attributes, which an export has to resolve. */
const SCENARIO_WITH_VARIABLES = 'pieces/aba';

/** Expects a picture with shapes or cells. Some are worked out before they can be drawn. */
const expectDrawn = ({ drawing }: FigureView): Promise<void> =>
  expect.poll(() => drawing.locator('rect, path, circle, text, td').count()).toBeGreaterThan(1);

/** Expects a frame to fit at each width. */
async function expectFittedAt(
  figure: FigureView,
  run: ExpectedRun,
  frame: number,
  widths: readonly number[],
): Promise<void> {
  await expectFrames(figure, run, [frame]);
  for (const width of widths) {
    await figure.page.setViewportSize({ width, height: 900 });
    await expectFitted(figure, `at ${width} px, frame ${frame}`);
  }
}

/** Expects an exported SVG that does not depend on the page. */
async function expectSelfContainedExport(figure: FigureView): Promise<void> {
  await restorePainting(figure.page);
  await figure.press('More');
  const file = await figure.download('Export SVG');
  expect(file.suggestedFilename()).toMatch(/^[\w-]+-\d+\.svg$/);
  const svg = readFileSync(await file.path(), 'utf8');
  const found = await figure.page.evaluate(async (text) => {
    const parsed = new DOMParser().parseFromString(text, 'image/svg+xml');
    const all = [...parsed.querySelectorAll('*')];
    const image = new Image();
    image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
    await image.decode();
    return {
      malformed: parsed.querySelector('parsererror')?.textContent ?? null,
      root: parsed.documentElement.nodeName,
      namespace: parsed.documentElement.namespaceURI,
      title: parsed.querySelector('svg > title')?.textContent,
      classes: all.filter((e) => e.hasAttribute('class')).map((e) => e.outerHTML.slice(0, 80)),
      variables: /var\(--/.test(text),
      foreign: all.filter((e) => /^https?:/.test(e.getAttribute('href') ?? '')).length,
      width: image.width,
      height: image.height,
    };
  }, svg);
  expect(found).toMatchObject({
    malformed: null,
    root: 'svg',
    namespace: 'http://www.w3.org/2000/svg',
    // A violation follows the caption.
    title: expect.stringContaining((await figure.caption.textContent())!),
    classes: [],
    variables: false,
    foreign: 0,
  });
  expect(found.width).toBeGreaterThan(300);
  expect(found.height).toBeGreaterThan(100);
}

/** Expects the figure to be about as high as its oEmbed file states, with its bar inside that height. */
async function expectStatedHeight(figure: FigureView, id: string): Promise<void> {
  const { height } = (await figure.root.boundingBox())!;
  const response = await figure.root.page().request.get(`/oembed/${id}.json`);
  const stated = (await response.json()).height;
  expect(Math.abs(height - stated), 'difference from the stated height').toBeLessThan(
    HEIGHT_TOLERANCE_PX,
  );
  // In an iframe, `keepBarInView` chooses between these two arrangements.
  const ends = await figure.root.evaluate((root) =>
    [true, false].map((isLow) => {
      root.toggleAttribute('data-low', isLow);
      const parts = [...root.querySelectorAll(':scope > .caption, .transport')];
      return Math.max(...parts.map((part) => part.getBoundingClientRect().bottom + scrollY));
    }),
  );
  expect(Math.min(...ends), 'end of caption and bar').toBeLessThan(stated + BAR_TOLERANCE_PX);
}

/** Expects no CSS motion with the system's setting, nor with the attribute that `motion=off` sets. */
async function expectMotionless(page: Page): Promise<void> {
  expect(await listAnimatedElements(page), 'reduced motion').toEqual([]);
  await page.evaluate(() => document.documentElement.setAttribute('data-motion', 'off'));
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  expect(await listAnimatedElements(page), 'motion=off').toEqual([]);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(() => document.documentElement.removeAttribute('data-motion'));
}

// All checks of a kind share one page load.
for (const kind of kinds) {
  const { topic, scenario, path, piece } = kind;
  const id = `${topic.id}/${scenario.id}`;
  const isCentral = !isOutsideCourse(piece);
  const title = `${id} steps, fits, moves and is accessible`;
  sharedPageTest(title, tagPage(path), async ({ page }) => {
    const run = await loadRun(topic, scenario);
    const poster = run.labels[scenario.poster] ?? Number(scenario.poster);
    await page.setViewportSize({ width: 960, height: 700 });
    const figure = await FigureView.open(page, path);
    await skipPainting(page);
    await expectFrames(figure, run, [0]);
    // The figures of a topic share their styles.
    if (sampledKinds.includes(kind)) await expectMotionless(page);
    if (id !== SCROLLING_SCENARIO) await expectStatedHeight(figure, id);
    await page.setViewportSize({ width: 320, height: 900 });
    await expectSteps(figure, run);
    await figure.expectMode('ended');
    // A wide layout is at its tightest at 600 px.
    await expectFittedAt(figure, run, poster, [320, 600, 1280]);
    await expectDrawn(figure);
    if (shouldCheck('accessibility of pieces outside the course', isCentral)) {
      await expectAccessible(page, path);
      await skipPainting(page);
    }
    expect(await findStaticGaps(figure), 'gaps without JavaScript').toEqual([]);
    if (shouldCheck('motion of pieces outside the course', isCentral)) {
      await page.setViewportSize({ width: 960, height: 700 });
      await expectFitted(figure, 'at 960 px');
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      expect(await findJumps(page, run), 'elements that jump').toEqual([]);
      await page.emulateMedia({ reducedMotion: 'reduce' });
    }
    const isExported = sampledKinds.includes(kind) || id === SCENARIO_WITH_VARIABLES;
    const hasStill = piece ? sampledPieces.includes(piece) : isMainTopic(topic.id);
    if (!shouldCheck('more stills and exports', isExported || hasStill)) return;
    await expectFittedAt(figure, run, poster, [960]);
    if (shouldCheck('more stills and exports', isExported)) await expectSelfContainedExport(figure);
    await expectStillLikeScreen(figure, `${path}?f=${poster}`);
  });
}
