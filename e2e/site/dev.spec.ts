import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Frame, Page } from '@playwright/test';
import { getSimulatorPath, getTopicPath } from '#core/topic.ts';
import { mainTopics } from '#site/navigation/topic-order.ts';
import { createDeck } from '../support/decks.ts';
import { devServerTest as test } from '../support/dev-server.ts';
import { downloadFile } from '../support/downloads.ts';
import { copySlide, readEmbedCode, tickStops } from '../support/embed-panel.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { expect as expectSoon, FigureView, simulateReader } from '../support/site.ts';
import { readHeadline } from '../support/talks.ts';

/** The development server compiles each page and each topic on first use. */
const expect = expectSoon.configure({ timeout: 180_000 });
test.describe.configure({ timeout: 600_000 });
test.use({ actionTimeout: 60_000 });

/** Pages that import modules lazily, which the build handles differently. */
const LAZY_PAGES = ['/', '/pieces/two-phase-commit/', '/embed/pieces/two-phase-commit/'];
const PRIVATE_PATHS = [
  '/package.json',
  '/src/core/engine.ts',
  '/src/embed/host.ts?raw',
  `/@fs${pathToFileURL('astro.config.mjs').pathname}`,
  '/@vite/client',
  '/embed/nat/two-cones/?bundled=',
];

const locateEmbedded = (page: Page, iframe = 'iframe') =>
  page.frameLocator(iframe).locator('.figure[data-ready]');

/** Expects an action to move an embedded figure forward. */
async function expectAdvance(page: Page, act: () => Promise<void>, iframe?: string) {
  const figure = locateEmbedded(page, iframe);
  await expect(figure).toBeVisible();
  const getFrame = async () => Number(await figure.getAttribute('data-frame'));
  const before = await getFrame();
  await act();
  await expectSoon.poll(getFrame).toBeGreaterThan(before);
}

async function openUnbundled(page: Page, path: string): Promise<FigureView> {
  await page.goto(path);
  await simulateReader(page);
  const figure = new FigureView(page);
  await expect(figure.root).toHaveAttribute('data-ready');
  return figure;
}

function saveAsFile(name: string, html: string): string {
  writeFileSync(test.info().outputPath(name), html);
  return pathToFileURL(test.info().outputPath(name)).href;
}

/** Lists the paths that a document can read, or load as an opaque response such as a script. */
const listReachable = (frame: Frame, site: string): Promise<string[]> =>
  frame.evaluate(
    async ({ site, paths }) => {
      const reached: string[] = [];
      for (const path of paths) {
        const tries = [fetch(site + path), fetch(site + path, { mode: 'no-cors' })];
        const results = await Promise.allSettled(tries);
        if (results.some((each) => each.status === 'fulfilled' && each.value.status < 400))
          reached.push(path);
      }
      return reached;
    },
    { site, paths: [...PRIVATE_PATHS, '/embed/host.js'] },
  );

async function checkSlides(page: Page, site: string) {
  await page.goto('/slides/');
  await expect(page.locator('iframe')).toBeVisible();
  await expect(page.frameLocator('iframe').getByText(/Preparing/)).toBeVisible();
  await expectAdvance(page, () => page.getByRole('button', { name: 'Next' }).click());
  await expectSoon(page.locator('pre', { hasText: 'host.js' })).toContainText(
    `${site}/embed/host.js`,
  );
  await page.goto('/slides/talk/#/1');
  await expectAdvance(page, () => page.keyboard.press('PageDown'), 'section.present iframe');
}

async function checkDownloads(figure: FigureView) {
  await tickStops(figure, '2', 'dies');
  const slides = readFileSync(await downloadFile(figure, 'PowerPoint'), 'latin1');
  expect(slides.includes('ppt/slides/slide1.xml')).toBe(true);
  const html = readFileSync(await downloadFile(figure, 'Page'), 'utf8');
  expect(html.includes(`${process.cwd()}/src/`), 'the page names source files').toBe(false);
  const offline = await figure.page.context().newPage();
  await offline.route(/^http/, (route) => route.abort());
  const saved = await FigureView.open(offline, saveAsFile('saved.html', html));
  await saved.expectFrame(2);
  await saved.press('Step');
  await expectSoon.poll(() => saved.getFrame()).toBeGreaterThan(2);
  await offline.close();
}

/** Returns the URLs of the pages into which the codes were pasted: on another port, and on disk. */
async function checkCodes(figure: FigureView): Promise<readonly string[]> {
  const { page } = figure;
  const element = createBlogPage(await readEmbedCode(figure, 'element'));
  const iframe = createBlogPage(await readEmbedCode(figure, 'iframe'));
  const { name, script, lines } = await copySlide(figure);
  saveAsFile(name, script);
  await page.goto(saveAsFile('deck.html', createDeck(`<section>${lines}</section>`)));
  await expectAdvance(page, () => page.keyboard.press('PageDown'));
  const otherPort = (await serveHostPage(iframe)).replace('127.0.0.1', 'localhost');
  const hosts = [otherPort, saveAsFile('blog.html', element)];
  const step = locateEmbedded(page).getByRole('button', { name: 'Step', exact: true });
  for (const host of hosts) {
    await page.goto(host);
    await expectAdvance(page, () => step.click());
  }
  return hosts;
}

async function checkFollowing(page: Page) {
  await page.goto('/present/nat-traversal/');
  await page.getByRole('button', { name: 'QR code' }).click();
  const notice = page.getByRole('complementary');
  await expect(notice).toContainText('npm start -- --host');
  const follower = await page.context().newPage();
  await follower.goto((await notice.getByRole('link').getAttribute('href'))!);
  while (!(await page.getByTitle('The current figure').count()))
    await page.keyboard.press('PageDown');
  await expect(locateEmbedded(follower)).toBeVisible();
  await expectSoon(follower.locator('.sentence')).toHaveText(await readHeadline(page));
  await follower.close();
}

/** Astro prints each page that it renders. */
async function checkWarmUp(terminal: readonly string[], site: string) {
  await expect.poll(() => terminal.join('')).toMatch(/on first use/);
  const paths = mainTopics.flatMap((topic) => [getTopicPath(topic), getSimulatorPath(topic.id)]);
  for (const text of [`Open ${site}/`, ...paths]) expectSoon(terminal.join('')).toContain(text);
}

test('npm start serves every feature, and its source files to no other origin', async ({
  page,
  baseURL,
  pageErrors,
  terminal,
}) => {
  const site = baseURL!;
  await test.step('the live slide and the example talk', () => checkSlides(page, site));
  await test.step('pages with lazy imports', async () => {
    for (const path of LAZY_PAGES)
      expect(await (await fetch(site + path)).text(), path).toMatch(/<section[^>]* class="figure/);
    await openUnbundled(page, '/embed/lsm/real-store/');
  });
  const figure = await openUnbundled(page, '/embed/nat/two-cones/?f=2&share=1');
  await test.step('downloads at the first press', () => checkDownloads(figure));
  const hosts = await test.step('embed codes', () => checkCodes(figure));
  await test.step('following a talk', () => checkFollowing(page));
  await test.step('search', async () => {
    await page.goto('/search/#q=Tailscale');
    await expect(page.locator('.results a[href*="nat-traversal/#"]').first()).toBeVisible();
  });
  await test.step('other origins, and their sandboxed frames', async () => {
    expect(await listReachable(page.mainFrame(), site)).toHaveLength(PRIVATE_PATHS.length + 1);
    expect(pageErrors.unexpected).toEqual([]);
    pageErrors.allow(/403|CORS|ERR_(FAILED|BLOCKED)/);
    for (const host of hosts) {
      await page.goto(host);
      await expect(locateEmbedded(page)).toBeVisible();
      for (const frame of page.frames())
        expect(await listReachable(frame, site), frame.url()).toEqual(['/embed/host.js']);
    }
  });
  if (terminal.length > 0)
    await test.step('pages that nobody opened are compiled', () => checkWarmUp(terminal, site));
});
