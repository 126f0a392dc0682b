import type { Locator, Page } from '@playwright/test';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

/** Replaces each HTML text node by a `<font>` element, as Chrome's translator does. */
const translate = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    for (const text of texts) {
      if (!text.data.trim() || text.parentElement!.closest('svg, font, style, script, textarea'))
        continue;
      const font = document.createElement('font');
      font.appendChild(document.createElement('font')).textContent = text.data;
      text.replaceWith(font);
    }
  });

/** Reads all text of a figure, once the live region has announced the frame. */
async function readText(figure: FigureView): Promise<string> {
  await expect(figure.liveRegion).toContainText(`Frame ${await figure.getFrame()} `);
  const parts: Locator = figure.root.locator('> :is(header, .side, .caption, footer)');
  return (await parts.allTextContents()).join(' ').replaceAll(/\s+/g, ' ');
}

for (const [path, id] of [
  ['/pieces/two-phase-commit/', 'piece'],
  ['/simulators/paxos/', 'simulator'],
] as const) {
  test(`${path} reads the same with a translator as without`, async ({ page }) => {
    /** Steps on, to the end and back, and returns the text after each key. */
    const play = async (beforeEachKey: () => Promise<void>) => {
      const figure = await FigureView.open(page, path, id);
      const texts: string[] = [];
      for (const key of ['ArrowRight', 'ArrowRight', 'End', 'Home']) {
        await beforeEachKey();
        await figure.button('Step').press(key);
        texts.push(await readText(figure));
        await expect(figure.button('Step')).toBeFocused();
      }
      return texts;
    };
    const untranslated = await play(async () => {});
    expect(await play(() => translate(page))).toEqual(untranslated);
    // Text that has not changed stays translated.
    await expect(page.locator('.back > font')).toHaveCount(1);
  });
}

test('a figure that is translated before it starts keeps the first press and the focus', async ({
  page,
}) => {
  const path = '/pieces/two-phase-commit/';
  const figure = await FigureView.open(page, path, 'piece');
  await figure.press('Step');
  const untranslated = await readText(figure);
  await page.goto(path);
  await translate(page);
  await expect(figure.root).not.toHaveAttribute('data-ready');
  await figure.button('Step').evaluate((step: HTMLElement) => {
    step.focus();
    step.click();
  });
  await figure.waitUntilReady();
  expect(await readText(figure)).toBe(untranslated);
  await expect(figure.button('Step')).toBeFocused();
});
