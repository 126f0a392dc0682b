import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import sirv from 'sirv';
import { npmCommand } from '#scripts/setup/programs.mjs';
import { findBrowser } from '../../scripts/setup/browser.mjs';
import { stepOutOfFigure, stepThroughTalk } from '../support/decks.ts';
import { type CopiedSlide, copySlide, tickStops } from '../support/embed-panel.ts';
import { extractPageTexts, normalizeSpaces } from '../support/pdf-text.ts';
import { loadDefaultRun, loadRunAt } from '../support/runs.ts';
import { expect, FigureView, test } from '../support/site.ts';

/** The talk of examples/slides/slidev, built by the real Slidev, from another origin than the site. */
const FOLDER = new URL('../../examples/slides/slidev/', import.meta.url);
test.skip(
  !existsSync(new URL('node_modules/@slidev/cli', FOLDER)),
  'The talk’s own packages are not installed: run `npm install` in examples/slides/slidev.',
);
// One worker for all of them: two would build the talk twice, at the same place.
test.describe.configure({ mode: 'default' });

const SOURCES = [
  'slides.md',
  'style.css',
  'site.ts',
  'components/Lockstep.vue',
  'package.json',
  'package-lock.json',
];
const getModifiedTime = (file: string): number =>
  existsSync(new URL(file, FOLDER)) ? statSync(new URL(file, FOLDER)).mtimeMs : 0;

async function listen(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

let server: Server;
let talk: string;
test.beforeAll(async ({ baseURL }) => {
  test.setTimeout(180_000);
  if (getModifiedTime('dist/index.html') < Math.max(...SOURCES.map(getModifiedTime))) {
    execFileSync(...npmCommand('run', 'build'), { cwd: fileURLToPath(FOLDER), stdio: 'pipe' });
  }
  const { serveTalk } = await import(new URL('serve.mjs', FOLDER).href);
  server = serveTalk(baseURL);
  talk = await listen(server);
});
test.afterAll(() => {
  server?.closeAllConnections();
  server?.close();
});

test.beforeEach(({ pageErrors }) => {
  // Slidev asks that the screen stay on, which a browser without a screen denies.
  pageErrors.allow(/Wake Lock permission request denied/);
});

const locateSlide = (page: Page, slide: number): Locator =>
  page.locator(`#slideshow [data-slidev-no="${slide}"]`);
const framed = (around: Locator): FrameLocator => around.frameLocator('iframe');
const locateFigure = (around: Locator): Locator => framed(around).locator('section.figure');

async function expectFrame(around: Locator, frame: number): Promise<void> {
  await expect(locateFigure(around)).toHaveAttribute('data-ready', 'true', { timeout: 15_000 });
  await expect(locateFigure(around)).toHaveAttribute('data-frame', String(frame));
}

/** Expects a slide number, from 1, and the frame index of its figure. */
async function expectPosition(page: Page, slide: number, frame?: number): Promise<void> {
  await expect(locateSlide(page, slide)).toBeVisible();
  if (frame !== undefined) await expectFrame(locateSlide(page, slide), frame);
}

/** Opens a slide, from 1, at a click, and waits for its figure. */
async function open(page: Page, slide: number, frame?: number, clicks = 0): Promise<void> {
  await page.goto(`${talk}#/${slide}?clicks=${clicks}`);
  await expectPosition(page, slide, frame);
}

test('keys walk through every figure and on, and all the way back', async ({ page }) => {
  const requestedOrigins = new Set<string>();
  page.on('request', (request) => requestedOrigins.add(new URL(request.url()).origin));
  await page.goto(talk);
  await stepThroughTalk(page, (slide, frame) => expectPosition(page, slide, frame));
  // Fonts and icons are the deck's own, and figures the site's.
  expect(
    [...requestedOrigins].filter(
      (origin) => !/^(http:\/\/(localhost|127\.0\.0\.1):|null)/.test(origin),
    ),
  ).toEqual([]);
});

test('quick presses of the clicker are all counted', async ({ page }) => {
  await open(page, 4, 13);
  for (let i = 0; i < 4; i += 1) await page.keyboard.press('PageDown');
  await expectPosition(page, 4, 17);
  await page.keyboard.press('PageDown');
  await expectPosition(page, 5, 39);
});

test('presses that come before the figure runs are counted as well', async ({ page }) => {
  await page.goto(`${talk}#/4`);
  // Slidev shows a slide before what is on it has been loaded.
  await locateSlide(page, 4).locator('iframe').waitFor();
  for (let i = 0; i < 3; i += 1) await page.keyboard.press('PageDown');
  await expectPosition(page, 4, 16);
});

test('a slide is opened at a click, and one that is come back to stands at its end', async ({
  page,
}) => {
  await open(page, 5, 65, 1);
  await page.keyboard.press('PageUp');
  await expectPosition(page, 5, 39);
  for (const frame of [17, 16, 15]) {
    await page.keyboard.press('PageUp');
    await expectPosition(page, 4, frame);
  }
});

test('the deck follows a reader who steps the figure, and takes over at its end', async ({
  page,
}) => {
  await open(page, 4, 13);
  await locateFigure(locateSlide(page, 4)).press('ArrowRight');
  await expectPosition(page, 4, 14);
  await expect(page).toHaveURL(/#\/4\?clicks=1$/);
  await stepOutOfFigure(page, (slide, frame) => expectPosition(page, slide, frame));
});

test('Escape gives the keys of a figure back to the deck', async ({ page }) => {
  await open(page, 2, 1);
  await locateFigure(locateSlide(page, 2)).focus();
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('IFRAME');
  await page.keyboard.press('Escape');
  await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).toBe('BODY');
  await page.keyboard.press('ArrowRight');
  await expectPosition(page, 2, 3);
});

test('a figure is sandboxed, and the deck ignores messages of other windows', async ({ page }) => {
  await open(page, 4, 14, 1);
  const figure = locateSlide(page, 4).locator('iframe');
  await expect(figure).toHaveAttribute('sandbox', 'allow-scripts allow-popups');
  expect(await locateFigure(locateSlide(page, 4)).evaluate(() => origin)).toBe('null');
  await page.evaluate(() => {
    postMessage({ lockstep: 1, type: 'ready', f: 0, last: 90 }, '*');
    postMessage({ lockstep: 1, type: 'edge', dir: 'next' }, '*');
  });
  for (const frame of [15, 16, 17]) {
    await page.keyboard.press('PageDown');
    await expectPosition(page, 4, frame);
  }
  await page.keyboard.press('PageDown');
  await expectPosition(page, 5, 39);
});

test('a figure that is left stops playing', async ({ page }) => {
  await open(page, 2, 1);
  const figure = locateFigure(locateSlide(page, 2));
  await page.evaluate(() => {
    const frame = document.querySelector<HTMLIFrameElement>('[data-slidev-no="2"] iframe')!;
    frame.contentWindow!.postMessage({ lockstep: 1, type: 'play' }, '*');
  });
  await expect(figure).toHaveAttribute('data-mode', 'playing');
  await page.evaluate(() => {
    location.hash = '#/6';
  });
  await expectPosition(page, 6);
  await expect(figure).not.toHaveAttribute('data-mode', 'playing');
});

test('the presenter’s window steps the figures of the audience’s, and shows what comes next', async ({
  page,
  context,
}) => {
  await open(page, 2, 1);
  const presenter = await context.newPage();
  await presenter.goto(`${talk}#/presenter/2`);
  await expectPosition(presenter, 2, 1);
  const upcoming = presenter.locator('[data-slidev-no="2"]').last();
  for (const [now, later] of [
    [3, 19],
    [19, 24],
  ] as const) {
    await presenter.keyboard.press('PageDown');
    await expectPosition(presenter, 2, now);
    await expectPosition(page, 2, now);
    await expectFrame(upcoming, later);
  }
  await presenter.keyboard.press('PageUp');
  await expectPosition(presenter, 2, 3);
  await expectPosition(page, 2, 3);
});

test('a figure is as large as its slide has room for, and nothing of it is cut off', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const [slide, last, clicks] of [
    [2, 33, 5],
    [3, 10, 3],
    [4, 17, 4],
    [5, 170, 3],
  ] as const) {
    await open(page, slide, last, clicks);
    const box = (await locateSlide(page, slide).locator('iframe').boundingBox())!;
    expect(box.y).toBeGreaterThan(70);
    expect(box.width).toBeGreaterThan(1270);
    expect(box.y + box.height).toBeLessThan(721);
    const hidden = await locateFigure(locateSlide(page, slide)).evaluate(
      (root) => root.getBoundingClientRect().bottom - innerHeight,
    );
    expect(hidden, `slide ${slide}`).toBeLessThanOrEqual(1);
  }
});

test('Slidev’s own exporter prints a page for each stop of each figure', async ({
  baseURL,
}, testInfo) => {
  // The exporter brings its own server, which bundles all that a talk needs the first time.
  test.setTimeout(240_000);
  const file = testInfo.outputPath('talk.pdf');
  const browser = findBrowser();
  const own = browser ? ['--executable-path', browser.path] : [];
  const options = ['--output', file, '--with-clicks', ...own];
  await promisify(execFile)('npm', ['run', 'export', '--', ...options], {
    cwd: fileURLToPath(FOLDER),
    env: { ...process.env, VITE_LOCKSTEP_SITE: baseURL },
  });
  const pages = await extractPageTexts(readFileSync(file));
  expect(pages).toHaveLength(21);
  const headings = readFileSync(new URL('slides.md', FOLDER), 'utf8').match(/(?<=^## ).*/gm)!;
  const stops = [
    ['crash', [1, 3, 19, 24, 32, 33]],
    ['reads', [2, 3, 7, 10]],
    ['one-compaction', [13, 14, 15, 16, 17]],
    ['uniform', [39, 65, 108, 170]],
  ] as const;
  // The first page is the title.
  let index = 1;
  for (const [i, [scenario, frames]] of stops.entries()) {
    const run = await loadRunAt(`/embed/lsm/${scenario}/`);
    for (const frame of frames) {
      for (const words of [headings[i]!, run.captionAt(frame)])
        expect(pages[index]).toContain(normalizeSpaces(words));
      index += 1;
    }
  }
});

/** Builds a deck that has nothing but what was copied, and serves it. */
async function buildDeck({
  name,
  script,
  lines,
}: CopiedSlide): Promise<{ url: string; close: () => void }> {
  const folder = fileURLToPath(new URL('.cache/copied/', FOLDER));
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(folder + name, script);
  const fonts = 'fonts:\n  provider: none';
  writeFileSync(
    `${folder}slides.md`,
    `---\ntheme: none\nbrowserExporter: true\nrouterMode: hash\nfavicon: "data:,"\n${fonts}\n---\n\n# A talk\n\n---\n\n## A figure\n\n${lines}\n\n---\n\n# The end\n`,
  );
  const { bin } = createRequire(new URL('package.json', FOLDER))('@slidev/cli/package.json');
  const slidev = new URL(`node_modules/@slidev/cli/${bin.slidev}`, FOLDER);
  await promisify(execFile)(
    process.execPath,
    [fileURLToPath(slidev), 'build', 'slides.md', '--base', './'],
    { cwd: folder },
  );
  const copied = createServer(sirv(`${folder}dist`));
  return { url: await listen(copied), close: () => copied.close() };
}

test('a slide file works in a deck that has nothing else', async ({ page }) => {
  const run = await loadDefaultRun();
  const start = run.last - 3;
  const shared = await FigureView.open(page, `${run.path}?f=${start}`);
  await shared.press('Embed');
  await tickStops(shared, String(start));
  await shared.root.getByLabel('Every frame').check();
  const { url, close } = await buildDeck(await copySlide(shared, 'slidev'));
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(url);
  await expect(locateSlide(page, 1)).toBeVisible();
  await page.keyboard.press('PageDown');
  await expectPosition(page, 2, start);
  // All of it can be seen, caption and all, without scrolling.
  const box = (await locateSlide(page, 2).locator('iframe').boundingBox())!;
  expect(box.width).toBeGreaterThan(500);
  expect(box.y + box.height).toBeLessThanOrEqual(721);
  const hidden = () =>
    locateFigure(locateSlide(page, 2)).evaluate(
      (root) => root.getBoundingClientRect().bottom - innerHeight,
    );
  await expect.poll(hidden).toBeLessThanOrEqual(1);
  for (const frame of [start + 1, start + 2, start + 3]) {
    await page.keyboard.press('PageDown');
    await expectPosition(page, 2, frame);
    expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
  }
  await page.keyboard.press('PageDown');
  await expectPosition(page, 3);
  await page.keyboard.press('PageUp');
  await expectPosition(page, 2, start + 3);
  // After a click into the figure, its keys still go to the deck.
  for (const [key, frame] of [
    ['PageUp', start + 2],
    ['ArrowLeft', start + 1],
    ['Space', start + 2],
  ] as const) {
    await page.mouse.click(640, 300);
    await page.keyboard.press(key);
    await expectPosition(page, 2, frame);
  }
  await page.mouse.click(640, 300);
  await page.keyboard.press('ArrowDown');
  await expectPosition(page, 3);
  await test.step('the browser exporter prints each stop on its page', async () => {
    await page.goto(`${url}#/export`);
    await page.reload();
    await page.getByLabel('With clicks').check();
    await expect(page.locator('#export-content [stops]')).toHaveCount(4);
    const pages = await extractPageTexts(await page.pdf({ preferCSSPageSize: true }));
    for (const step of [0, 1, 2, 3])
      expect(pages[1 + step]).toContain(normalizeSpaces(run.captionAt(start + step)));
    await expect(page.locator('iframe')).toHaveCount(0);
  });
  close();
});
