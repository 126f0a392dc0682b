import { expect, sharedPageTest as test } from '../../support/site.ts';

const ANSWER_TIMEOUT = { timeout: 15_000 };

test('a pasted handler is questioned, judged and mended', async ({ page }) => {
  await page.goto('/embed/once/your-handler/');
  await expect(page.locator('.figure[data-ready]')).toBeVisible(ANSWER_TIMEOUT);
  await page
    .getByRole('textbox', { name: 'Your handler, as code or as steps' })
    .fill('await fulfil(order);\nawait stripe.charges.create(params);\nres.sendStatus(200);');
  await expect(page.getByText('What does line 1 do')).toBeVisible(ANSWER_TIMEOUT);
  await expect(page.getByText('Hand the provider a key in line 2')).toBeVisible();
  await page.getByRole('button', { name: 'save', exact: true }).click();
  await expect(page.getByText('If the process dies between lines 2 and 3')).toBeVisible();
  await expect(page.locator('.transport .count')).toHaveText('18 / 18');
  await page.getByRole('button', { name: 'Mend it' }).click();
  await expect(page.getByText('None of the 9 cuts goes wrong.').first()).toBeVisible();
});

test('an incident leads to a mended handler in one press, on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('/yours/');
  await page.getByRole('textbox').fill('a customer was charged twice');
  await page
    .getByRole('button', { name: 'charge, save, answer', exact: true })
    .click(ANSWER_TIMEOUT);
  await expect(page.getByRole('heading', { name: 'It can charge twice.' })).toBeVisible();
  await expect(
    page.getByText('charge with the key -> save the order once -> answer'),
  ).toBeVisible();
  await expect(page.locator('.transport .count')).toHaveText('18 / 18');
});
