import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { downloadFile } from '../support/downloads.ts';
import { copySlide, readEmbedCode, tickStops } from '../support/embed-panel.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { extractPageTexts } from '../support/pdf-text.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, FigureView, holdScripts, test } from '../support/site.ts';

/** Stills of the chosen stops, wherever a figure does not run. */

const PATH = '/embed/nat/two-cones/';
/** Frame without a label. */
const UNLABELLED = 21;

const openShare = (page: Page, frame: number | string) =>
  FigureView.open(page, `${PATH}?f=${frame}&share=1`);

test('a still waits for a picture that is computed in the background', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/flp/cube-rounds/?f=open&share=1');
  await tickStops(figure);
  const { script } = await copySlide(figure);
  const frame = await figure.getFrame();
  const source = new RegExp(`"${frame}":\\{"source":"[^,]*,([^"]+)`).exec(script)![1]!;
  const still = Buffer.from(source, 'base64');
  // The region holds the graph's first nodes, and neither the processes nor the notice.
  const graph = await sharp(still)
    .extract({ left: 40, top: 320, width: 360, height: 300 })
    .toBuffer();
  expect((await sharp(graph).stats()).channels[0]!.stdev).toBeGreaterThan(5);
});

test('an element shows its caption until the figure runs, and keeps it without the site', async ({
  page,
  baseURL,
  pageErrors,
}) => {
  const run = await loadRunAt(PATH);
  const code = await readEmbedCode(await openShare(page, 'dies'), 'element');
  const url = await serveHostPage(createBlogPage(code));
  const [still, iframe] = [page.locator('lockstep-figure > a'), page.locator('iframe')];
  const release = await holdScripts(page);
  await page.goto(url, { waitUntil: 'commit' });
  await expect(iframe).toBeAttached();
  await expect(iframe).toBeHidden();
  await expect(still).toBeVisible();
  release();
  await expect(iframe).toBeVisible();
  await expect(still).toBeHidden();
  // React hydrates an element only if its children are those of the code.
  const listChildren = ({ children }: Element) => Array.from(children, (child) => child.localName);
  expect(await page.locator('lockstep-figure').evaluate(listChildren)).toEqual(['a', 'br', 'span']);

  pageErrors.allow(/ERR_FAILED/);
  await page.route(`${baseURL}/**`, (route) => route.abort());
  await page.reload();
  await expect(still).toBeVisible();
  await expect(page.getByText(run.captionAt(run.labels.dies!))).toBeVisible();
});

for (const frame of ['dies', UNLABELLED]) {
  test(`codes for frame ${frame} show it on paper unscrolled, and without scripts`, async ({
    page,
    browser,
  }) => {
    const run = await loadRunAt(PATH);
    const caption = run.captionAt(run.labels[frame] ?? UNLABELLED);
    const prerendered = run.captionAt(18);
    const figure = await openShare(page, frame);
    const codes = [await readEmbedCode(figure, 'element'), await readEmbedCode(figure, 'iframe')];
    const plain = await browser.newPage({ javaScriptEnabled: false });
    for (const code of codes) {
      const url = await serveHostPage(createBlogPage(`<p style="height:9000px"></p>${code}`));
      for (const reader of [page, plain]) {
        await reader.goto(url, { waitUntil: 'networkidle' });
        const text = (await extractPageTexts(await reader.pdf())).join(' ').replaceAll(/\s+/g, ' ');
        expect(text, code.slice(0, 20)).toContain(caption);
        expect(text).not.toContain(prerendered);
      }
    }
    await plain.close();
  });
}

test('without scripts an iframe gives way to its title and caption, or says why it is empty', async ({
  page,
  browser,
}) => {
  const code = await readEmbedCode(await openShare(page, UNLABELLED), 'iframe');
  const plain = await browser.newPage({ javaScriptEnabled: false });
  await plain.goto(await serveHostPage(createBlogPage(code)));
  await expect(plain.getByRole('link', { name: /Two port/ })).toBeVisible();
  await expect(plain.locator('iframe')).toBeHidden();

  // A host may keep nothing but the iframe.
  await plain.goto(await serveHostPage(createBlogPage(code.split('\n')[0]!)));
  const frame = plain.frameLocator('iframe');
  await expect(frame.locator('noscript span').first()).toBeVisible();
  await expect(frame.locator('noscript span').last()).toBeHidden();
  // Articles refuse to be framed.
  const popup = plain.waitForEvent('popup');
  await frame.getByRole('link', { name: 'The article explains it.' }).click();
  await expect((await popup).getByRole('heading', { level: 1 })).toBeVisible();
  await plain.close();
});

test('a page does not show its prerendered frame in the place of another', async ({ page }) => {
  const release = await holdScripts(page);
  await page.goto(`${PATH}?f=dies`, { waitUntil: 'commit' });
  await expect(page.getByText('Loading the selected frame')).toBeVisible();
  await expect(page.locator('.stage')).toHaveCSS('opacity', '0');
  // The caption loses its words, but keeps its part of the bar's background.
  await expect(page.locator('.caption .text')).toHaveCSS('opacity', '0');
  await expect(page.locator('.caption')).toHaveCSS('opacity', '1');
  await page.goto(`${PATH}dies/?f=dies`, { waitUntil: 'commit' });
  await expect(page.locator('.stage')).toHaveCSS('opacity', '1');
  await expect(page.getByText('Loading the selected frame')).toBeHidden();
  release();
});

test('the offline page shows each stop where its scripts are refused', async ({
  page,
  browser,
}) => {
  const run = await loadRunAt(PATH);
  const figure = await openShare(page, 2);
  await tickStops(figure, 'dies', 'enters');
  const html = readFileSync(await downloadFile(figure, 'Slide show'), 'utf8');
  const policies = ["default-src 'self' 'unsafe-inline'", "script-src 'unsafe-inline'", 'sandbox'];
  // Violations of the policies are logged, so the page is not one that the fixture observes.
  const reader = await browser.newPage();
  for (const policy of policies) {
    await reader.goto(await serveHostPage(html, { 'Content-Security-Policy': policy }));
    for (const label of ['dies', 'enters'])
      await expect(reader.getByText(run.captionAt(run.labels[label]!)), policy).toBeVisible();
    await expect(reader.getByText('This picture is static')).toBeVisible();
    await expect(reader.locator('.figure .caption')).toBeHidden();
    await expect(reader.locator('svg.picture').filter({ visible: true })).toHaveCount(2);
  }
  await reader.goto(await serveHostPage(html));
  await new FigureView(reader).expectFrame(run.labels.dies!);
  await expect(reader.locator('svg.picture')).toHaveCount(1);
  await reader.close();
});

test('a release gives a label’s still an address, and only then is it named', async ({
  page,
  baseURL,
}) => {
  const name = 'nat/two-cones/dies';
  const built = await readEmbedCode(await openShare(page, 'dies'), 'element');
  if (!existsSync('dist/stills')) {
    expect(built).not.toContain('/stills/');
    for (const file of [`embed/${name}/index.html`, `oembed/${name}.json`])
      expect(readFileSync(join('dist', file), 'utf8')).not.toContain('/stills/');
  }
  const release = test.info().outputPath();
  execFileSync(process.execPath, ['scripts/stills.ts', name, release]);
  const read = (file: string) => readFileSync(join(release, file));
  const { width, height } = await sharp(read(`stills/${name}.png`)).metadata();
  expect(JSON.parse(String(read(`oembed/${name}.json`)))).toMatchObject({
    thumbnail_url: expect.stringMatching(`/stills/${name}.png$`),
    thumbnail_width: width,
    thumbnail_height: height,
  });
  expect(String(read(`embed/${name}/index.html`))).toMatch(/og:image" content="[^"]+\/stills\//);
  await page.route(`**/oembed/${name}.json`, (route) =>
    route.fulfill({ path: join(release, `oembed/${name}.json`) }),
  );
  const figure = await openShare(page, 'dies');
  expect(await readEmbedCode(figure, 'element')).toContain(`src="${baseURL}/stills/${name}.png"`);
  // A label of a what-if may name another state.
  await figure.press('Back');
  await figure.takeFirstChoice();
  expect(await readEmbedCode(figure, 'element')).not.toContain('<img');
});
