/**
 * Puts what Share copies, as it is, into a stock project of each tool that people write in. Builds
 * it with the tool itself, opens it, steps the figure, and keeps a picture of the page:
 * `npm start` for all, `npm start -- marp hugo` for some. The site has to be running, by
 * `npm start` or `npm run build && node scripts/serve.ts 4321` in the root of the repository.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import sirv from 'sirv';
import { BROWSER_ARGS, findBrowser } from '../../scripts/browser.mjs';
import { createSnippets } from '../../src/player/embed/snippets.ts';

const SITE = process.env.SITE ?? 'http://localhost:4321';
const OUT = join(import.meta.dirname, '.cache');
const { height } = await (await fetch(`${SITE}/oembed/nat/two-cones.json`)).json();
const snippets = createSnippets({
  origin: SITE,
  topic: 'nat',
  scenario: 'two-cones',
  title: 'Two port-restricted cones',
  parameters: new URLSearchParams({ v: '1', f: 'dies' }),
  stops: [],
  height,
});
const code = Object.fromEntries(snippets.map(({ id, text }) => [id, text]));
const run = (folder, command, ...more) =>
  execFileSync(command, more, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });

/** The files of each project, what builds it, and where its page then is. */
const PLACES = {
  marp: {
    files: { 'deck.md': `---\nmarp: true\n---\n\n# A talk\n\n${code.marp}` },
    build: (folder) => run(folder, 'marp', '--html', 'deck.md', '-o', 'site/index.html'),
    page: 'site/#2',
  },
  docusaurus: {
    files: {
      'docs/index.mdx': `# A figure\n\n${code.iframe}\n\n${code.element}\n`,
      'docusaurus.config.js': `module.exports = { title: 'Docs', url: 'http://localhost', baseUrl: '/docusaurus/build/',
        presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]] };`,
    },
    build: (folder) => run(folder, 'docusaurus', 'build'),
    page: 'build/',
  },
  next: {
    files: {
      'pages/index.mdx': `# A figure\n\n${code.iframe}\n\n${code.element}\n`,
      'next.config.mjs': `import mdx from '@next/mdx';
        export default mdx()({ pageExtensions: ['mdx'], output: 'export', basePath: '/next/out' });`,
    },
    build: (folder) => run(folder, 'next', 'build', '--webpack'),
    page: 'out/',
  },
  hugo: {
    files: {
      'content/figure.md': `---\ntitle: A figure\n---\n\n${code.iframe}\n`,
      'layouts/_default/single.html': '<!doctype html><h1>{{ .Title }}</h1>{{ .Content }}',
      'config.toml': '[markup.goldmark.renderer]\nunsafe = true\n',
    },
    build: (folder) => run(folder, 'hugo', '--quiet', '--baseURL', '/public/'),
    page: 'public/figure/',
  },
  quarto: {
    files: {
      'figure.qmd': `---\ntitle: A figure\nformat:\n  html:\n    embed-resources: true\n---\n\n${code.iframe}\n`,
    },
    build: (folder) => run(folder, 'quarto', 'render', 'figure.qmd', '--quiet'),
    page: 'figure.html',
  },
  jupyter: {
    files: {
      'figure.ipynb': JSON.stringify({
        nbformat: 4,
        nbformat_minor: 5,
        metadata: {},
        cells: [{ cell_type: 'markdown', id: 'a', metadata: {}, source: code.iframe }],
      }),
    },
    build: (folder) => run(folder, 'jupyter', 'nbconvert', '--to', 'html', 'figure.ipynb'),
    page: 'figure.html',
  },
};

const server = createServer(sirv(OUT, { dev: true }));
await new Promise((resolve) => server.listen(0, resolve));
const browser = await chromium.launch({
  executablePath: findBrowser()?.path,
  args: [...BROWSER_ARGS],
});
const asked = process.argv.slice(2);
for (const name of asked.length > 0 ? asked : Object.keys(PLACES)) {
  const { files, build, page: path } = PLACES[name];
  const folder = join(OUT, name);
  rmSync(folder, { recursive: true, force: true });
  // Each tool gets the stock configuration of a project instead of inheriting this folder's.
  const own = { 'package.json': '{ "private": true }' };
  for (const [file, text] of Object.entries({ ...own, ...files })) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  build(folder);
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.on('pageerror', (error) => console.log(`${name}: ${error.message}`));
  await page.goto(`http://localhost:${server.address().port}/${name}/${path}`);
  const frames = page.locator('iframe[src*="/embed/"]').filter({ visible: true });
  await expect(frames).toHaveCount(files['docs/index.mdx'] || files['pages/index.mdx'] ? 2 : 1);
  for (const [i, frame] of (await frames.all()).entries()) {
    await frame.scrollIntoViewIfNeeded();
    const figure = frame.contentFrame().locator('section.figure');
    await expect(figure).toHaveAttribute('data-ready', 'true');
    const before = await figure.getAttribute('data-frame');
    await figure.press('ArrowRight');
    await expect(figure).not.toHaveAttribute('data-frame', before);
    const hidden = () =>
      figure.evaluate((root) => Math.round(root.getBoundingClientRect().bottom - innerHeight));
    await expect.poll(hidden).toBeLessThanOrEqual(1);
    console.log(`${name}, frame ${i + 1}: runs, steps, and is whole`);
  }
  await page.evaluate(() => scrollTo(0, 0));
  await page.screenshot({ path: join(OUT, `${name}.png`), fullPage: true });
  await page.close();
}
await browser.close();
server.close();
