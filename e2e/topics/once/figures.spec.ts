import type { Page } from '@playwright/test';
import { expectShown, mentions } from '../../support/facts.ts';
import { expectWonIn } from '../../support/game.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

const locate = (page: Page, name: string) =>
  page.locator(`[data-name="${name}"]`).filter({ visible: true });

test('a dragged charge turns twice into never, and the key cures it only inside', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/once/last-red-tile/?f=start');
  await expect(figure.caption).toHaveText(mentions(1, 12, 'twice'));
  await expect(figure.picture.locator('.bad').first()).toBeAttached();
  await locate(page, 'line-charge').dragTo(locate(page, 'line-commit'));
  await expect(figure.caption).toHaveText(mentions(1, 12, 'never'));
  await page.getByLabel('Change the code').selectOption('Hand the key to the provider');
  await expectShown(figure, {
    state: { subject: { program: expect.arrayContaining(['charge!']) } },
  });
  await expect(figure.caption).toHaveText(mentions(1, 12, 'never'));
  await locate(page, 'line-commit').click();
  await locate(page, 'line-charge').click();
  const program = ['begin', 'key', 'order', 'charge!', 'commit', 'answer'];
  await expectShown(figure, { state: { subject: { program } } });
  await expect(figure.picture.locator('.bad')).toHaveCount(0);
});

test('a tile plays its run, on a phone too', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const figure = await FigureView.open(page, '/embed/once/every-cut/?f=tiles');
  await page.getByRole('button', { name: /^Watch: before “charge.*later/ }).click();
  await figure.root.press('End');
  await expect(figure.picture).toContainText('Charges: 2');
  await figure.press('Back to every cut');
  await figure.press('Two cuts');
  await expect(figure.caption).toHaveText(mentions(35, 36));
});

test('the handler is mended in three moves without a unique order', async ({ page }) => {
  await page.goto('/play/once/no-unique-order/');
  await expect(page.locator('[data-running]')).toBeVisible();
  for (const name of [
    'insert-key',
    'line-order',
    'wrap',
    'line-key',
    'line-charge',
    'toggle-charge',
  ])
    await locate(page, name).click();
  await expectWonIn(page, 3);
});

test('a pending edit replaces the game’s tools by its instruction', async ({ page }) => {
  await page.goto('/play/once/mend-it/');
  await expect(page.locator('[data-running]')).toBeVisible();
  await locate(page, 'insert-key').click();
  await expect(page.getByText(/after “save the key”/)).toBeVisible();
  await expect(locate(page, 'wrap')).toHaveCount(0);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(locate(page, 'wrap')).toHaveCount(1);
});

test('a charge without an order counts as one charge', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/once/closed-tab/?f=closed');
  await expect(figure.picture).toContainText(/1\s*no order/);
});
