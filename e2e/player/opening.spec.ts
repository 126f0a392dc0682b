import { focusArticles } from '../support/focus.ts';
import { articles, loadDefaultRun, scenarioPages } from '../support/runs.ts';
import {
  expect,
  FigureView,
  holdScripts,
  simulateReader,
  sharedPageTest as test,
} from '../support/site.ts';

/** Invitation of a figure: a frame before the key frame, with one button. */

const SCREENS = [
  { width: 1280, height: 720 },
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
];

for (const path of focusArticles) {
  test(`${path} opens with a figure that its button brings to its moment`, async ({ page }) => {
    const opening = new FigureView(page, 'opening');
    const button = opening.storyButton;
    await page.goto(path);
    await simulateReader(page);
    await expect(opening.root).toHaveAttribute('data-ready', 'true');
    for (const screen of SCREENS) {
      await page.setViewportSize(screen);
      // All of it, without scrolling.
      await expect(opening.picture).toBeInViewport({ ratio: 0.99 });
      await expect(opening.root.locator('p.prompt')).toBeInViewport({ ratio: 0.99 });
      await expect(button).toBeInViewport({ ratio: 0.99 });
    }
    const before = await opening.getFrame();
    await expect(opening.button('Embed')).toBeHidden();
    await button.click();
    await expect(opening.root).not.toHaveAttribute('data-frame', String(before));
    await opening.skipStory();
    await expect(opening.caption).toBeVisible();
    // The figure pauses at its key frame, and then steps normally.
    const moment = await opening.getFrame();
    await opening.press('Back');
    // One step may span several frames.
    await expect.poll(() => opening.getFrame()).toBeLessThan(moment);
    // “Again” returns to the invitation's frame instead of frame 0.
    await opening.root.press('End');
    await opening.press('Again');
    await opening.expectFrame(before);
  });
}

test('a figure wakes by a press beside its button, by a key and by a link', async ({ page }) => {
  const { path, last } = await loadDefaultRun();
  const figure = new FigureView(page);
  const quiet = async () => {
    await page.goto(path);
    await figure.waitUntilReady();
    await expect(figure.root).toHaveClass(/inviting/);
    await expect(figure.slider).toBeHidden();
  };
  await quiet();
  const opened = await figure.getFrame();
  await figure.picture.click();
  await expect(figure.slider).toBeVisible();
  await figure.expectFrame(opened);
  await quiet();
  await figure.root.press('ArrowRight');
  await figure.expectFrame(opened + 1);
  await expect(figure.slider).toBeVisible();
  await page.goto(`${path}?f=${last}`);
  await figure.waitUntilReady();
  await expect(figure.root).not.toHaveClass(/inviting/);
  await figure.expectFrame(last);
});

test('what is pressed before the scripts have come is answered when they have', async ({
  page,
}) => {
  const arrive = await holdScripts(page);
  await page.goto(articles[0]!, { waitUntil: 'commit' });
  const opening = new FigureView(page, 'opening');
  await opening.storyButton.click();
  await expect(opening.root).not.toHaveAttribute('data-ready');
  arrive();
  await opening.expectMode('playing');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('a figure is a whole picture with its caption', async ({ page }) => {
    await page.goto(scenarioPages[0]!.path);
    const figure = new FigureView(page);
    await expect(figure.caption).toBeVisible();
    await expect(figure.root.locator('p.prompt')).toBeHidden();
    await expect(figure.picture.locator('.small').first()).toBeVisible();
  });
});
