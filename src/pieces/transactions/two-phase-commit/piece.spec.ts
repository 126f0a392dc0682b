import { expect, FigureView, sharedPageTest as test } from '#e2e/support/site.ts';

for (const [path, id] of [
  ['/pieces/two-phase-commit/?figure=piece&v=1&f=6', 'piece'],
  ['/embed/pieces/two-phase-commit/?f=6', 'figure'],
] as const) {
  test(`a crash at ${path} leaves three participants in doubt, and can be undone`, async ({
    page,
  }) => {
    const figure = await FigureView.open(page, path, id);
    const inDoubt = figure.root.getByRole('cell', { name: 'in doubt' });
    await figure.expectFrame(6);
    await figure.press('Crash the coordinator');
    await figure.expectFrame(7);
    await expect(inDoubt).toHaveCount(3);
    await figure.press('Undo the crash');
    await figure.expectFrame(6);
    await expect(inDoubt).toHaveCount(0);
    await expect(figure.tabs).toHaveCount(0);
    await expect(figure.button('Crash the coordinator')).toBeFocused();
  });
}

test('on a phone, the docked figure keeps the button that the text asks for', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await FigureView.open(page, '/pieces/two-phase-commit/', 'piece');
  await page.locator('a[data-frame=voted]').evaluate((pointer: HTMLElement) => {
    pointer.scrollIntoView();
    pointer.click();
  });
  await expect(figure.button('Crash the coordinator')).toBeInViewport({ ratio: 0.99 });
  await expect(figure.root).toHaveClass(/teaching/);
});
