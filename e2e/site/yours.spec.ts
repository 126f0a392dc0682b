import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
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
  await page.getByRole('button', { name: TEXT_KINDS[0]!.title }).click();
  await expect(page.getByText('Read as')).toBeVisible(ANSWER_TIMEOUT);
  await page.getByRole('button', { name: /previous text/ }).click();
  await expect(field).toHaveValue('Lorem ipsum\n'.repeat(5));
});

test('a text that is too long for a link is saved as a page that opens with its answer', async ({
  page,
}) => {
  const log = readFileSync('src/topics/lsm/paste/testing/pastes/stop-l0.txt', 'utf8');
  const incompressible = Array.from({ length: 150 }, (_, i) =>
    createHash('sha512').update(String(i)).digest('hex'),
  );
  await page.goto('/yours/');
  const field = page.getByRole('textbox', { name: 'What your system printed' });
  await field.click();
  await field.fill([log, ...incompressible].join('\n'));
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 60_000 }),
    page.getByRole('button', { name: /Save a page/ }).click(),
  ]);
  const summary = page.locator('.case .answer-summary');
  const answer = (await summary.textContent())!;
  const path = test.info().outputPath('case.html');
  await download.saveAs(path);
  await page.goto(pathToFileURL(path).href);
  await expect(summary).toHaveText(answer, ANSWER_TIMEOUT);
});
