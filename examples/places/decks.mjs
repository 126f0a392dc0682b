/** Gets slide files from the Embed panel, and builds, serves and prints a stock deck in each slide tool. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, expect } from '@playwright/test';
import sirv from 'sirv';
import { extractPageTexts } from '../../e2e/support/pdf-text.ts';
import { HTML_SYNTAX } from '../../e2e/support/slide-layouts.ts';
import { BROWSER_ARGS, findBrowser } from '../../scripts/setup/browser.mjs';

export const SITE = process.env.SITE ?? 'http://localhost:4321';
const ROOT = join(import.meta.dirname, '..', '..');
const OUT = join(import.meta.dirname, '.cache');
const SLIDEV = join(ROOT, 'examples', 'slides', 'slidev');
const executablePath = findBrowser()?.path;
export const browser = await chromium.launch({ executablePath, args: [...BROWSER_ARGS] });
export const viewport = { width: 1280, height: 720 };

/** Downloads a slide file, and copies its lines. Reads the caption of each stop from the figure. */
export async function copyFigure(path, theme, stops) {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  await page.goto(`${SITE}${path}?f=0&share=1`);
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await page.getByLabel('Theme').selectOption(theme);
  await press('Change');
  await press('Untick all');
  const captions = [];
  for (const frame of stops) {
    await page.getByRole('checkbox', { name: new RegExp(`^${frame} `) }).check();
    await press(`Show frame ${frame}`);
    await expect(page.locator('section.figure')).toHaveAttribute('data-frame', String(frame));
    captions.push(await page.locator('section.figure .words').textContent());
  }
  const saving = page.waitForEvent('download', { timeout: 120_000 });
  await press('Download the file');
  const file = (await saving).suggestedFilename();
  await (await saving).saveAs(join(OUT, file));
  const lines = {};
  for (const tool of ['reveal', 'quarto', 'marp', 'slidev']) {
    await page.getByLabel('Slide tool').selectOption(tool);
    lines[tool] = await page.getByLabel('The lines').inputValue();
  }
  await page.close();
  return { file, tag: /<(lockstep-\w+)/.exec(lines.reveal)[1], lines, stops, captions };
}

const run = (folder, command, ...more) =>
  execFileSync(command, more, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
const FOOTER = 'A talk on distributed systems';
const RULE = '\n\n---\n\n';
const formatRevealDeck = (slides, scripts = '') => `<!doctype html><meta charset="utf-8">
<link rel="stylesheet" href="dist/reveal.css"><link rel="stylesheet" href="dist/theme/black.css">
${scripts}<div class="reveal"><div class="slides">${slides}</div></div>
<script src="dist/reveal.js"></script>
<script src="dist/plugin/notes.js"></script><script src="dist/plugin/markdown.js"></script>
<script>Reveal.initialize({ plugins: [RevealMarkdown, RevealNotes] })</script>`;

/** Markdown, in which `step` formats a list whose items appear one by one. */
const createSyntax = (step) => ({
  heading: (text) => `## ${text}`,
  list(items, isStepped) {
    const list = items.map((item) => `- ${item}`).join('\n');
    return isStepped ? step(list) : list;
  },
});

/** Opens the window that a key opens. */
const openByKey = (key) => async (page) => {
  const popup = page.waitForEvent('popup');
  await page.keyboard.press(key);
  return popup;
};

async function printReveal(folder, url) {
  const page = await browser.newPage({ viewport });
  await page.goto(`${url}?print-pdf`);
  await expect(page.locator('.pdf-page').last()).toBeVisible({ timeout: 60_000 });
  await page.pdf({ path: join(folder, 'deck.pdf'), preferCSSPageSize: true });
  await page.close();
}
const reveal = {
  lines: 'reveal',
  slide: '.slides section.present',
  frame: '.slides',
  build: (folder) =>
    cpSync(join(ROOT, 'node_modules/reveal.js/dist'), join(folder, 'dist'), { recursive: true }),
  openSpeakerView: openByKey('s'),
  print: printReveal,
};
const marp = ['--html', '--allow-local-files', '--browser-path', executablePath, 'deck.md'];
const slidev = (folder, ...options) =>
  run(
    folder,
    process.execPath,
    join(SLIDEV, 'node_modules/@slidev/cli/bin/slidev.mjs'),
    ...options,
  );

/**
 * For each tool: which lines it takes, its syntax, the files of a deck with some slides, its build,
 * the selectors of the shown slide and of its bounds, its speaker view, and how it makes `deck.pdf`.
 */
const TOOLS = {
  reveal: {
    ...reveal,
    syntax: HTML_SYNTAX,
    format: (slides) => ({
      'deck.html': formatRevealDeck(slides.map((slide) => `<section>${slide}</section>`).join('')),
    }),
  },
  'reveal-markdown': {
    ...reveal,
    syntax: {
      ...createSyntax((list) => list.replaceAll(/$/gm, ' <!-- .element: class="fragment" -->')),
      heading: (text) => `### ${text}`,
    },
    format: (slides) => ({
      'deck.md': slides.join(RULE).replaceAll(/<script.*\n/g, ''),
      'deck.html': formatRevealDeck(
        '<section data-markdown="deck.md"></section>',
        [...new Set(slides.join('\n').match(/<script.*/g))].join(''),
      ),
    }),
    needsServer: true,
  },
  quarto: {
    ...reveal,
    lines: 'quarto',
    syntax: createSyntax((list) => `::: incremental\n${list}\n:::`),
    format: (slides) => ({
      'deck.qmd': `---\nformat:\n  revealjs:\n    html-math-method: plain\n    footer: ${FOOTER}\n---\n\n${slides.join('\n\n')}\n`,
    }),
    build: (folder) => run(folder, 'quarto', 'render', 'deck.qmd', '--quiet'),
  },
  marp: {
    lines: 'marp',
    syntax: createSyntax((list) => list.replaceAll(/^-/gm, '*')),
    format: (slides) => ({
      'deck.md': `---\nfooter: ${FOOTER}\npaginate: true\n---\n\n${slides.join(RULE)}\n`,
    }),
    build: (folder) => run(folder, 'marp', ...marp),
    slide: '.bespoke-marp-active section',
    frame: 'section',
    openSpeakerView: openByKey('p'),
    print(folder) {
      run(folder, 'marp', ...marp, '--pdf');
      run(folder, 'marp', ...marp, '--images', 'png');
    },
  },
  slidev: {
    // Slidev finds its packages only below the folder that has them.
    parent: join(SLIDEV, '.cache'),
    lines: 'slidev',
    syntax: createSyntax((list) => `<v-clicks>\n\n${list}\n\n</v-clicks>`),
    format: (slides) => ({
      'slides.md': `---\ntheme: none\nrouterMode: hash\nfavicon: "data:,"\nfonts:\n  provider: none\n---\n\n${slides.join(RULE)}\n`,
      // The margins and type sizes that Slidev's themes share.
      'style.ts': "import '@slidev/client/styles/layouts-base.css';",
      'global-bottom.vue': `<template><footer class="deck-footer absolute bottom-0 p-2">${FOOTER}</footer></template>`,
    }),
    build: (folder) => slidev(folder, 'build', '--base', './'),
    page: 'dist/',
    needsServer: true,
    slide: '.slidev-page:visible:not(.v-leave-active)',
    frame: '.slidev-page',
    async openSpeakerView(page) {
      const presenter = await page.context().newPage();
      await presenter.goto(page.url().replace(/#.*/, '#/presenter/1'));
      return presenter;
    },
    print(folder) {
      const options = ['export', '--executable-path', executablePath, '--output'];
      slidev(folder, ...options, 'deck.pdf', '--with-clicks');
      slidev(folder, ...options, 'last-stops.pdf');
    },
  },
};

/**
 * For each tool that the command line names, or else for all, builds the deck whose slides
 * `formatSlides` returns. Passes it to `check` with a function that prints it and returns its pages.
 */
export async function checkDecks(title, figures, formatSlides, check) {
  const asked = process.argv.slice(2);
  for (const name of asked.length > 0 ? asked : Object.keys(TOOLS)) {
    const tool = TOOLS[name];
    const { parent = OUT, page = 'deck.html' } = tool;
    const folder = join(parent, `${name}-${title}`);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    for (const [file, text] of Object.entries(tool.format(formatSlides(tool))))
      writeFileSync(join(folder, file), text);
    for (const { file } of figures) cpSync(join(OUT, file), join(folder, file));
    tool.build(folder);
    const server = createServer(sirv(folder, { dev: true }));
    await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
    const url = tool.needsServer
      ? `http://127.0.0.1:${server.address().port}/${page}`
      : pathToFileURL(join(folder, page)).href;
    const print = async () => {
      await tool.print(folder, url);
      return extractPageTexts(readFileSync(join(folder, 'deck.pdf')));
    };
    await check({ name, tool, folder, url, print });
    server.close();
  }
  await browser.close();
}
