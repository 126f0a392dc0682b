import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { thoroughOnly } from '#core/testing/thorough.ts';
import { expectAccessible } from '../support/axe.ts';
import { findClippedTexts, findSmallTexts, measureHorizontalOverflow } from '../support/legible.ts';
import { findJumps } from '../support/motion-probe.ts';
import { type ExpectedRun, loadRun, sampledKinds, steppedKinds } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest } from '../support/site.ts';

/** Tolerance for figure-specific rows, which the oEmbed height does not measure. */
const HEIGHT_TOLERANCE_PX = 60;
/** The table of all pairs of NATs stands under its picture, and scrolls. */
const SCROLLING_SCENARIO = 'nat/matrix';

/** Expects the right caption at the first frame, the last, and in between. */
async function expectCaptions(figure: FigureView, run: ExpectedRun): Promise<void> {
  await expect(figure.caption).toHaveText(run.captionAt(0));
  await figure.root.focus();
  await figure.page.keyboard.press('End');
  await figure.expectFrame(run.last);
  await expect(figure.caption).toHaveText(run.captionAt(run.last));
  await figure.expectMode('ended');
  for (const share of [0.5, ...thoroughOnly(0.25, 0.75)]) {
    const frame = Math.round(run.last * share);
    await figure.slider.fill(String(frame));
    await figure.expectFrame(frame);
    await expect(figure.caption).toHaveText(run.captionAt(frame));
    // Some are worked out before they can be drawn.
    await expect
      .poll(() => figure.picture.locator('rect, path, circle, text').count())
      .toBeGreaterThan(3);
  }
}

/** No word is too small, cut or outside; most frames are looked at in the narrowest window. */
async function expectLegible(
  figure: FigureView,
  frames: readonly number[],
  moment: number,
): Promise<void> {
  const { page } = figure;
  const faults = async () => ({
    small: await findSmallTexts(page),
    clipped: await findClippedTexts(page),
    sideways: await measureHorizontalOverflow(page),
  });
  // A wide layout is at its tightest at 600 px.
  for (const width of [320, 600, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    for (const frame of width === 320 ? [...frames, moment] : [moment]) {
      await figure.slider.fill(String(frame));
      await figure.expectFrame(frame);
      // The picture lays itself out anew once its new width is known.
      await expect
        .poll(faults, `at ${width} px, frame ${frame}`)
        .toEqual({ small: [], clipped: [], sideways: 0 });
    }
  }
}

/** Expects an exported SVG that does not depend on the page. */
async function expectSelfContainedExport(figure: FigureView): Promise<void> {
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
    title: await figure.caption.textContent(),
    classes: [],
    variables: false,
    foreign: 0,
  });
  expect(found.width).toBeGreaterThan(300);
  expect(found.height).toBeGreaterThan(100);
}

/** Expects the slide view to show picture and caption whole, without buttons. */
async function expectSlideView(page: Page, path: string): Promise<void> {
  await page.setViewportSize({ width: 912, height: 513 });
  await page.goto(`${path}&view=slide`);
  const figure = new FigureView(page);
  await expect(figure.root).toHaveAttribute('data-ready', 'true');
  await expect(figure.caption).toBeInViewport({ ratio: 0.98 });
  await expect(figure.picture).toBeInViewport({ ratio: 0.98 });
  await expect(figure.root.getByRole('button').filter({ visible: true })).toHaveCount(0);
}

for (const { topic, scenario, path } of steppedKinds) {
  const id = `${topic.id}/${scenario.id}`;
  sharedPageTest(`${id} runs, moves, fits and is accessible`, async ({ page }) => {
    const run = await loadRun(topic, scenario);
    const poster = run.labels[scenario.poster] ?? 0;
    await page.setViewportSize({ width: 960, height: 700 });
    await page.goto(`${path}?f=0`);
    const figure = new FigureView(page);
    await expect(figure.root).toHaveAttribute('data-ready', 'true');
    if (id !== SCROLLING_SCENARIO) {
      const { height } = (await figure.root.boundingBox())!;
      const given = JSON.parse(readFileSync(`dist/oembed/${id}.json`, 'utf8')).height;
      expect(Math.abs(height - given), 'as high as hosts are told').toBeLessThan(
        HEIGHT_TOLERANCE_PX,
      );
    }
    await figure.dismissInvitation();
    await expectCaptions(figure, run);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    expect(await findJumps(page, run), 'what does not set out from where it stood').toEqual([]);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await expectLegible(figure, [0, run.last], poster);
    await expectAccessible(page, path);
  });
}

for (const { topic, scenario, path } of sampledKinds) {
  sharedPageTest(`${topic.id}/${scenario.id} is exported and is a slide`, async ({ page }) => {
    const poster = `${path}?f=${scenario.poster}`;
    await expectSelfContainedExport(await FigureView.open(page, poster));
    await expectSlideView(page, poster);
  });
}
