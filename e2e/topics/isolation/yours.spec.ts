import type { Locator } from '@playwright/test';
import { expectShown, including, mentions } from '../../support/facts.ts';
import { expectWonIn, locateResult } from '../../support/game.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { describeFurtherOutcomes } from '../../support/topic-cases.ts';
import { getShareLink } from '../paxos/support.ts';
import { expectAnomalies } from './support.ts';

/** A reader's own transactions: pasted, analysed, fixed and shared. */

const PAGE = '/embed/isolation/yours/tried/';
const WALLET = `BEGIN;
SELECT balance FROM wallets WHERE user_id = $1;
UPDATE wallets SET balance = balance - 100 WHERE user_id = $1;
COMMIT;`;

const consoleOf = (figure: FigureView, number: number): Locator =>
  figure.root.getByRole('textbox', { name: `Session ${number}` });
const paste = (field: Locator, text: string) =>
  field.evaluate((element: HTMLTextAreaElement, text) => {
    element.value = text;
    element.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertFromPaste' }));
  }, text);
const cure = (figure: FigureView, name: string): Locator =>
  figure.root.getByRole('button', { name });

test('pasted SQL is fixed, shared, and checked against the reader’s rule', async ({ page }) => {
  const fetched: string[] = [];
  page.on('response', (response) => fetched.push(response.url()));
  const figure = await FigureView.open(page, PAGE);

  await test.step('pasted SQL is answered at once, and a fix is written into it', async () => {
    await expectAnomalies(figure, 18);
    const before = fetched.length;
    await paste(consoleOf(figure, 1), WALLET);
    // One pasted transaction fills both consoles.
    await expect(consoleOf(figure, 2)).toHaveValue(WALLET);
    await expect(figure.caption).toHaveText(mentions(18, 20, 'balance', 100, '−100'));
    // The parser of SQL does not come with the page.
    expect(fetched.slice(before).join(' ')).toMatch(/\.js/);
    await cure(figure, 'One statement').click();
    await expectAnomalies(figure, 0);
    await expect(consoleOf(figure, 1)).toHaveValue(
      /user_id = :user_id and balance >= 100;\nCOMMIT;$/,
    );
    await expect(figure.root.locator('mark').first()).toBeVisible();
    // The same once more takes it back.
    await cure(figure, 'One statement').click();
    await expect(consoleOf(figure, 1)).toHaveValue(WALLET);

    const link = await getShareLink(figure);
    const opened = await FigureView.open(page, link);
    await expect(consoleOf(opened, 2)).toHaveValue(WALLET);
  });

  await test.step('a rule of one’s own is what counts', async () => {
    await expect(figure.caption).toHaveText(mentions(100, '−100'));
    await figure.openSettings();
    const rule = figure.root.getByRole('textbox', { name: 'Invariant' });
    await rule.fill('balance >= -100');
    await expectAnomalies(figure, 0);
    await rule.fill('balance >= 0');
    await expectAnomalies(figure, 18);
    await expect(figure.caption).toHaveText(mentions('balance >= 0'));
    await rule.fill('stock >= 0');
    await expect(figure.root.getByRole('alert')).toHaveText(mentions('stock'));
  });

  await test.step('SQL that cannot be run yet survives a reload', async () => {
    await consoleOf(figure, 2).fill(WALLET.replace('SELECT', 'SELCT'));
    await page.reload();
    await figure.waitUntilReady();
    await expect(consoleOf(figure, 2)).toHaveValue(/SELCT/);
    await expect(figure.root.getByRole('alert')).toContainText('SELECT');
  });
});

test('the example is replayed and edited, also with unsupported SQL', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);

  await test.step('the nearest anomalous schedule is played, and the text is restored', async () => {
    await figure.press('Replay it');
    await figure.expectMode('playing');
    await figure.root.press('End');
    await expectShown(figure, { events: [{ events: including({ kind: 'committed', txn: 0 }) }] });
    await figure.press('All interleavings');
    await expect(consoleOf(figure, 1)).toHaveValue(/^begin;\nselect id from bookings/);
  });

  await test.step('a changed line is answered', async () => {
    const field = consoleOf(figure, 1);
    const change = async (from: string, to: string) =>
      field.fill((await field.inputValue()).replace(from, to));
    await change('slot = 7', 'slot = 8');
    await expectAnomalies(figure, 0);
    await change('slot = 8', 'slot = 7');
    await expectAnomalies(figure, 18);
  });

  await test.step('a line that is beyond us is named, and nothing typed is lost', async () => {
    const wrong = WALLET.replace('UPDATE', 'MERGE INTO');
    await consoleOf(figure, 2).fill(wrong);
    await expect(figure.root.getByRole('alert')).toHaveText(mentions('line 3', 'MERGE INTO'));
    await expect(figure.root.locator('li.wrong')).toContainText('MERGE INTO wallets');
    await expect(consoleOf(figure, 2)).toHaveValue(wrong);
    await consoleOf(figure, 2).fill(WALLET);
    await expect(figure.root.getByRole('alert')).toHaveCount(0);
    await expect(consoleOf(figure, 2)).toHaveValue(WALLET);
  });
});

test('a rule of one’s own, and a level of its own for the second console', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/isolation/on-call/tried/');
  await figure.openSettings();
  await figure.root
    .getByRole('group', { name: 'Isolation level' })
    .getByRole('button', { name: 'Serializable' })
    .click();
  await expectAnomalies(figure, 0);
  await figure.root.getByRole('combobox', { name: 'Session 2' }).selectOption('read-committed');
  await expectAnomalies(figure, 18);
  await expect(figure.root.getByRole('tab', { selected: true })).toContainText('Serializable');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await figure.root.getByRole('button', { name: 'Copy both transactions' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/Session 1, serializable.*Session 2, read committed/s);
  await figure.root.getByLabel('Invariant').fill('ann + bob >= 0');
  await expectAnomalies(figure, 0);
});

test('one change is looked for until nothing does better', async ({ page }) => {
  await page.goto('/play/isolation/mend-a-booking/');
  await expect(page.locator('[data-running]')).toBeVisible();
  await page.getByRole('button', { name: 'SELECT … FOR UPDATE' }).click();
  await expect(page.locator('.game-caption')).toHaveText(mentions(20, 18));
  await page.getByRole('button', { name: 'Lock a parent row first' }).click();
  await expectWonIn(page, 2);
  await expect(locateResult(page)).toHaveValue(/\n❌✅\n/);
});

describeFurtherOutcomes(() => {
  test('FOR UPDATE is offered with BEGIN if the pasted text has none', async ({ page }) => {
    const figure = await FigureView.open(page, PAGE);
    await paste(consoleOf(figure, 1), WALLET.replace(/BEGIN;\n|\nCOMMIT;/g, ''));
    await expect(figure.caption).toHaveText(mentions('balance'));
    await expect(cure(figure, 'SELECT … FOR UPDATE')).toContainText(/BEGIN;.*COMMIT;/s);
  });
});
