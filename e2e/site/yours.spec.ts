import { TEXT_KINDS } from '#catalog/text-kinds.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';

/** Grammars are fetched when there is a text. */
const ANSWER_TIMEOUT = { timeout: 15_000 };

for (const { id, title } of TEXT_KINDS) {
  test(`the example of ${id} is answered, with its figure`, async ({ page }) => {
    await page.goto('/yours/');
    await page.getByRole('button', { name: title }).click();
    await expect(page.getByText(`Read as ${title}`)).toBeVisible(ANSWER_TIMEOUT);
    await expect(page.locator('.case .answer-summary')).not.toBeEmpty();
    await expect(page.locator('#your-case[data-ready]')).toBeVisible(ANSWER_TIMEOUT);
  });
}

test('an answer goes with its text', async ({ page }) => {
  await page.goto('/yours/');
  await page.getByRole('button', { name: TEXT_KINDS[0]!.title }).click();
  const field = page.getByRole('textbox', { name: 'What your system printed' });
  await expect(page.getByText('Read as')).toBeVisible(ANSWER_TIMEOUT);
  await page.getByRole('button', { name: 'Change the text' }).click();
  await field.pressSequentially('x');
  await expect(page.getByText('Read as')).toHaveCount(0);
  await field.fill('Lorem ipsum dolor sit amet');
  await expect(page.locator('.case a[href="/articles/"]')).toBeVisible(ANSWER_TIMEOUT);
  await field.fill('Lorem ipsum\n'.repeat(5));
  await expect(page.locator('.case > h2')).toBeVisible(ANSWER_TIMEOUT);
  await expect(page.locator('.case :is([data-shown], .choice)')).toHaveCount(0);
});
