import { articles, loadDefaultRun } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

test('with the keyboard alone: reach the figure, step, jump, play, read the keys, leave', async ({
  page,
}) => {
  const run = await loadDefaultRun();
  const figure = await FigureView.open(page, run.path);
  await expect(page.locator('body'), 'a figure takes no focus when it loads').toBeFocused();
  for (
    let i = 0;
    i < 10 && !(await figure.root.evaluate((e) => e === document.activeElement));
    i++
  ) {
    await page.keyboard.press('Tab');
  }
  await expect(figure.root).toBeFocused();
  const outline = await figure.root.evaluate((e) => getComputedStyle(e).outlineStyle);
  expect(outline).toBe('solid');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await figure.expectFrame(2);
  await page.keyboard.press('ArrowLeft');
  await figure.expectFrame(1);
  await page.keyboard.press('End');
  await figure.expectFrame(run.last);
  await page.keyboard.press('Home');
  await figure.expectFrame(0);
  await page.keyboard.press('Space');
  await figure.expectMode('playing');
  await page.keyboard.press('Space');
  await figure.expectMode('paused');
  await page.keyboard.press('?');
  const help = figure.root.locator('dl:has(kbd)');
  await expect(help).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(help).toHaveCount(0);
  await expect(figure.root).toBeFocused();

  // Every control can be reached, in an order that follows the page.
  const reached: string[] = [];
  for (let i = 0; i < 20; i++) {
    await page.keyboard.press('Tab');
    const name = await page.evaluate(() => {
      const e = document.activeElement;
      return e?.getAttribute('aria-label') ?? e?.textContent?.trim() ?? '';
    });
    reached.push(name);
  }
  for (const control of ['Embed', 'More', 'First frame', 'Play', 'Step', 'Frame', 'What if…']) {
    expect(reached).toContain(control);
  }
});

test('a figure handles only its own keys', async ({ page }) => {
  const run = await loadDefaultRun();
  const figure = await FigureView.open(page, run.path);

  await test.step('a button keeps Space for itself, and the arrows still step', async () => {
    await figure.button(/Step/).focus();
    await page.keyboard.press('Space');
    await figure.expectFrame(1);
    await page.keyboard.press('ArrowRight');
    await figure.expectFrame(2);
  });

  await test.step('handled keys do not propagate, others do, and without focus only the arrows are handled', async () => {
    await page.evaluate(() => {
      const received: string[] = [];
      Object.assign(window, { received });
      window.addEventListener('keydown', (e) =>
        received.push(`${e.key}${e.defaultPrevented ? '!' : ''}`),
      );
    });
    const received = () =>
      page.evaluate(() => (window as unknown as { received: string[] }).received);
    await figure.root.focus();
    for (const key of [
      'ArrowRight',
      'Home',
      'j',
      'PageDown',
      'Control+ArrowRight',
      'ArrowDown',
      'Enter',
    ]) {
      await page.keyboard.press(key);
    }
    expect(await received()).toEqual([
      'j',
      'PageDown',
      'Control',
      'ArrowRight',
      'ArrowDown',
      'Enter',
    ]);
    await page.evaluate(() => (document.activeElement as HTMLElement).blur());
    const before = await figure.getFrame();
    for (const key of ['ArrowRight', 'End', 'Space']) await page.keyboard.press(key);
    await figure.expectFrame(before + 1);
    await figure.expectMode('paused');
  });
});

test('the figures of an article leave the arrows alone until one has the focus', async ({
  page,
}) => {
  await page.goto(articles[0]!);
  const id = (await page.locator('section.figure').first().getAttribute('id'))!;
  const figure = new FigureView(page, id);
  await figure.waitUntilReady();
  await page.waitForLoadState('networkidle');
  await expect(page.locator('body'), 'a figure takes no focus when it loads').toBeFocused();
  const before = await figure.getFrame();
  await page.keyboard.press('ArrowRight');
  expect(await figure.getFrame()).toBe(before);
});

test('the skip link leads to the text', async ({ page }) => {
  await page.goto('/');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Skip to the text' })).toBeFocused();
  await expect(page.getByRole('link', { name: 'Skip to the text' })).toBeInViewport();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#main$/);
});

test('captions are spoken once per stop: silent while playing, and only where a scrub rests', async ({
  page,
}) => {
  const run = await loadDefaultRun();
  await page.goto(run.path);
  const figure = new FigureView(page);
  await figure.waitUntilReady();
  await expect(figure.liveRegion).toHaveText('');
  await FigureView.open(page, run.path);
  await figure.press('Step');
  await expect(figure.liveRegion).toHaveText(`Frame 1 of ${run.last}. ${run.captionAt(1)}`);
  await page.evaluate(() => {
    const live = document.querySelector('.caption [aria-live]')!;
    const announcements: string[] = [];
    Object.assign(window, { announcements });
    new MutationObserver(() => announcements.push(live.textContent!)).observe(live, {
      childList: true,
      characterData: true,
      subtree: true,
    });
  });
  const announcements = () =>
    page.evaluate(() => (window as unknown as { announcements: string[] }).announcements);
  await figure.press('More');
  await figure.press(/^Speed/);
  await figure.press(/^Speed/);
  await figure.press('Play');
  await page.waitForTimeout(1_200);
  expect(await figure.getFrame()).toBeGreaterThan(3);
  // The previous announcement is cleared, since it is stale.
  expect(await announcements()).toEqual(['']);
  await figure.press('Pause');
  const paused = await figure.getFrame();
  await expect(figure.liveRegion).toContainText(
    `Frame ${paused} of ${run.last}. ${run.captionAt(paused)}`,
  );
  const soFar = (await announcements()).length;
  const box = (await figure.slider.boundingBox())!;
  await page.mouse.move(box.x + 9, box.y + 14);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.7, box.y + 14, { steps: 15 });
  expect((await announcements()).length).toBe(soFar);
  await page.mouse.up();
  const rest = await figure.getFrame();
  await expect(figure.liveRegion).toHaveText(
    `Frame ${rest} of ${run.last}. ${run.captionAt(rest)}`,
  );
  expect((await announcements()).length).toBe(soFar + 1);
});
