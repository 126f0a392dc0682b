/**
 * Puts two slide files from the Embed panel into a stock deck of each slide tool. Then steps the deck
 * without the site, from its own window and from the speaker view, and reads the tool's PDF.
 * `npm run slides` for all tools, `npm run slides -- marp slidev` for some.
 */
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { normalizeSpaces } from '../../e2e/support/pdf-text.ts';
import { browser, checkDecks, copyFigure, SITE, viewport } from './decks.mjs';

const figures = [
  await copyFigure('/embed/paxos/duel/', 'light', [0, 7, 8, 13]),
  await copyFigure('/embed/nat/two-cones/', 'dark', [18, 22, 26]),
];
const stops = figures.flatMap(({ tag, stops }) => stops.map((frame) => ({ tag, frame })));

/** Expects a figure to run in the middle of the window, and to stand at a frame. */
async function expectStop(page, { tag, frame }) {
  await expect
    .poll(() => page.evaluate(() => document.elementFromPoint(640, 400).localName))
    .toBe(tag);
  const figure = page.locator(`${tag} iframe.ready`).first().contentFrame().locator('.figure');
  await expect(figure).toHaveAttribute('data-frame', String(frame), { timeout: 30_000 });
}

/** Steps through the deck and back, with a what-if before every other press. */
async function checkClicker(name, folder, url, openSpeakerView) {
  const context = await browser.newContext({ viewport });
  const requests = [];
  await context.route(
    `${SITE}/**`,
    (route) => requests.push(route.request().url()) && route.abort(),
  );
  const page = await context.newPage();
  page.on('pageerror', (error) => console.log(`${name}: ${error.message.slice(0, 80)}`));
  await page.goto(url, { waitUntil: 'networkidle' });
  for (const [i, stop] of stops.entries()) {
    await page.keyboard.press(i % 3 ? 'PageDown' : 'ArrowRight');
    await expectStop(page, stop);
    await page.screenshot({ path: join(folder, `stop-${i + 1}.png`) });
    if (i % 2 === 0) continue;
    await page.mouse.click(640, 400);
    await expect(page.locator('.what-if .ready')).toBeFocused({ timeout: 30_000 });
    await page.screenshot({ path: join(folder, 'what-if.png') });
  }
  await page.keyboard.press('PageDown');
  await expect(page.getByText('After', { exact: true }).first()).toBeInViewport();
  for (const stop of stops.toReversed()) {
    await page.keyboard.press('PageUp');
    await expectStop(page, stop);
  }
  await page.keyboard.press('PageUp');
  console.log(`${name}: steps forwards and backwards`);

  const speaker = await openSpeakerView(page);
  // The speaker view gives no sign of having connected.
  await speaker.waitForTimeout(5000);
  for (const stop of stops) {
    await speaker.keyboard.press('PageDown');
    await expectStop(page, stop);
  }
  await speaker.screenshot({ path: join(folder, 'speaker.png') });
  console.log(`${name}: steps from the speaker view`);
  expect(requests).toEqual([]);
  await context.close();
}

const formatSlides = ({ syntax: { heading }, lines }) => [
  heading('Before'),
  ...figures.map((figure) => `${heading('A figure')}\n\n${figure.lines[lines]}`),
  heading('After'),
];

await checkDecks('slides', figures, formatSlides, async ({ name, tool, folder, url, print }) => {
  await checkClicker(name, folder, url, tool.openSpeakerView);
  const pages = await print();
  expect(pages).toHaveLength(stops.length + 2);
  for (const [i, caption] of figures.flatMap(({ captions }) => captions).entries())
    expect(pages[i + 1]).toContain(normalizeSpaces(caption));
  console.log(`${name}: its PDF has a page for each stop`);
});
