import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/axe.ts';
import { look, openArticle, read } from '../support/reading-probe.ts';
import { expect, FigureView, simulateReader, test } from '../support/site.ts';
import { PHONE } from '../support/windows.ts';

/** A figure above its text in one column, and the reader's place when the window changes. */

const ARTICLE = '/articles/nat-traversal/';
const PASSAGE = '.passage[data-figure=punch][data-scenario=two-cones][data-frame=arrives]';

test.use({ viewport: PHONE, hasTouch: true });

const getBox = (element: Locator) =>
  element.evaluate((each): DOMRect => each.getBoundingClientRect().toJSON());
const scroll = (page: Page, distance: number) =>
  page.evaluate((top) => {
    scrollBy(0, top);
    return window.reading.rest();
  }, distance);
const isSeen = (element: Locator) =>
  element.evaluate((each) => {
    const { x, y, width, height } = each.getBoundingClientRect();
    return each.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

test('a dock keeps the picture and a slim bar, and opens the rest under the bar', async ({
  page,
}) => {
  await openArticle(page, ARTICLE);
  const figure = new FigureView(page, 'punch');
  const passage = page.locator(PASSAGE);
  const part = (selector: string) => figure.root.locator(`:scope > ${selector}`);
  const tool = (name: string) => figure.root.locator('~ .dock-tools').getByRole('button', { name });
  const measure = () => Promise.all([part('.stage'), figure.button('Step'), passage].map(getBox));
  await read(passage);
  const bar = await getBox(part('footer'));
  expect(bar.height).toBe(36);
  expect(PHONE.height - bar.bottom).toBeGreaterThanOrEqual(168);
  expect(await Promise.all(['.side > .state', '.caption', 'header'].map(part).map(isSeen))).toEqual(
    [true, false, false],
  );

  await test.step('Step opens the caption and More the rest, nothing moves, and scrolling folds it', async () => {
    const [before, frame] = [await measure(), await figure.getFrame()];
    const { x, y, height } = before[1]!;
    // The edge of a target of 44 px.
    await page.mouse.click(x + 10, y + height / 2 + 21);
    await figure.expectFrame(frame + 1);
    expect(await Promise.all(['.caption', 'header'].map(part).map(isSeen))).toEqual([true, false]);
    await tool('More').tap();
    await expect(tool('Less')).toHaveAttribute('aria-expanded', 'true');
    expect(await isSeen(part('header'))).toBe(true);
    expect(await measure()).toEqual(before);
    await figure.press('Timeline');
    await expect(figure.root).toHaveAttribute('data-viewing');
    await expect.poll(() => getBox(part('footer'))).toEqual(bar);
    await figure.press('Network');
    await scroll(page, 40);
    await expect(tool('Less')).toBeVisible();
    await scroll(page, 10);
    expect(await isSeen(part('.caption'))).toBe(false);
    expect(await figure.root.ariaSnapshot()).toContain(`Frame ${frame + 1} of`);
    await expectAccessible(page, 'a docked figure');
  });

  await test.step('a swipe that starts on the slider only scrolls', async () => {
    const [frame, { x, y }] = [
      await figure.getFrame(),
      await getBox(figure.root.getByRole('slider')),
    ];
    const session = await page.context().newCDPSession(page);
    const swipe = async (dx: number, dy: number) => {
      for (const i of [0, 1, 2, 3, 4]) {
        const touchPoints = [{ x: x + 10 + i * dx, y: y + 15 + i * dy }];
        await session.send('Input.dispatchTouchEvent', {
          type: i ? 'touchMove' : 'touchStart',
          touchPoints,
          timestamp: Date.now() / 1000 + i,
        });
      }
      await session.send('Input.dispatchTouchEvent', {
        type: 'touchEnd',
        touchPoints: [],
        timestamp: Date.now() / 1000 + 5,
      });
      await figure.expectMode(dx ? 'ended' : 'paused');
    };
    await swipe(0, 8);
    expect(await figure.getFrame()).toBe(frame);
    await swipe(30, 0);
    expect(await figure.getFrame()).toBeGreaterThan(frame);
  });

  await test.step('Hide leaves the bar of every figure, until a pointer is pressed', async () => {
    // The picture hides above the window, but never above its own place in the text.
    await scroll(page, 80);
    await tool('Hide').tap();
    expect((await getBox(part('footer'))).top).toBeCloseTo(0, -0.3);
    const later = page.locator('.passage[data-figure=symmetric]:has(.points)').last();
    await read(later);
    await expect(page.locator('#symmetric > .stage')).not.toBeInViewport();
    await later.locator('.points').tap();
    await expect.poll(() => look(later)).toEqual([]);
  });

  await test.step('it leaves whole with its last passage', async () => {
    const last = page.locator('.passage[data-figure=punch]').last();
    await read(last);
    await scroll(page, (await getBox(last)).bottom - 200);
    const { top, bottom } = await getBox(part('footer'));
    expect(bottom).toBeCloseTo(200, -0.5);
    expect((await getBox(part('.side > .state'))).bottom).toBeLessThanOrEqual(top);
  });

  await test.step('after long prose it returns in a space of its own', async () => {
    await openArticle(page, '/articles/isolation-levels/');
    const resumed = page.locator('[data-resumes][data-figure=opening]');
    await scroll(page, (await getBox(resumed)).top - PHONE.height);
    const box = await getBox(page.locator('#opening'));
    expect(box.top).toBeGreaterThan(
      (await getBox(resumed.locator('xpath=preceding::p[1]'))).bottom,
    );
    expect(box.bottom).toBeLessThan(PHONE.height);
  });
});

test('a dock stays with the passage under it, and hands over to the next figure', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openArticle(page, '/articles/lsm-compaction/');
  const figure = page.locator('#one-key');
  const passages = await page.locator('.passage[data-figure=one-key]').all();

  await test.step('a passage is current while it is whole under the bar', async () => {
    for (const passage of passages.slice(0, -1)) {
      await read(passage);
      await scroll(page, 50);
      await scroll(page, (await getBox(passage)).top - (await getBox(figure)).bottom - 8);
      expect(await look(passage)).toEqual([]);
    }
  });

  await test.step('a figure keeps its scenario while it leaves', async () => {
    await read(passages.at(-1)!);
    const scenario = await passages.at(-1)!.getAttribute('data-scenario');
    while ((await getBox(passages.at(-1)!)).bottom > 0) {
      await expect(figure).toHaveAttribute('data-scenario', scenario!);
      await scroll(page, 40);
    }
  });

  await test.step('the next bar waits for its picture, and for the dock to leave', async () => {
    const next = page.locator('#levels');
    await scroll(page, (await getBox(next)).top - PHONE.height);
    const bar = next.locator(':scope > footer');
    while ((await getBox(next)).top > 0) {
      const [stage, { top, bottom }] = [await getBox(next.locator('.stage')), await getBox(bar)];
      const isSticking = top < stage.bottom && bottom <= PHONE.height + 1;
      const hasLeft = (await getBox(figure)).bottom <= 0;
      expect(!isSticking || (hasLeft && top - stage.top >= 150)).toBe(true);
      await scroll(page, 50);
    }
  });

  await test.step('a tag takes the free end of a row, whose frame is not drawn', async () => {
    const pointer = page.locator('a.points[data-points=compaction][data-frame=first-copy]');
    await read(page.locator('.passage', { has: pointer }));
    const tag = page.locator('#compaction .mark-tag');
    await expect(tag).toHaveText((await pointer.getAttribute('data-note'))!);
    const row = await getBox(page.locator('#compaction .tray.output').filter({ visible: true }));
    await expect.poll(async () => (await getBox(tag)).top).toBeGreaterThanOrEqual(row.top);
    expect((await getBox(tag)).bottom).toBeLessThanOrEqual(row.bottom);
  });
});

test('the reader keeps their place without scroll anchoring, as in WebKit', async ({ page }) => {
  await page.addInitScript(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('html, body { overflow-anchor: none }');
    document.adoptedStyleSheets = [sheet];
  });
  await openArticle(page, `${ARTICLE}#symmetric-nats`);
  const heading = page.locator('#symmetric-nats');
  expect((await getBox(heading)).top).toBeCloseTo(24, -1);

  const passage = page.locator(PASSAGE);
  const resize = async (width: number, height: number) => {
    await page.setViewportSize({ width, height });
    await scroll(page, 0);
  };
  await read(passage);
  const { top } = await getBox(passage);
  await test.step('the browser’s bars move no text', async () => {
    for (const height of [745, PHONE.height]) {
      await resize(PHONE.width, height);
      expect((await getBox(passage)).top).toBeCloseTo(top, 0);
    }
  });

  await test.step('a rotation returns the passage to the reading line', async () => {
    for (const [width, height] of [
      [750, 340],
      [820, 1106],
      [1180, 746],
      [390, 664],
    ] as const) {
      await resize(width, height);
      await expect(passage).toHaveClass(/current/);
      await expect.poll(() => isSeen(passage)).toBe(true);
    }
    await expect.poll(() => look(passage)).toEqual([]);
  });

  await test.step('prose keeps its place over a rotation and a reload', async () => {
    await scroll(page, (await getBox(heading)).top - 200);
    await resize(750, 340);
    await expect(heading).toBeInViewport();
    await resize(PHONE.width, PHONE.height);
    await expect(heading).toBeInViewport();
    const before = (await getBox(heading)).top;
    await page.reload();
    await simulateReader(page);
    await page.waitForSelector('.narrative[data-ready]');
    expect((await getBox(heading)).top).toBeCloseTo(before, -1);
  });
});
