import type { Page } from '@playwright/test';
import { mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { locateAlert, locateControl, pressControl } from './support.ts';

/** The three tasks of the simulator, by the buttons on its page. */

const openSimulator = (page: Page): Promise<FigureView> =>
  FigureView.open(page, '/simulators/paxos/', 'simulator');

/** Presses Deliver all, and skips the playback of its frames. */
async function deliverAll(figure: FigureView): Promise<void> {
  await figure.press('Deliver all');
  await figure.skipConsequences();
}

async function runPhase1(figure: FigureView, ballot: number): Promise<void> {
  await figure.press(`Send prepare(${ballot})`);
  await deliverAll(figure);
}

async function runPhase2(figure: FigureView, colour: string): Promise<void> {
  await figure.press(`Propose ${colour}`);
  await deliverAll(figure);
}

for (const width of [1280, 390]) {
  test(`a value is chosen with two acceptors crashed, ${width} px wide`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    const figure = await openSimulator(page);
    for (const label of ['Crash R0', 'Crash R4']) {
      if (width > 600) await figure.press(label);
      else await figure.root.getByLabel(/^Crash or restart/).selectOption({ label });
    }
    await figure.press('Send prepare(1)');
    // Three prepare messages, and three promises.
    for (let i = 0; i < 6; i++) await figure.press('Step');
    await runPhase2(figure, 'red');
    await expect(locateControl(figure, 'chosen')).toContainText(mentions('red', 'R1', 'R2', 'R3'));
    await expect(figure.picture.locator('.cell.chosen')).toHaveCount(3);
  });
}

test('a different value is refused once one is chosen, with the reason', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const figure = await openSimulator(page);
  await runPhase1(figure, 0);
  await runPhase2(figure, 'green');
  await runPhase1(figure, 1);
  const frame = await figure.getFrame();
  await figure.press('Propose blue');
  await expect(locateAlert(figure)).toContainText(mentions('R1', 'blue', 'green', 'ballot 0'));
  await figure.expectFrame(frame);
  await expect(figure.button('Step')).toBeInViewport({ ratio: 1 });
});

test('with two rules off, two values are chosen, and the address keeps the run', async ({
  page,
}) => {
  const figure = await openSimulator(page);
  await figure.press('Switch off a rule');
  await pressControl(figure, 'rule-ignore-votes');
  await figure.press('Show 6 more rules');
  await pressControl(figure, 'rule-count-twice');
  for (const [ballot, colour] of ['green', 'blue'].entries()) {
    await runPhase1(figure, ballot);
    await runPhase2(figure, colour);
  }
  await expect(figure.notice).toContainText(mentions('Green', 'ballot 0', 'blue', 'ballot 1'));
  const frame = await figure.getFrame();
  await expect(page).toHaveURL(new RegExp(`f=${frame}&a=`));
  await page.reload();
  await figure.waitUntilReady();
  await figure.expectFrame(frame);
  await expect(figure.root.locator('[role=switch][aria-checked=false]')).toHaveCount(2);
  await expect(figure.picture.locator('.cell.conflict')).toHaveCount(10);
});
