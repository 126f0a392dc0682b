import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../../support/axe.ts';
import { mentions } from '../../support/facts.ts';
import { expectOutcome, expectWonIn, locateResult } from '../../support/game.ts';
import { expect, test } from '../../support/site.ts';

const GAME = '/play/crdt/make-the-shuffle/';
const BACKWARDS = [
  'Ada types d',
  'Ada types e',
  'Ada types r',
  'Ben types n',
  'Ben types i',
  'Ben types f',
];

async function open(page: Page, path: string): Promise<Locator> {
  await page.goto(path);
  await expect(page.locator('[data-running]')).toBeVisible();
  return page.getByRole('region', { name: 'The board' });
}
const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 700 }, hasTouch: true });

  test('typing forwards loses and backwards wins, on one screen', async ({ page }) => {
    const board = await open(page, GAME);
    await expectAccessible(page, 'the shuffle');
    for (const name of BACKWARDS.toReversed()) await button(page, name).tap();
    await expect(board).toBeInViewport({ ratio: 1 });
    await button(page, 'Merge the replicas').tap();
    await expectOutcome(page, 'lost');
    await expect(board.locator(':focus')).toHaveAccessibleDescription(/lost.*“finred”/);
    await button(page, 'Try again').tap();
    for (const name of [...BACKWARDS, 'Merge the replicas']) await button(page, name).tap();
    await expectWonIn(page, 6);
    await expect(board).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
});

test('the keyboard alone wins on one screen, and the result’s link replays it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.clock.install();
  const board = await open(page, GAME);
  for (const name of [...BACKWARDS, 'Merge the replicas']) {
    await expect(async () => {
      await page.keyboard.press('Tab');
      expect(await button(page, name).evaluate((key) => key === document.activeElement)).toBe(true);
    }).toPass({ intervals: [0] });
    await page.keyboard.press('Enter');
  }
  await expect(board.getByRole('group', { name: 'Result' })).toBeFocused();
  await expect(board).toHaveText(mentions('Fugue', '“redfin”'));
  await expect(board).toBeInViewport({ ratio: 1 });

  const result = await locateResult(page).inputValue();
  expect(result).toContain('par 6\n🟪🔵🟪🔵🟪🔵\n');
  await open(page, result.split('\n').at(-1)!);
  await button(page, 'Watch it').click();
  await expect(async () => {
    await page.clock.runFor(5_000);
    await expect(button(page, 'Watch it again')).toBeVisible({ timeout: 50 });
  }).toPass();
  await expect(board).toContainText('reads “redfin”');
});
