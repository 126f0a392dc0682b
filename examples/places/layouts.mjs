/**
 * Puts a figure of each main topic into ordinary layouts, in each slide tool. Steps the deck, checks
 * the boxes after each press, and expects the same order in the tool's PDF.
 * `npm run layouts` for all tools, `npm run layouts -- marp slidev` for some.
 */
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { normalizeSpaces } from '../../e2e/support/pdf-text.ts';
import {
  BULLETS,
  formatLayouts,
  listLayoutFaults,
  REMARK,
} from '../../e2e/support/slide-layouts.ts';
import { browser, checkDecks, copyFigure, viewport } from './decks.mjs';

const figures = [
  await copyFigure('/embed/nat/two-cones/', 'light', [18, 22]),
  await copyFigure('/embed/flp/taking-turns/', 'light', [6, 8]),
  await copyFigure('/embed/lsm/write-path/', 'light', [19, 24]),
  await copyFigure('/embed/paxos/duel/', 'light', [7, 13]),
  await copyFigure('/embed/crdt/two-lists/', 'light', [3, 6]),
];

/** The figures take turns. `used` has those of the slides, in their order. */
let used = [];
function formatSlides({ syntax, lines }) {
  used = [];
  const next = () => {
    used.push(figures[used.length % figures.length]);
    return used.at(-1).lines[lines];
  };
  return Object.values(formatLayouts(syntax, next));
}

const measureFigures = (slide) =>
  slide.locator('[stops]').evaluateAll((all) => all.map((e) => [e.offsetWidth, e.offsetHeight]));
const expectCaption = (element, caption) =>
  expect(element.locator('iframe.ready').contentFrame().locator('.figure .words')).toHaveText(
    caption,
    { timeout: 60_000 },
  );

async function checkScreen({ name, tool, folder, url }) {
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
  page.on('pageerror', (error) => console.log(`${name}: ${error.message.slice(0, 80)}`));
  await page.goto(url);
  const slide = page.locator(tool.slide);
  const press = () => page.keyboard.press('PageDown');
  const queue = [...used];
  for (const [i, layout] of Object.keys(formatLayouts(tool.syntax, () => '')).entries()) {
    await expect(slide).toContainText(layout, { timeout: 60_000 });
    const elements = await slide.locator('[stops]').all();
    const shown = queue.splice(0, elements.length);
    for (const [n, element] of elements.entries())
      await expectCaption(element, shown[n].captions[0]);
    const boxes = await measureFigures(slide);
    const ownPresses = layout === 'Taking turns' ? [2, 1] : [0, 0];
    for (let n = 0; n < ownPresses[0]; n += 1) await press();
    for (const [n, element] of elements.entries()) {
      await expectCaption(element, shown[n].captions[0]);
      await press();
      await expectCaption(element, shown[n].captions[1]);
    }
    if (ownPresses[1]) await press();
    // A transition may still move the slide.
    await page.waitForTimeout(1000);
    await page.screenshot({ path: join(folder, `slide-${String(i).padStart(2, '0')}.png`) });
    expect(await slide.evaluate(listLayoutFaults, tool.frame), layout).toEqual([]);
    expect(await measureFigures(slide), layout).toEqual(boxes);
    console.log(`${name}: ${layout.slice(0, 20)}: ${boxes.map((box) => box.join('×')).join(', ')}`);
    await press();
  }
  await page.close();
}

await checkDecks('layouts', figures, formatSlides, async (deck) => {
  await checkScreen(deck);
  // The last slide's pages: its bullets come before its second stop, and its remark after that.
  const pages = (await deck.print()).map((text) => text.toLowerCase());
  const findFirst = (text) =>
    pages.findIndex(
      (page) => page.includes('taking turns') && page.includes(normalizeSpaces(text).toLowerCase()),
    );
  const [start, bullet, stop, remark] = [
    used.at(-1).captions[0],
    BULLETS.at(-1),
    used.at(-1).captions[1],
    REMARK,
  ].map(findFirst);
  expect(0 < start && start <= bullet && bullet < stop && stop <= remark).toBe(true);
  expect(remark).toBe(pages.length - 1);
  console.log(
    `${deck.name}: its PDF has ${pages.length} pages, ${pages.length - start} for the last slide`,
  );
});
