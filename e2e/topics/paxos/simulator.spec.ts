import type { Page } from '@playwright/test';
import { expectShown, including, mentions } from '../../support/facts.ts';
import { reopenAddress } from '../../support/free-play.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { describeFurtherOutcomes, describeScreens } from '../../support/topic-cases.ts';
import { locateAlert, locateControl, locateRings, pressControl } from './support.ts';

/** The three tasks of the simulator, by the buttons on its page. */

const openSimulator = (page: Page): Promise<FigureView> =>
  FigureView.open(page, '/simulators/paxos/', 'simulator');

/** Presses Deliver all, and skips the playback of its frames. */
async function deliverAll(figure: FigureView): Promise<void> {
  await figure.press('Deliver all');
  await figure.skipConsequences();
}

async function runPhase1(figure: FigureView, ballot: number): Promise<void> {
  await figure.press(`Start ballot ${ballot}`);
  await deliverAll(figure);
}

async function runPhase2(figure: FigureView, colour: string): Promise<void> {
  await figure.press(new RegExp(`^Propose ${colour}`));
  await deliverAll(figure);
}

describeScreens([390, 1280], (width) => {
  test(`a value is chosen with two acceptors crashed, ${width} px wide`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    const figure = await openSimulator(page);
    for (const label of ['Crash R0', 'Crash R4']) await figure.press(label);
    await figure.press('Start ballot 1');
    // Three prepare messages, and three promises.
    for (let i = 0; i < 6; i++) await figure.press('Step');
    await runPhase2(figure, 'red');
    await expect(figure.drawing.locator('.accepted')).toHaveText(['r', 'r', 'r']);
    await expect(locateRings(figure, 'chosen')).toHaveCount(3);
    await expect(figure.tabs).toHaveCount(2);
  });
});

test('with two rules off, two values are chosen, and the address keeps the run', async ({
  page,
}) => {
  const figure = await openSimulator(page);
  await figure.press('Switch off a rule');
  await figure.root.locator('[data-block=proposer] .heading').click();
  await pressControl(figure, 'rule-ignore-votes');
  await figure.press(/^Show \d+ more lines/);
  await pressControl(figure, 'rule-count-twice');
  for (const [ballot, colour] of ['green', 'blue'].entries()) {
    await runPhase1(figure, ballot);
    await runPhase2(figure, colour);
  }
  await expect(figure.notice).toContainText(mentions('Green', 'ballot 0', 'blue', 'ballot 1'));
  const frame = await figure.getFrame();
  await expect(page).toHaveURL(new RegExp(`f=${frame}&a=`));
  await reopenAddress(page);
  await figure.waitUntilReady();
  await figure.expectFrame(frame);
  await expect(figure.root.locator('[role=switch][aria-checked=false]')).toHaveCount(2);
  for (const kind of ['chosen', 'conflict']) await expect(locateRings(figure, kind)).toHaveCount(3);
});

test('a card shows its effect, and can be released, duplicated, delivered and dropped', async ({
  page,
}) => {
  const link = '/simulators/paxos/?figure=simulator&scenario=by-letter&f=known';
  const figure = await FigureView.open(page, link, 'simulator');
  const start = await figure.getFrame();
  await pressControl(figure, '2a-0-3-0');
  await expectShown(figure, { action: { type: 'release', member: 3 } });

  const prepare = '1a-1-0';
  await locateControl(figure, prepare).hover();
  await expect(locateControl(figure, 'preview')).toContainText(mentions('R0', 'promises'));
  await figure.press('Duplicate');
  await pressControl(figure, prepare);
  await expect(figure.drawing.locator(`[data-shared-id="${prepare}"]`)).toContainText('×2');
  await figure.press('Deliver');
  await pressControl(figure, prepare);
  await expectShown(figure, { events: including({ kind: 'promise', ballot: 1, member: 0 }) });
  await figure.press('Drop');
  await pressControl(figure, prepare);
  await expect(locateControl(figure, prepare)).toHaveCount(0);
  await expect(figure.drawing.locator('.pile')).toContainText('2 lost');
  await figure.expectFrame(start + 4);
});

describeFurtherOutcomes(() => {
  test('a different value is refused once one is chosen, with the reason', async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const figure = await openSimulator(page);
    await runPhase1(figure, 0);
    await runPhase2(figure, 'green');
    await runPhase1(figure, 1);
    const frame = await figure.getFrame();
    await figure.press('Propose blue in ballot 1');
    await expect(locateAlert(figure)).toContainText(mentions('R1', 'blue', 'green', 'ballot 0'));
    await figure.expectFrame(frame);
    await expect(figure.button('Step')).toBeInViewport({ ratio: 1 });
  });
});
