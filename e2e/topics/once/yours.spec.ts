import { mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

const ANSWER_TIMEOUT = { timeout: 15_000 };

test('a pasted handler is questioned, judged and mended', async ({ page }) => {
  await page.goto('/embed/once/your-handler/');
  await expect(page.locator('.figure[data-ready]')).toBeVisible(ANSWER_TIMEOUT);
  await page
    .getByRole('textbox')
    .fill('await fulfil(order);\nawait stripe.charges.create(params);\nres.sendStatus(200);');
  await expect(page.locator('.answer .choice').first()).toHaveText(
    mentions('line 1'),
    ANSWER_TIMEOUT,
  );
  await expect(
    page.locator('.answer > ul li', { hasText: mentions('key', 'line 2') }),
  ).toBeVisible();
  await page.getByRole('button', { name: 'save', exact: true }).click();
  await expect(page.locator('.answer-summary')).toHaveText(mentions(2, 3));
  await expect(page.locator('.transport .count')).toHaveText('18 / 18');
  await page.getByRole('button', { name: 'Mend it' }).click();
  const figure = new FigureView(page);
  await expect(figure.caption).toHaveText(mentions(9));
  await expect(figure.picture.locator('.bad')).toHaveCount(0);
});

test('an incident leads to a mended handler in one press, on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto('/yours/');
  await page.getByRole('textbox').fill('a customer was charged twice');
  await page
    .getByRole('button', { name: 'charge, save, answer', exact: true })
    .click(ANSWER_TIMEOUT);
  await expect(page.locator('.answer h2')).toHaveText(mentions('twice'));
  await expect(page.locator('.answer code').first()).toContainText('idempotencyKey');
  await expect(page.locator('.transport .count')).toHaveText('18 / 18');
});
