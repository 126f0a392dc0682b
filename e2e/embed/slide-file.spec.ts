import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import sharp from 'sharp';
import { createDeck, formatRevealScript } from '../support/decks.ts';
import { type CopiedSlide, copySlide, locateLines, tickStops } from '../support/embed-panel.ts';
import { extractPageTexts, normalizeSpaces } from '../support/pdf-text.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, FigureView, test } from '../support/site.ts';
import { checkLayouts, formatLayoutSlides } from '../support/slide-deck-checks.ts';

/** Slide files from the Embed panel, in a stock deck of reveal.js that is opened from disk. */
test.use({ viewport: { width: 1280, height: 720 } });

const NAT = '/embed/nat/two-cones/';
const MARKUP = '</script><img src=x onerror="throw 1"> {{ y }} *z* 合意';

/** Saves a deck with the files beside it, and returns its URL. */
function saveDeck(
  files: readonly CopiedSlide[],
  slides: readonly string[],
  start?: string,
): string {
  for (const { name, script } of files) writeFileSync(test.info().outputPath(name), script);
  const path = test.info().outputPath('deck.html');
  writeFileSync(path, createDeck(slides.join(''), start));
  return pathToFileURL(path).href;
}
const toSlide = (...files: readonly CopiedSlide[]): string =>
  `<section><h3>A figure</h3>${files.map(({ lines }) => lines).join('')}</section>`;

const locateFigure = (page: Page): Locator =>
  page.frameLocator('section.present button ~ iframe.ready').locator('section.figure');

/** Prints two figures of two stops between numbered fragments, and two figures with mistakes. */
async function checkPrintOrder(
  page: Page,
  { lines, name, script }: CopiedSlide,
  captions: readonly string[],
): Promise<void> {
  const remark = (index: number, text: string): string =>
    `<p class="fragment" data-fragment-index="${index}">${text}</p>`;
  const tag = /lockstep-\w+/.exec(lines)![0];
  const other = { name: 'other.js', lines, script: script.replaceAll(tag, 'lockstep-other') };
  const slides = [
    `<section>${remark(1, 'Premise')}${lines}${lines}${remark(9, 'Conclusion')}</section>`,
    `<section>${lines.replace(/stops=".*"/, 'stops="never"')}</section>`,
    `<section>${lines.replace(name, other.name).replaceAll(tag, 'lockstep-mine')}</section>`,
  ];
  const [start, stop] = captions.map(normalizeSpaces);
  const onScreen = [
    [start, start],
    ['Premise', start, start],
    ['Premise', stop, start],
    ['Premise', stop, stop],
    ['Premise', stop, stop, 'Conclusion'],
  ];
  // Without separate fragments, as in Quarto, only a stop makes a page.
  for (const [options, query, expected] of [
    ['', '?print-pdf', onScreen],
    ['view: "print"', '', onScreen],
    ['pdfSeparateFragments: false', '?print-pdf', [onScreen[1]!, onScreen[2]!, onScreen[4]!]],
  ] as const) {
    const config = `<script>Reveal.initialize({ ${options} })</script>`;
    await page.goto(saveDeck([other], slides, config) + query);
    await expect(page.locator('.pdf-page')).toHaveCount(expected.length + 3);
    const pages = await extractPageTexts(await page.pdf({ preferCSSPageSize: true }));
    await expect(page.locator('iframe')).toHaveCount(0);
    expect(pages.slice(0, -3)).toEqual(expected.map((texts) => texts.join(' ')));
    expect(pages.at(-3)).toMatch(/“never”.*overtaken/);
    expect(pages.at(-2)).toContain('<lockstep-other>');
  }
}

/** Steps through highlighted code with numbered remarks, and a figure of two stops below them. */
async function checkHighlights(page: Page, { lines }: CopiedSlide): Promise<void> {
  const slide = `<section><pre><code data-line-numbers="1|2|3" data-fragment-index="1">a\nb\nc</code></pre>
    <p class="fragment" data-fragment-index="1">Remark</p>${lines}
    <p class="fragment" data-fragment-index="3">Conclusion</p></section>`;
  const start = `${formatRevealScript('plugin/highlight.js')}
    <script>Reveal.initialize({ plugins: [RevealHighlight] })</script>`;
  await page.goto(saveDeck([], [slide], start));
  await expect(page.locator('.reveal')).toHaveClass(/ready/);
  for (const expected of [['2', 'Remark'], ['3'], ['stop'], ['Conclusion']]) {
    await page.keyboard.press('PageDown');
    const shown = await page
      .locator('.current-fragment')
      .evaluateAll((all) =>
        all.map((each) => each.dataset.lineNumbers ?? (each.textContent || 'stop')),
      );
    expect(shown).toEqual(expected);
  }
}

test('two slide files play without the site, take a what-if, and print every stop', async ({
  page,
}) => {
  test.slow();
  const nat = await loadRunAt(NAT);
  const paxos = await loadRunAt('/embed/paxos/duel/');
  const natStops = [nat.labels['a-sends']!, nat.labels.dies!, nat.labels.enters!];
  const paxosStops = [0, 7];
  let figure = await FigureView.open(page, `${NAT}?f=2&share=1`);
  await tickStops(figure, 'a-sends', 'dies', 'enters');
  const first = await copySlide(figure);
  await test.step('the panel says when the lines no longer match the file', async () => {
    const panel = figure.root.locator('.share');
    const stop = panel.locator('[type=checkbox][value=dies]');
    await stop.uncheck();
    await expect(locateLines(figure)).not.toHaveValue(first.lines);
    await expect(panel).toContainText('Download it again');
    await expect(panel).not.toContainText(first.name);
    await stop.check();
    await expect(panel).not.toContainText('Download it again');
  });
  figure = await FigureView.open(page, `${paxos.path}?f=7&share=1`);
  await figure.root.getByLabel('Theme').selectOption('dark');
  await tickStops(figure);
  for (const frame of paxosStops)
    await figure.root.getByRole('checkbox', { name: new RegExp(`^${frame} `) }).check();
  const second = await copySlide(figure);
  // A speaker may write labels as stops, and may rename a file throughout its lines.
  const labelled = {
    ...first,
    lines: first.lines.replace(/stops=".*"/, 'stops="a-sends dies enters"'),
  };
  const renamed = {
    ...second,
    name: 'duel.js',
    lines: second.lines.replaceAll(second.name.slice(0, -'.js'.length), 'duel'),
  };
  const deck = saveDeck([first, second, renamed], [toSlide(labelled), toSlide(renamed)]);
  const requests: string[] = [];
  page.on('request', (request) => /^http/.test(request.url()) && requests.push(request.url()));
  await page.goto(deck);

  await test.step('the clicker goes forwards and backwards', async () => {
    const stops = [...natStops, ...paxosStops];
    for (const frame of stops) {
      await expect(locateFigure(page)).toHaveAttribute('data-frame', String(frame));
      await page.keyboard.press('PageDown');
    }
    await expect(page.locator('section.present')).toHaveText('After');
    for (const frame of stops.toReversed()) {
      await page.keyboard.press('PageUp');
      await expect(locateFigure(page)).toHaveAttribute('data-frame', String(frame));
    }
  });

  await test.step('a screen reader gets the caption once', async () => {
    await page.keyboard.press('PageDown');
    await expect(locateFigure(page).locator('.caption [aria-live]')).toContainText(
      nat.captionAt(natStops[1]!),
    );
    await expect(page.locator('section.present figcaption')).toBeHidden();
    await expect(page.locator('section.present')).not.toContainText('Needs');
  });

  await test.step('a label has its still, and its what-if', async () => {
    await expect(page.locator('section.present figcaption')).toHaveText(
      nat.captionAt(natStops[1]!),
    );
    await page.mouse.click(640, 400);
    const whatIf = page.frameLocator('.what-if .ready').locator('section.figure');
    await expect(whatIf).toHaveAttribute('data-frame', String(natStops[1]));
    await page.mouse.click(10, 400);
    await expect(page.locator('.what-if')).toHaveCount(0);
  });

  await test.step('a press forwards plays the frames between two stops', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.keyboard.press('PageDown');
    await expect(locateFigure(page)).toHaveAttribute('data-mode', 'playing');
    await page.emulateMedia({ reducedMotion: 'reduce' });
  });

  await test.step('after a what-if, the next press returns to the prepared run', async () => {
    for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
    const words = locateFigure(page).locator('.words');
    await expect(words).toHaveText(paxos.captionAt(7));
    const iframe = page.locator('section.present .what-if .ready');
    const whatIf = iframe.contentFrame().locator('section.figure');
    for (const [key, frame] of [
      ['Escape', 7],
      ['PageUp', 0],
      ['ArrowRight', 7],
    ] as const) {
      const before = await words.textContent();
      await page.mouse.click(640, 400);
      await expect(whatIf.locator('.words')).toHaveText(before!);
      await whatIf.getByRole('button', { name: 'What if…' }).click();
      await whatIf.getByRole('group', { name: 'What if' }).getByRole('button').first().click();
      await expect(whatIf.locator('.words')).not.toHaveText(before!);
      await page.keyboard.press(key);
      await expect(iframe).toHaveCount(0);
      await expect(words).toHaveText(paxos.captionAt(frame));
    }
  });

  await test.step('the still has the theme of the figure', async () => {
    for (const [{ script }, isDark] of [
      [first, false],
      [second, true],
    ] as const) {
      const still = Buffer.from(/image\/webp;base64,([^"]+)/.exec(script)![1]!, 'base64');
      expect((await sharp(still).stats()).channels[1]!.mean < 128).toBe(isDark);
    }
    const html = page.frameLocator('section.present iframe').locator('html');
    await expect(html).toHaveAttribute('data-theme', 'dark');
  });

  await test.step('the pages of a PDF follow the order on screen', () =>
    checkPrintOrder(page, second, paxosStops.map(paxos.captionAt)));
  await test.step('highlighted code keeps its timing', () => checkHighlights(page, second));
  expect(requests).toEqual([]);

  await test.step('a printed figure has its upright picture in a column, and else its wide one', async () => {
    const column = `<section><div style="width: 50%">${second.lines}</div></section>`;
    await page.goto(`${saveDeck([], [column, toSlide(second)])}?print-pdf`);
    const pictures = page.locator('.pdf-page img').filter({ visible: true });
    const listShapes = (all: HTMLImageElement[]) =>
      all.map(({ naturalWidth, naturalHeight }) => naturalWidth / naturalHeight < 1.3);
    await expect.poll(() => pictures.evaluateAll(listShapes)).toEqual([true, true, false, false]);
  });

  await test.step('the figure fits ordinary layouts, also at 4:3 and on a phone', () =>
    checkLayouts(page, saveDeck([], formatLayoutSlides(second.lines))));
});

test('a slide file asks its question, and markup in it stays text', async ({ page }) => {
  const run = await loadRunAt(NAT);
  const figure = await FigureView.open(page, `${NAT}?f=a-sends&share=ask`);
  await page.getByLabel('Your question').fill(MARKUP);
  const file = await copySlide(figure);
  expect(file.lines).not.toContain('img');
  // Quarto inlines the file.
  const inlined = file.lines.replace(/ src=".*?">/, () => `>${file.script}`);
  await page.goto(saveDeck([], [toSlide({ ...file, lines: inlined })]));
  await expect(locateFigure(page).locator('#ask-text')).toHaveText(MARKUP);
  await expect(page.locator('figcaption')).toHaveText(MARKUP);
  await expect(locateFigure(page).locator('.words')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(locateFigure(page).locator('.words')).toHaveText(run.captionAt(run.labels.dies!));
  // The notices are readable without unpacking anything.
  expect(file.script.slice(0, file.script.indexOf('*/'))).toMatch(/svelte@\d.*Permission/s);
});
