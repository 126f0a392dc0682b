import type { Locator, Page } from '@playwright/test';
import { expectShown, mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { locateControl } from '../paxos/support.ts';

/** The three tasks of the simulator, by the buttons on its page. */

const openSimulator = (page: Page): Promise<FigureView> =>
  FigureView.open(page, '/simulators/flp/', 'simulator');

/** The first enabled event with an effect that leads to this valency. */
const locateEvent = (figure: FigureView, valency: string): Locator =>
  figure.root.locator('.events button:not(.idle)', { hasText: valency }).first();

async function takeEvent(figure: FigureView, valency: string): Promise<void> {
  const frame = await figure.getFrame();
  await locateEvent(figure, valency).click();
  await figure.expectFrame(frame + 1);
}

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]) {
  test.describe(`${viewport.width} px wide`, () => {
    test.beforeEach(({ page }) => page.setViewportSize(viewport));

    test('both decisions are reached from the same inputs', async ({ page }) => {
      const figure = await openSimulator(page);
      await expect(figure.button('Step')).toBeInViewport({ ratio: 1 });
      while ((await locateEvent(figure, '1-valent').count()) === 0)
        await takeEvent(figure, 'bivalent');
      await takeEvent(figure, '1-valent');
      await expect(locateControl(figure, 'process-0')).toContainText(mentions('decided 1'));
      await figure.press('Back');
      await takeEvent(figure, '0-valent');
      await expect(locateControl(figure, 'process-0')).toContainText(mentions('decided 0'));
      await expectShown(figure, { state: { inputs: [1, 1, 1] } });
    });

    test('a crash of the coordinator leaves no decision reachable', async ({ page }) => {
      const figure = await openSimulator(page);
      await figure.press('Crash p1');
      await expect(locateEvent(figure, '0-valent')).toBeVisible();
      await expect(figure.button('Crash p0')).toBeDisabled();
      await figure.press('Back');
      await figure.press('Crash p0');
      await expectShown(figure, { state: { stopped: [true, false, false] } });
      await expect(figure.picture).toContainText('Blocked');
      await expect(figure.root.getByRole('button', { name: /valent/ })).toHaveCount(0);
    });

    test('majority rounds stays bivalent for two rounds', async ({ page }) => {
      const figure = await openSimulator(page);
      if (viewport.width < 600) await figure.root.getByLabel('Preset').selectOption('lasso');
      else await figure.root.getByLabel('Protocol').selectOption('Majority rounds');
      const inRound3 = figure.root.locator('[data-name^=process-]', { hasText: /round [3-9]/ });
      while ((await inRound3.count()) < 3) await takeEvent(figure, 'bivalent');
      await expect(locateEvent(figure, 'bivalent')).toBeVisible();
      await expectShown(figure, { state: { localStates: Array(3).fill({ output: null }) } });
    });
  });
}

test('a no vote makes the run 0-valent', async ({ page }) => {
  const figure = await openSimulator(page);
  await figure.press('Step');
  await locateControl(figure, 'input-1').click();
  await expectShown(figure, { index: 1, state: { inputs: [1, 0, 1] } });
  await expect(figure.root.getByRole('button', { name: /bivalent/ })).toHaveCount(0);
  await expect(figure.root.getByRole('link', { name: /own protocol/ })).toHaveAttribute(
    'href',
    '/embed/flp/own-failover/',
  );
});
