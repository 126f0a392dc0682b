import { expect, sharedPageTest as test } from '#e2e/support/site.ts';

test('a decision is as legible in its machine as a promise', async ({ page }) => {
  await page.goto('/embed/pieces/two-phase-commit-done/decided/');
  const colourOf = (text: string) =>
    page
      .locator('.picture text', { hasText: text })
      .first()
      .evaluate((element) => getComputedStyle(element).fill);
  expect(await colourOf('commit')).toBe(await colourOf('yes'));
});
