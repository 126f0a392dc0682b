import type { Locator } from '@playwright/test';
import { expect, FigureView, test } from '../../support/site.ts';
import { getShareLink } from '../paxos/support.ts';

/** A reader's own transactions: pasted, answered, mended and sent on. */

const PAGE = '/embed/isolation/yours/tried/';
const WALLET = `BEGIN;
SELECT balance FROM wallets WHERE user_id = $1;
UPDATE wallets SET balance = balance - 100 WHERE user_id = $1;
COMMIT;`;

const consoleOf = (figure: FigureView, number: number): Locator =>
  figure.root.getByRole('textbox', { name: `Console ${number}` });
const paste = (field: Locator, text: string) =>
  field.evaluate((element: HTMLTextAreaElement, text) => {
    element.value = text;
    element.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertFromPaste' }));
  }, text);
const cure = (figure: FigureView, name: string): Locator =>
  figure.root.getByRole('button', { name });

test('pasted SQL is answered at once, and what mends it is written into it', async ({ page }) => {
  const fetched: string[] = [];
  page.on('response', (response) => fetched.push(response.url()));
  const figure = await FigureView.open(page, PAGE);
  await expect(figure.caption).toContainText('In 18 of 20 orders the slot is booked twice.');
  const before = fetched.length;
  await paste(consoleOf(figure, 1), WALLET);
  // One pasted transaction fills both consoles.
  await expect(consoleOf(figure, 2)).toHaveValue(WALLET);
  await expect(figure.caption).toContainText(
    'In 18 of 20 timings, balance of wallet 1 goes from 100 to −100',
  );
  // The parser of SQL does not come with the page.
  expect(fetched.slice(before).join(' ')).toMatch(/\.js/);
  await cure(figure, 'One statement').click();
  await expect(figure.caption).toContainText('None goes wrong.');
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

test('a changed line is answered', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  const field = consoleOf(figure, 1);
  const change = async (from: string, to: string) =>
    field.fill((await field.inputValue()).replace(from, to));
  await change('slot = 7', 'slot = 8');
  await expect(figure.caption).toContainText('None goes wrong');
  await change('slot = 8', 'slot = 7');
  await expect(figure.caption).toContainText('In 18 of 20');
});

test('the nearest anomalous schedule is played, and the text is restored', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  await figure.press('Play it');
  await figure.expectMode('playing');
  await figure.root.press('End');
  await expect(figure.caption).toContainText('explains that');
  await figure.press('All orders');
  await expect(consoleOf(figure, 1)).toHaveValue(/^begin;\nselect id from bookings/);
});

test('a rule of one’s own is what counts', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  await paste(consoleOf(figure, 1), WALLET);
  await expect(figure.caption).toContainText('goes from 100 to −100');
  await figure.openSettings();
  const rule = figure.root.getByRole('textbox', { name: 'This must hold' });
  await rule.fill('balance >= -100');
  await expect(figure.caption).toContainText('None goes wrong');
  await rule.fill('balance >= 0');
  await expect(figure.caption).toContainText('In 18 of 20 timings, “balance >= 0” does not hold');
  await rule.fill('stock >= 0');
  await expect(figure.root.getByRole('alert')).toHaveText('No table of these has stock.');
});

test('a line that is beyond us is named, and nothing typed is lost', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  const wrong = WALLET.replace('UPDATE', 'MERGE INTO');
  await consoleOf(figure, 2).fill(wrong);
  await expect(figure.root.getByRole('alert')).toContainText('Console 2, line 3, “MERGE INTO');
  await expect(figure.root.locator('li.wrong')).toContainText('MERGE INTO wallets');
  await expect(consoleOf(figure, 2)).toHaveValue(wrong);
  await consoleOf(figure, 2).fill(WALLET);
  await expect(figure.root.getByRole('alert')).toHaveCount(0);
  await expect(consoleOf(figure, 2)).toHaveValue(WALLET);
});

test('a rule of one’s own, and a level of its own for the second console', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/isolation/on-call/tried/');
  await figure.openSettings();
  await figure.root
    .getByRole('group', { name: 'Isolation level' })
    .getByRole('button', { name: 'Serializable' })
    .click();
  await expect(figure.caption).toContainText('None goes wrong.');
  await figure.root.getByRole('combobox', { name: 'Console 2' }).selectOption('read-committed');
  await expect(figure.caption).toContainText('In 18 of 20 orders');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await figure.root.getByRole('button', { name: 'Copy both transactions' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/Console 1, serializable.*Console 2, read committed/s);
  await figure.root.getByLabel('This must hold').fill('ann + bob >= 0');
  await expect(figure.caption).toContainText('None goes wrong');
});

test('one change is looked for until nothing does better', async ({ page }) => {
  await page.goto('/play/isolation/mend-a-booking/');
  await expect(page.locator('[data-running]')).toBeVisible();
  const board = page.getByRole('region', { name: 'The board' });
  await page.getByRole('button', { name: 'select … for update' }).click();
  await expect(board).toContainText('2 of 20 orders end well; 18 go wrong.');
  await page.getByRole('button', { name: 'Lock a common row first' }).click();
  await expect(board).toContainText('Mended in 2 moves');
  await expect(page.getByLabel('Your result, to send on')).toHaveValue(/\n❌✅\n/);
});
