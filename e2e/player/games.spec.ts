import type { Page } from '@playwright/test';
import { encodeRun } from '#core/link.ts';
import { createMainRun } from '#core/timeline.ts';
import { oneRuleChallenges } from '#topics/paxos/games/one-rule.ts';
import { expectAccessible } from '../support/axe.ts';
import { mentions } from '../support/facts.ts';
import {
  expectCaptionAboveBar,
  expectOutcome,
  expectWonIn,
  locateResult,
  openResultLink,
} from '../support/game.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';
import { describeThorough, shouldCheck } from '../support/thorough.ts';

const GAME = '/play/paxos/nobody-asks/';
/** Shortest solution: green is chosen in ballot 0, and R1 proposes blue without phase 1. */
const SHORTEST = [
  ...['propose-0-0', '2a-0-0-0', '2a-0-1-0', 'start-ballot'],
  ...['propose-1-1', '2a-1-1-1', '2a-1-2-1'],
];

async function open(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await expect(page.locator('[data-running]')).toBeVisible();
}
async function play(page: Page, presses: readonly string[]): Promise<void> {
  for (const name of presses) await page.locator(`[data-name="${name}"]`).click();
}
/** Presses Tab or Shift+Tab until a control has the focus. */
async function tabTo(page: Page, name: string): Promise<void> {
  const control = page.locator(`[data-name="${name}"]`);
  const findKey = () =>
    control.evaluate((target) => {
      if (target === document.activeElement) return null;
      const position = document.activeElement!.compareDocumentPosition(target);
      return position & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab';
    });
  for (let presses = 0, key = await findKey(); key && presses < 60; key = await findKey()) {
    await page.keyboard.press(key);
    presses += 1;
  }
  await expect(control).toBeFocused();
}

const pieces = (page: Page) => page.locator('.board .piece.accepted');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('the keyboard alone wins a game, its best is kept, and its link replays it', async ({
  page,
}) => {
  await open(page, GAME);
  for (const name of SHORTEST) {
    await tabTo(page, name);
    await page.keyboard.press('Enter');
    await expect(page.locator('.board :focus')).toHaveCount(1);
  }
  await expectWonIn(page, 6);
  const result = page.getByRole('group', { name: 'Result' });
  await expect(result).toBeFocused();
  await expect(result).toHaveAccessibleDescription(/in 6 moves/);
  await page.keyboard.press('Enter');
  await expect(page.getByText('6 moves, par 6', { exact: true })).toBeVisible();
  const text = await locateResult(page).inputValue();
  expect(text).toContain('6 moves, par 6\n🟩🟩⬜ ⬜🟦🟦 ⬜⬜⬜\n');

  await test.step('a restored win neither takes the focus nor scrolls', async () => {
    const viewport = page.viewportSize()!;
    await page.setViewportSize({ width: 390, height: 500 });
    await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));
    await page.reload();
    await expect(locateResult(page)).toBeVisible();
    await expect(page.locator('body')).toBeFocused();
    expect(await page.evaluate(() => scrollY)).toBe(0);
    await page.setViewportSize(viewport);
  });

  await page.goto('/play/paxos/');
  await expect(page.locator('[data-best="paxos/nobody-asks"]')).toHaveText('your best: 6');

  await open(page, text.split('\n').at(-1)!);
  await expectOutcome(page, 'shared');
  await expect(page.locator('.game-caption')).toHaveText(mentions(6));
  await press(page, 'Watch it');
  await expect(pieces(page)).toHaveText(['g', 'g', 'b', 'b'], { timeout: 15_000 });
  await press(page, 'Play it yourself');
  await expect(page.getByText('0 moves, par 6')).toBeVisible();

  await test.step('a focused button that becomes another action says so', async () => {
    await press(page, 'Hint');
    await expect(page.locator('.game-caption')).toContainText('Hint:');
    await page.keyboard.press('Enter');
    await expect(page.locator('.board > [aria-live]')).toContainText('Follow the hint');
  });
});

test('an unwinnable game is reported, and a move can be undone after a reload', async ({
  page,
}) => {
  await open(page, GAME);
  await play(page, ['propose-0-0', 'start-ballot', 'propose-1-0', 'start-ballot', 'propose-2-0']);
  await expectOutcome(page, 'unwinnable');
  await page.reload();
  await expectOutcome(page, 'unwinnable');
  await press(page, 'Undo');
  await expectOutcome(page, 'playing');
  await expect(page.getByText('2 moves, par 6')).toBeVisible();

  await test.step('captions continue after a loss, and one press takes it back', async () => {
    await play(page, ['start-ballot', 'propose-2-0', '2a-2-0-0']);
    await expect(page.locator('.game-caption > p')).toContainText(
      mentions('R0', 'green', 'ballot 2'),
    );
    await expect(page.locator('[data-name="failure"]')).toContainText(
      mentions('Blue', '0, 1 and 2'),
    );
    await press(page, 'Back to move 2');
    await expectOutcome(page, 'playing');
  });
});

test('a refused move does not hide that the game is unwinnable', async ({ page }) => {
  await open(page, '/play/raft/lose-a-saved-entry/');
  await play(page, ['A-time-out', 'A-time-out', 'A-time-out', 'A-time-out']);
  await expectOutcome(page, 'unwinnable');
  await play(page, ['A-become-leader']);
  await expect(page.locator('.game-caption .notice')).toBeVisible();
  await expectCaptionAboveBar(page);
  await expectOutcome(page, 'unwinnable');
});

test('the largest button plays a game to its end, and shows its lesson', async ({ page }) => {
  await page.clock.install();
  await open(page, GAME);
  await press(page, 'Show me');
  // A caption stays for its reading time, unless the player presses Next.
  await expect(page.locator('.game-caption .wait-line')).toBeAttached();
  await page.clock.runFor(2_500);
  await expect(page.getByText('1 move, par 6')).toBeVisible();
  await press(page, 'Next');
  await expect(page.getByText('2 moves, par 6')).toBeVisible();
  await expect(async () => {
    await page.clock.runFor(8_000);
    await expectOutcome(page, 'won', 50);
  }).toPass();
  await expect(page.locator('.game-caption')).toContainText(oneRuleChallenges[0]!.debrief.lesson);
  await expect(page.getByText('6 moves, par 6')).toBeVisible();
});

/** Encodes moves for a link, legal or not. */
const encodeMoves = (actions: readonly unknown[]) => {
  const deviations = actions.map((action, at) => ({ at, action }));
  return encodeRun({ ...createMainRun(oneRuleChallenges[0]!.scenario), deviations });
};
const propose = { type: 'propose', ballot: 0, value: 0 };
const HOSTILE: Readonly<Record<string, readonly [search: string, notice: string]>> = {
  garbage: ['a=%25%00garbage', 'damaged'],
  'a later format': ['v=<img src=x onerror=alert(1)>', '<img src=x onerro'],
  'a text that is too long': [`a=${'A'.repeat(3000)}`, '1500'],
  'a move of another figure': [`a=${encodeMoves([{ type: 'explode' }])}`, 'action'],
  'a move that is not allowed': [
    `a=${encodeMoves([{ type: 'vote', ballot: 0, member: 0, value: 0 }])}`,
    'R0',
  ],
  'a board with other rules': [
    `a=${encodeMoves([{ type: 'set-up', board: { ...oneRuleChallenges[1]!.scenario.config.board } }])}`,
    'move',
  ],
  'a game that is not won': [`a=${encodeMoves([propose])}`, 'does not end in a win'],
};
/** Links that fail when they are decoded, replayed and judged. */
const SAMPLED_LINKS = ['a later format', 'a board with other rules', 'a game that is not won'];

test('an invalid link changes nothing, and shows the reason', async ({ page }) => {
  for (const [what, [search, notice]] of Object.entries(HOSTILE)) {
    if (!shouldCheck('more examples of a feature', SAMPLED_LINKS.includes(what))) continue;
    await test.step(what, async () => {
      await open(page, `${GAME}?${search}`);
      await expect(page.locator('.notice')).toContainText(notice);
      await expect(page.getByText('0 moves, par 6')).toBeVisible();
      await expect(page.locator('main img')).toHaveCount(0);
      await play(page, SHORTEST.slice(0, 1));
      await expect(page.getByText('1 move, par 6')).toBeVisible();
      expect(await page.evaluate(() => localStorage.length)).toBe(0);
    });
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 700 } });
  for (const { id, par, idea } of oneRuleChallenges) {
    describeThorough(
      'more examples of a feature',
      () => {
        test(`${id} fits, and axe finds nothing in it`, { tag: '@paxos' }, async ({ page }) => {
          await open(page, `/play/paxos/${id}/`);
          await expect(page.getByRole('button', { name: 'Show me' })).toBeInViewport({ ratio: 1 });
          await press(page, 'Hint');
          await expect(page.locator('.game-caption')).toContainText(idea!);
          for (let moves = 1; moves <= par; moves++) {
            await press(page, 'Hint');
            await expect(page.locator('.game-caption')).toHaveText(/^Hint: \w/);
            await expect(page.getByText(new RegExp(`^${moves - 1} moves?, par`))).toBeVisible();
            await expect(page.locator('.hinted')).toBeVisible();
            await press(page, 'Follow the hint');
            await expect(page.getByText(new RegExp(`^${moves} moves?, par`))).toBeVisible();
            const cut = await page
              .locator('.paxos-board :is(.mat, .slot)')
              .evaluateAll(
                (cells) =>
                  cells.filter(
                    (c) => c.scrollWidth > c.clientWidth + 1 || c.scrollHeight > c.clientHeight + 3,
                  ).length,
              );
            expect(cut, `mats and slots whose content does not fit, after ${moves}`).toBe(0);
          }
          await expect(locateResult(page)).toBeVisible();
          const wide = await page.evaluate(() => document.documentElement.scrollWidth);
          expect(wide).toBe(390);
          await expectAccessible(page, id);
        });
      },
      id === oneRuleChallenges[0]!.id,
    );
  }
});

/** Solution in which blue is chosen in ballot 1, and R2 receives the older green vote first. */
const SABOTAGE = [
  ...['1a-0-0', '1a-0-1', '2a-0-0-0', 'node-0', 'node-0'],
  ...['1a-1-1', '1a-1-2', '2a-1-1-1', '2a-1-2-1', 'node-1', 'node-1'],
  ...['1a-2-0', '1a-2-1', '2a-2-0-0', '2a-2-1-0'],
];

test('the saboteur carries messages until two colours win, and then names the rule', async ({
  page,
}) => {
  await open(page, '/play/paxos/saboteur-3/');
  const board = page.getByRole('region', { name: 'The board' });
  await play(page, SABOTAGE);
  await expect(board).toContainText('16 moves, par 16');
  await play(page, ['guess-ignore-votes']);
  await expect(page.getByText('17 moves, par 16')).toBeVisible();
  await expectOutcome(page, 'playing');
  await play(page, ['guess-copy-any']);
  await expectWonIn(page, 17);
  await expect(locateResult(page)).toHaveValue(/🟩⬜⬜ ⬜🟦🟦 🟩🟩⬜/);
  await openResultLink(page, 17);
});

for (const [width, height] of [
  [390, 700],
  [1280, 720],
] as const) {
  describeThorough(
    'more window sizes',
    () => {
      test(`the keyboard alone sabotages Paxos, on one screen of ${width} × ${height}`, {
        tag: '@paxos',
      }, async ({ page }) => {
        await page.setViewportSize({ width, height });
        await open(page, '/play/paxos/saboteur-3/');
        for (const name of SABOTAGE) {
          await expect(page.getByRole('button', { name: 'Show me' })).toBeInViewport({ ratio: 1 });
          await tabTo(page, name);
          await page.keyboard.press('Enter');
          await expect(page.locator('.board :focus')).toHaveCount(1);
        }
        await expect(page.locator('[data-name="guess-lower-overwrites"]')).toBeInViewport({
          ratio: 1,
        });
        await expectAccessible(page, 'the saboteur');
      });
    },
    width === 390,
  );
}

test('a tiny store that drops its deletes too early brings a key back in seven moves', async ({
  page,
}) => {
  await open(page, '/play/lsm/key-returns/');
  await expectCaptionAboveBar(page);
  for (const name of ['write', 'flush', 'write', 'flush', 'delete', 'flush', 'merge']) {
    // The store answers some moves by itself, and takes no other meanwhile.
    await expect(page.locator(`[data-name="${name}"]`)).toBeEnabled({ timeout: 10_000 });
    await play(page, [name]);
  }
  await expectWonIn(page, 7);
  await expect(page.locator('[data-name="read"]')).toHaveText(/expected: not found\s+actual: 1/);
  await expect(page.getByText('7 moves, par 7', { exact: true })).toBeVisible();
});
