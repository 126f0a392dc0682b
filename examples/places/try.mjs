/**
 * Pastes the codes of the Embed panel into a stock project of each tool, and builds it with that tool. Then
 * steps each figure, and looks for the chosen stop in print, without scripts and in the tool's
 * exports. `npm start` for all, `npm start -- quarto hugo` for some. The site has to be running, by
 * `npm run build && npm run preview` in the root of the repository.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import sirv from 'sirv';
import { extractPageTexts } from '../../e2e/support/pdf-text.ts';
import { BROWSER_ARGS, findBrowser } from '../../scripts/setup/browser.mjs';

const SITE = process.env.SITE ?? 'http://localhost:4321';
const OUT = join(import.meta.dirname, '.cache');
const executablePath = findBrowser()?.path;
const browser = await chromium.launch({ executablePath, args: [...BROWSER_ARGS] });
const viewport = { width: 1280, height: 720 };

/** Copies all codes of a frame from the Embed panel, and reads its caption. */
async function copyCodes(frame) {
  const page = await browser.newPage();
  await page.goto(`${SITE}/embed/nat/two-cones/?f=${frame}&share=1`);
  const codes = {};
  await page.getByRole('button', { name: 'A web page' }).click();
  for (const form of ['element', 'iframe', 'quarto']) {
    await page.getByLabel('Form').selectOption(form);
    await expect(page.getByLabel('The code')).toBeEnabled();
    codes[form] = await page.getByLabel('The code').inputValue();
  }
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download the file' }).click();
  const file = await saving;
  const picture = { [file.suggestedFilename()]: readFileSync(await file.path()) };
  const caption = await page.locator('.words').textContent();
  await page.close();
  return { ...codes, caption, picture };
}
const labelled = await copyCodes('dies');
const unlabelled = await copyCodes(24);
const captions = [labelled.caption, unlabelled.caption];

const run = (folder, command, ...more) =>
  execFileSync(command, more, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
const markdown = `${labelled.iframe}\n\n${unlabelled.element}\n`;

/** The files of each project, its build, the path of its page, and the PDF that it exports. */
const PLACES = {
  docusaurus: {
    files: {
      'docs/index.mdx': `# A figure\n\n${unlabelled.iframe}\n\n${labelled.element}\n`,
      'docusaurus.config.js': `module.exports = { title: 'Docs', url: 'http://localhost', baseUrl: '/docusaurus/build/',
        presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]] };`,
    },
    build: (folder) => run(folder, 'docusaurus', 'build'),
    page: 'build/',
    usesReact: true,
  },
  next: {
    files: {
      'pages/index.mdx': `# A figure\n\n${markdown}`,
      'next.config.mjs': `import mdx from '@next/mdx';
        export default mdx()({ pageExtensions: ['mdx'], output: 'export', basePath: '/next/out' });`,
    },
    build: (folder) => run(folder, 'next', 'build', '--webpack'),
    page: 'out/',
    usesReact: true,
  },
  hugo: {
    files: {
      'content/figure.md': `---\ntitle: A figure\n---\n\n${markdown}`,
      'layouts/_default/single.html':
        '<!doctype html><meta charset="utf-8"><h1>{{ .Title }}</h1>{{ .Content }}',
      'config.toml': '[markup.goldmark.renderer]\nunsafe = true\n',
    },
    build: (folder) => run(folder, 'hugo', '--quiet', '--baseURL', '/public/'),
    page: 'public/figure/',
  },
  quarto: {
    files: {
      ...labelled.picture,
      ...unlabelled.picture,
      'figure.qmd': `---\ntitle: A figure\nformat:\n  html:\n    embed-resources: true\n---\n\n${labelled.quarto}${unlabelled.quarto}`,
    },
    // In one run, the self-contained HTML would delete the pictures that Typst needs.
    build(folder) {
      for (const format of ['html', 'typst', 'docx'])
        run(folder, 'quarto', 'render', 'figure.qmd', '--quiet', '--to', format);
    },
    page: 'figure.html',
    pdf: 'figure.pdf',
  },
  jupyter: {
    files: {
      'figure.ipynb': JSON.stringify({
        nbformat: 4,
        nbformat_minor: 5,
        metadata: {},
        // Jupyter removes iframes from text cells.
        cells: [labelled, unlabelled].map(({ iframe }, i) => ({
          cell_type: 'code',
          id: `cell-${i}`,
          metadata: {},
          execution_count: null,
          outputs: [],
          source: `%%html\n${iframe}`,
        })),
      }),
    },
    build: (folder) =>
      run(folder, 'jupyter', 'nbconvert', '--execute', '--to', 'html', 'figure.ipynb'),
    page: 'figure.html',
  },
};

async function expectCaptions(pdf) {
  const text = (await extractPageTexts(pdf)).join(' ').replaceAll(/\s+/g, ' ');
  for (const caption of captions) expect(text).toContain(caption);
}

/** Prints a page that was never scrolled, with and without scripts. */
async function checkPrint(name, url) {
  for (const javaScriptEnabled of [true, false]) {
    const page = await browser.newPage({ viewport, javaScriptEnabled });
    await page.goto(url, { waitUntil: 'networkidle' });
    const path = join(OUT, `${name}${javaScriptEnabled ? '' : '-without-scripts'}.pdf`);
    // A plain iframe of a frame without a label has to run first.
    const check = async () => expectCaptions(await page.pdf({ path, preferCSSPageSize: true }));
    await expect(check).toPass({ timeout: 15_000 });
    await page.close();
  }
  console.log(`${name}: prints the chosen stops, with and without scripts`);
}

async function checkFigures(name, url) {
  const page = await browser.newPage({ viewport });
  page.on('pageerror', (error) => console.log(`${name}: ${error.message.slice(0, 80)}`));
  await page.goto(url, { waitUntil: 'networkidle' });
  const frames = page.locator('iframe[src*="/embed/"]');
  await expect(frames).toHaveCount(2);
  for (const [i, frame] of (await frames.all()).entries()) {
    await frame.evaluate((element) => element.scrollIntoView({ behavior: 'instant' }));
    await expect(frame).toBeVisible();
    const figure = frame.contentFrame().locator('section.figure');
    await expect(figure).toHaveAttribute('data-ready', 'true');
    await page.screenshot({ path: join(OUT, `${name}-${i + 1}.png`) });
    const before = await figure.getAttribute('data-frame');
    await figure.press('ArrowRight');
    await expect(figure).not.toHaveAttribute('data-frame', before);
    const hidden = () =>
      figure.evaluate((root) => Math.round(root.getBoundingClientRect().bottom - innerHeight));
    await expect.poll(hidden).toBeLessThanOrEqual(1);
    console.log(`${name}, frame ${i + 1}: runs, steps, and is whole`);
  }
  await page.close();
}

/** Delays the page's own scripts until the element has its iframe, and expects no error of React. */
async function checkHydration(name, url) {
  const page = await browser.newPage({ viewport });
  const errors = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('console', (message) => /React/.test(message.text()) && errors.push(message.text()));
  await page.route(`**/${name}/**/*.js`, async (route) => {
    await page.locator('lockstep-figure iframe').waitFor({ state: 'attached' });
    await route.continue();
  });
  await page.goto(url, { waitUntil: 'networkidle' });
  const isHydrated = (element) => Object.keys(element).some((key) => key.startsWith('__react'));
  await expect.poll(() => page.locator('lockstep-figure').evaluate(isHydrated)).toBe(true);
  expect(errors).toEqual([]);
  await page.close();
  console.log(`${name}: hydrates around a running element`);
}

const server = createServer(sirv(OUT, { dev: true }));
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const asked = process.argv.slice(2);
for (const name of asked.length > 0 ? asked : Object.keys(PLACES)) {
  const { files, build, page, usesReact, pdf } = PLACES[name];
  const folder = join(OUT, name);
  rmSync(folder, { recursive: true, force: true });
  // Each tool gets the stock configuration of a project instead of inheriting this folder's.
  const own = { 'package.json': '{ "private": true }' };
  for (const [file, text] of Object.entries({ ...own, ...files })) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  build(folder);
  const url = `http://127.0.0.1:${server.address().port}/${name}/${page}`;
  await checkFigures(name, url);
  if (usesReact) await checkHydration(name, url);
  await checkPrint(name, url);
  if (!pdf) continue;
  await expectCaptions(readFileSync(join(folder, pdf)));
  console.log(`${name}: exports the chosen stops`);
}
await browser.close();
server.close();
