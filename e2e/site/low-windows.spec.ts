import type { Locator } from '@playwright/test';
import { listCoveredTabStops } from '../support/covered-focus.ts';
import { showStops } from '../support/embed-panel.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

const LAPTOP = { width: 1280, height: 585 };
const PHONE = { width: 390, height: 664 };
/** A window of 1280 × 800 at a zoom of 400%. */
const ZOOMED = { width: 320, height: 200 };

const getEdge = (part: Locator, edge: 'top' | 'bottom'): Promise<number> =>
  part.evaluate((element, edge) => element.getBoundingClientRect()[edge], edge);

test('a press or an arrow key uncovers the picture, and Step stays in place', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const figure = await FigureView.open(page, '/pieces/quorums/', 'piece');
  await page.waitForFunction(() => !('earlyArrows' in window));
  const [step, caption] = [figure.button('Step'), figure.root.locator('> .caption')];
  const measureOverlap = async (): Promise<number> =>
    (await getEdge(figure.picture, 'bottom')) - (await getEdge(caption, 'top'));
  // Caption and bar stick from the first action on.
  await page.keyboard.press('ArrowRight');
  await expect(step).toBeInViewport({ ratio: 1 });
  await expect.poll(measureOverlap).toBeLessThan(1);
  for (const press of [() => page.keyboard.press('ArrowLeft'), () => step.click()]) {
    await page.evaluate(() => scrollTo(0, 0));
    expect(await measureOverlap()).toBeGreaterThan(20);
    const top = await getEdge(step, 'top');
    await press();
    await expect.poll(measureOverlap).toBeLessThan(1);
    expect(await getEdge(step, 'top')).toBeCloseTo(top, -0.5);
  }
});

for (const [viewport, part, block] of [
  [PHONE, 'footer', 'end'],
  [PHONE, '.stage', 'start'],
  [LAPTOP, 'footer', 'end'],
] as const) {
  test(`the first Step moves the caption to the bar, with ${part} at the edge of ${viewport.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const figure = await FigureView.open(page, '/pieces/quorums/', 'piece');
    const [step, caption] = [figure.button('Step'), figure.root.locator('> .caption')];
    await figure.root
      .locator(`> ${part}`)
      .evaluate((each, block) => each.scrollIntoView({ block }), block);
    expect(await getEdge(caption, 'top')).toBeLessThan(await getEdge(figure.picture, 'top'));
    const [box, { height }] = [(await step.boundingBox())!, (await figure.root.boundingBox())!];
    await page.mouse.click(box.x + 20, box.y + 20);
    await expect(figure.root.locator('.prompt')).toHaveCount(0);
    for (const each of [figure.picture, caption])
      await expect(each).toBeInViewport({ ratio: 0.99 });
    const gap = (await getEdge(caption, 'top')) - (await getEdge(figure.picture, 'bottom'));
    // A page scrolls by whole pixels.
    expect(gap).toBeGreaterThan(-1);
    expect(await getEdge(step, 'top')).toBeCloseTo(box.y, -0.5);
    expect((await figure.root.boundingBox())!.height).toBeCloseTo(height, -0.5);
  });
}

test('a move in a game brings its caption into view with the board', async ({ page }) => {
  await page.goto('/play/nat/thief/');
  await expect(page.locator('[data-running]')).toBeVisible();
  for (const viewport of [LAPTOP, PHONE]) {
    await page.setViewportSize(viewport);
    await page.evaluate(() => scrollTo(0, 0));
    await page.getByRole('button', { name: 'A sends' }).click();
    for (const part of ['.game-caption', '.board > .stage'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  }
});

test('at a zoom of 400% nothing covers the focus in a simulator', async ({ page }) => {
  await page.setViewportSize(ZOOMED);
  const figure = await FigureView.open(page, '/simulators/paxos/', 'simulator');
  await figure.root.focus();
  expect(await listCoveredTabStops(page, 25)).toEqual([]);
});

test('the status of the Embed panel does not cover the focus', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/paxos/takeover/?f=3&share=1');
  await showStops(figure);
  for (const viewport of [LAPTOP, ZOOMED]) {
    await page.setViewportSize(viewport);
    await figure.press('Copy the lines');
    await expect(figure.root.locator('.share [role=status]')).not.toBeEmpty();
    // The browser scrolls only to a control that it considers hidden.
    const checkbox = figure.root.locator('.share').getByRole('checkbox').last();
    await checkbox.press('Shift+Tab');
    await checkbox.evaluate((control) => control.scrollIntoView({ block: 'end' }));
    expect(await listCoveredTabStops(page, 3)).toEqual([]);
  }
});
