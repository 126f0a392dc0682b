import type { Locator, Page } from '@playwright/test';
import { expect } from './site.ts';
import { formatLayouts, HTML_SYNTAX, listLayoutFaults } from './slide-layouts.ts';

/** Measures a slide file in a deck of reveal.js that has all ordinary layouts, in one page load. */

declare const Reveal: {
  slide(index: number): void;
  nextFragment(): boolean;
  configure(config: object): void;
};

const FOOTER =
  '<footer style="position: fixed; bottom: 0; left: 40%; font-size: 30px">A footer</footer>';

/** Returns the deck's slides, of which the last two have a size that the speaker has chosen. */
export function formatLayoutSlides(lines: string): readonly string[] {
  const withAttribute = (attribute: string): string =>
    lines.replace(' stops', ` ${attribute} stops`);
  return [
    ...Object.values(formatLayouts(HTML_SYNTAX, () => lines)),
    withAttribute('style="width: 500px; height: 600px"'),
    withAttribute('class="r-stretch"'),
  ].map((slide) => `<section>${slide}</section>`);
}

const measureFigures = (slide: Locator): Promise<number[][]> =>
  slide
    .locator('[stops]')
    .evaluateAll((all: HTMLElement[]) => all.map((each) => [each.offsetWidth, each.offsetHeight]));

/** Expects each layout to be whole, and to keep its boxes while its fragments appear. */
async function checkSlides(page: Page, frame: string): Promise<void> {
  for (const [i, name] of Object.keys(formatLayouts(HTML_SYNTAX, () => '')).entries()) {
    await page.evaluate((index) => Reveal.slide(index), i);
    const slide = page.locator('.slides section').nth(i);
    await expect.poll(() => slide.evaluate(listLayoutFaults, frame), name).toEqual([]);
    const boxes = await measureFigures(slide);
    await page.evaluate(async () => {
      for (let press = 0; press < 5; press += 1) Reveal.nextFragment();
      for (let i = 0; i < 2; i += 1) await new Promise(requestAnimationFrame);
    });
    expect(await measureFigures(slide), name).toEqual(boxes);
  }
}

/** `url` is that of a deck with the slides of `formatLayoutSlides`, at the default size of 960 × 700. */
export async function checkLayouts(page: Page, url: string): Promise<void> {
  // The boxes do not depend on the live figures, so this keeps fourteen of them from starting.
  await page.addInitScript(() => {
    const createStalled = (): object =>
      new TransformStream({ transform() {}, flush: () => new Promise(() => {}) });
    Object.assign(window, {
      DecompressionStream: new Proxy(class {}, { construct: createStalled }),
    });
  });
  await page.goto(url);
  const slides = page.locator('.slides section');
  await expect.poll(() => measureFigures(slides.first())).toEqual([[960, 0.75 * 700]]);
  const count = await slides.count();
  for (const [index, box] of [
    [count - 3, [500, 600]],
    [count - 2, [960, 700]],
  ] as const) {
    await page.evaluate((index) => Reveal.slide(index), index);
    await expect.poll(() => measureFigures(slides.nth(index))).toEqual([box]);
  }
  await checkSlides(page, '.slides');

  await page.evaluate((footer) => {
    document.body.insertAdjacentHTML('beforeend', footer);
    Reveal.configure({ width: 1024, height: 768 });
  }, FOOTER);
  await page.setViewportSize({ width: 1024, height: 768 });
  await checkSlides(page, '.slides');

  await page.locator('body > footer').evaluate((footer) => footer.remove());
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.locator('.reveal-scroll')).toBeAttached();
  await checkSlides(page, 'section');
  // Here a slide is as high as its content, so its height is checked apart.
  const heights = await slides.evaluateAll((all: HTMLElement[]) => all.map((s) => s.offsetHeight));
  expect(Math.max(...heights.slice(0, -3))).toBeLessThanOrEqual(768);
}
