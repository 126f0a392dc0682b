import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

/** Interaction with the recovery map, the load steps and the comparison of cures. */

test('a tile opens by keyboard, and the map returns with its policy', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/overload/map/?f=three-retries');
  const stuckTiles = figure.root.getByRole('button', { name: /: stuck$/ });
  await expect(stuckTiles).toHaveCount(37);
  await figure.press('1 retry');
  await expect(stuckTiles).toHaveCount(30);
  await figure.root.getByLabel('Rules of thumb').check();
  await expect(figure.root.locator('line.law')).toHaveCount(5);

  await figure.button('1.0 s at 70 %: gets over it').press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(figure.root.getByText('Stops for 1.0 s at 80 % load')).toBeVisible();
  await expect(figure.root.getByRole('combobox', { name: 'Step by' })).toHaveValue('2');
  await page.keyboard.press('End');
  await expect(figure.caption).toContainText('still stuck');
  await figure.press('Back to the map');
  await expect(figure.button('1 retry')).toHaveAttribute('aria-pressed', 'true');
});

test('a load that was carried before is not carried after the collapse', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/overload/there-and-back/?f=calm');
  const slider = figure.root.getByRole('slider', { name: 'Load' });
  await slider.fill('5');
  await expect(figure.caption).toContainText('At 50 % load everybody is answered');
  await slider.press('End');
  await expect(figure.caption).toContainText('At 120 % nobody is answered');
  await slider.fill('5');
  await expect(figure.caption).toContainText('Back at 50 %');
  await slider.press('Home');
  await expect(figure.caption).toContainText('At 15 % it heals');
});

test('a picked cure replaces the oldest of five rows', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/overload/cures/?f=newest-first');
  await figure.root.getByLabel('Pick a cure', { exact: true }).last().selectOption('long-line');
  await expect(figure.caption).toContainText('never back');
  await expect(figure.root.locator('svg.picture .name')).toHaveText([
    'No cure',
    'Retry budget of 10 %',
    'Skip who is nearly late',
    'Newest first',
    '200 places in line',
  ]);
});
