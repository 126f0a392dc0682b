import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

/** State that a figure shows in its controls is still readable where the controls cannot be used. */
for (const [name, javaScriptEnabled, media] of [
  ['without JavaScript', false, 'screen'],
  ['in print', true, 'print'],
] as const) {
  test.describe(name, () => {
    test.use({ javaScriptEnabled });

    test('a menu shows its value, and buttons show their content', async ({ page }) => {
      await page.emulateMedia({ media });
      const { root } = new FigureView(page);
      await page.goto('/embed/pieces/compression-100-mbit/');
      const menu = root.getByRole('combobox', { name: 'Compressor' });
      await expect(menu).toBeVisible();
      await expect(menu.locator(':checked')).toHaveText('zstd');

      await page.goto('/embed/replication/synchronous-commit/');
      // With synchronous_commit = off, none of the four failures keeps the write.
      const row = root.locator('.state tbody tr').first();
      await expect(row).toHaveText(/off(\s+lost){4}/, { useInnerText: true });
      await expect(root.getByRole('button')).toHaveCount(0);

      await page.goto('/embed/flp/three-yes-votes/voted/');
      await expect(root.locator('[data-name=event-0] .event')).toBeVisible();
    });
  });
}
