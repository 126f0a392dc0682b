import { mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

const ANSWER_TIMEOUT = { timeout: 15_000 };
const HANDLER = 'await fulfil(order);\nawait stripe.charges.create(params);\nres.sendStatus(200);';

test('a pasted handler is corrected, judged and fixed', async ({ page }) => {
  await page.goto('/embed/once/your-handler/');
  await expect(page.locator('.figure[data-ready]')).toBeVisible(ANSWER_TIMEOUT);
  await page.getByRole('textbox').fill(HANDLER);
  await page
    .getByRole('button', { name: 'Use “database” for Store, step 1' })
    .click(ANSWER_TIMEOUT);
  await expect(page.getByRole('combobox', { name: 'Store, step 1' })).toHaveValue('database');
  await expect(page.locator('.answer-summary')).toHaveText(mentions('line 2'));
  await expect(page.locator('.transport .count')).toHaveText('18 / 18');
  await page.getByRole('button', { name: 'Apply the fix' }).click();
  const figure = new FigureView(page);
  const printed = await page.locator('.answer code', { hasText: /^1\) / }).textContent();
  await expect(figure.root.locator('.cases .line')).toHaveCount(printed!.split('\n').length);
  await expect(figure.root.locator('.case.good').first()).toBeVisible();
  await expect(figure.root.locator('.case.bad')).toHaveCount(0);
});

test('corrected steps get an all-clear once confirmed, also in a link', async ({ page }) => {
  await page.goto('/yours/');
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('denied'));
    document.execCommand = () => false;
  });
  await page.getByRole('textbox').fill(HANDLER);
  const heading = page.locator('.answer h2');
  for (const step of [1, 2])
    await page
      .getByRole('group', { name: `Idempotent, step ${step}` })
      .getByRole('button', { name: 'yes' })
      .click(ANSWER_TIMEOUT);
  await expect(heading).toHaveText(mentions('confirm'));
  await page.getByRole('button', { name: /^Confirm/ }).click();
  await expect(heading).toHaveText(/^No problem/);
  const label = page.getByLabel('Step, step 1');
  await label.fill('');
  await label.pressSequentially('ship it');
  await expect(page.locator('.answer')).not.toHaveClass(/stale/);
  await expect(label).toBeFocused();
  await page.getByRole('button', { name: /^Copy a link/ }).click();
  await expect(page).toHaveURL(/text=/);
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(heading).toHaveText(/^No problem/, ANSWER_TIMEOUT);
  await expect(label).toHaveValue('ship it');
  await page.getByRole('button', { name: 'Move step 3 up' }).click();
  await expect(heading).toHaveText(/lost work/i);
  await page.getByRole('button', { name: /^Discard my/ }).click();
  await expect(label).not.toHaveValue('ship it');
  await page.getByRole('button', { name: /^Restore my/ }).click();
  await expect(label).toHaveValue('ship it');
});

test('a complaint gets the steps of a typical handler, on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('/yours/');
  await page.getByRole('textbox').fill('a customer was charged twice');
  await expect(page.locator('.answer h2')).toHaveText(/double charge/i, ANSWER_TIMEOUT);
  await expect(page.locator('.model tbody tr')).toHaveCount(3);
  await page.getByRole('button', { name: 'Remove step 3' }).focus();
  await expect(page.locator('.model').getByText(/double charge/i)).toBeInViewport();
  await expect(page.locator('.answer code').first()).toContainText('idempotencyKey');
  await expect(page.locator('.transport .count')).toHaveText('18 / 18');
});
