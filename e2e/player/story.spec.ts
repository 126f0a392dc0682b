import { loadDefaultRun, scenarioPages } from '../support/runs.ts';
import { expect, FigureView, holdScripts, sharedPageTest as test } from '../support/site.ts';

/** The story of a figure: its first caption, and the additional button that plays to its key frame. */

test('Step keeps its name and place while the story’s button plays, replays and undoes', async ({
  page,
}) => {
  const { path, labels, scenario, captionAt } = await loadDefaultRun();
  const keyFrame = labels[scenario.poster]!;
  await page.goto(path);
  const figure = new FigureView(page);
  await figure.waitUntilReady();
  const start = await figure.getFrame();
  const getPlaces = () =>
    Promise.all([figure.button('Step'), figure.slider].map((each) => each.boundingBox()));
  const places = await getPlaces();
  await expect(figure.root.locator('.prompt')).toBeVisible();
  await figure.press('Step');
  await expect(figure.caption).toHaveText(captionAt(start + 1));
  await expect(figure.root.locator('.prompt')).toHaveCount(0);

  await figure.storyButton.click();
  await figure.expectMode('playing');
  expect(await getPlaces()).toEqual(places);
  await figure.skipStory();
  await figure.expectFrame(keyFrame);
  expect(await getPlaces()).toEqual(places);
  await figure.press('Replay');
  await figure.press('Pause');
  expect(await figure.getFrame()).toBeLessThan(keyFrame);

  await figure.slider.fill(String(start));
  await figure.takeFirstChoice();
  await figure.press('Back to example');
  await figure.expectFrame(start);
  await expect(figure.tabs.first()).toHaveAttribute('aria-selected', 'true');
});

test('what is pressed before the scripts have come is answered when they have', async ({
  page,
}) => {
  const arrive = await holdScripts(page);
  await page.goto('/articles/flp-bivalence/', { waitUntil: 'commit' });
  const opening = new FigureView(page, 'opening');
  await opening.storyButton.click();
  await expect(opening.root).not.toHaveAttribute('data-ready');
  await expect(opening.storyButton).toHaveCSS('cursor', 'progress');
  arrive();
  await opening.expectMode('playing');
  await expect(page.locator('[data-queued]')).toHaveCount(0);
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
