import { mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

test('the switch changes the tiles, and a tile plays its order, on a phone too', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const figure = await FigureView.open(page, '/embed/once/holder-sleeps/?f=tiles');
  await expect(figure.caption).toHaveText(mentions(36, 70));
  await expect(page.getByRole('button', { name: 'Back', exact: true })).toBeInViewport({
    ratio: 1,
  });
  for (const [option, counts] of [
    ['Compare-and-set', [6, 4]],
    ['On reads too', [70, 44]],
    ['Token on writes', [18, 70, 26]],
  ] as const) {
    await figure.press(option);
    await expect(figure.caption).toHaveText(mentions(...counts));
  }
  await figure.press('Back');
  await expect(figure.button('Token on writes')).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: /BBAABBAA/ }).click();
  await figure.root.press('End');
  await expect(figure.picture.locator('text.lost')).toHaveText('write by B');
});

test('the piece answers its question with the lost line', async ({ page }) => {
  await page.goto('/pieces/fencing-tokens/');
  await page.locator('a[data-frame=admitted]').click();
  await page.locator('#piece[data-ready][data-frame="6"]').press('End');
  await expect(page.locator('#piece .state tr', { hasText: 'Stored file' })).toContainText(
    'line B',
  );
});

for (const [path, presses, par, textPath] of [
  [
    'once/past-the-fence',
    [...'AABBAAB'].map((name) => `step-${name}`),
    3,
    /^\/articles\/exactly-once\//,
  ],
  [
    'pieces/lose-a-line',
    ['A', 'expire', 'A', 'B', 'B', 'A', 'B'],
    7,
    /^\/pieces\/fencing-tokens\//,
  ],
] as const) {
  test(`${path} is won at par, and links to its text`, async ({ page }) => {
    await page.goto(`/play/${path}/`);
    await expect(page.locator('[data-running]')).toBeVisible();
    for (const name of presses) await page.locator(`[data-name="${name}"]`).click();
    await expect(page.locator('.game.over')).toContainText(`${par} moves`);
    await expect(page.getByRole('link', { name: 'Read more' })).toHaveAttribute('href', textPath);
  });
}
