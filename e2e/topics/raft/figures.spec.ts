import { mentions } from '../../support/facts.ts';
import { expectOutcome, expectWonIn, openResultLink } from '../../support/game.ts';
import { expect, FigureView, sharedPageTest, test } from '../../support/site.ts';
import { describeFurtherOutcomes } from '../../support/topic-cases.ts';

/** Two runs of one board, with a rule off and on, and how a reader gets from one to the other. */

sharedPageTest('a run without the rule is compared, and then gets the rule', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/is-it-safe/?f=gone');

  await test.step('Compare sets the run with the rule on beside the one without', async () => {
    await figure.press('Compare');
    const opposite = figure.root.locator('.opposite');
    await expect(opposite.locator('.title')).not.toBeEmpty();
    await expect(figure.root.locator('.compared-caption')).toHaveText(mentions('C', 'not', 'E'));
    await expect(opposite).toBeInViewport({ ratio: 1 });
    await figure.press('Compare');
    await expect(opposite).toHaveCount(0);
  });

  await test.step('the keyboard keeps control after the rule is enabled', async () => {
    await figure.button('Enable the rule').press('Enter');
    await figure.expectMode('playing');
    await figure.skipStory();
    await expect(figure.button('Try to lose it')).toBeVisible();
    await page.keyboard.press('Home');
    await figure.expectFrame(0);
  });
});

sharedPageTest('by keyboard, the story’s button plays as far as by mouse', async ({ page }) => {
  await page.goto('/embed/raft/who-may-lead/');
  const figure = new FigureView(page);
  await figure.waitUntilReady();
  await figure.storyButton.press('Enter');
  await figure.expectMode('playing');
  await figure.skipStory();
  await figure.expectFrame(18);
});

sharedPageTest(
  'a write that is committed too early is overwritten, and a no-op keeps it in par',
  async ({ page }) => {
    await page.goto('/play/raft/you-lead/');
    await expect(page.locator('[data-running]')).toBeVisible();
    const board = page.getByRole('region', { name: 'The board' });
    const press = (name: string) => page.locator(`[data-name="${name}"]`).click();
    const goOn = board.getByRole('button', { name: 'Continue' });
    for (const move of ['B-append-b', 'C-append-b', 'A-commit-b', 'A-write']) {
      await press(move);
      await goOn.click();
    }
    // E writes over every copy but A's own, by itself.
    await expectOutcome(page, 'lost', 20_000);
    await expect(page.locator('.game-caption')).toHaveText(mentions('B', 'g', 'E', 'b'));
    await board.getByRole('button', { name: 'Try again' }).click();
    for (const move of ['A-write', 'B-append-no-op']) {
      await press(move);
      await goOn.click();
    }
    // No remaining server would vote for E.
    await press('C-append-no-op');
    await press('A-commit-no-op');
    await expectWonIn(page, 4);
    await openResultLink(page, 4);
  },
);

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 700 } });

  /** Moves after which the servers have the most actions. */
  const MOVES = [
    'A-time-out',
    'B-vote-for-A',
    'C-vote-for-A',
    'B-time-out',
    'D-vote-for-B',
    'A-become-leader',
  ];

  test('every action of a server is a touch target, and fits one screen', async ({ page }) => {
    await page.goto('/play/raft/two-groups/');
    await expect(page.locator('[data-running]')).toBeVisible();
    for (const name of MOVES) {
      await page.getByRole('button', { name: `Server ${name[0]}`, exact: true }).tap();
      await page.locator(`[data-name="${name}"]`).tap();
    }
    const boxes = await page.locator('.board button:visible').evaluateAll((buttons) =>
      buttons
        .filter((button) => !button.closest('.gone, .message'))
        .map((button) => button.getBoundingClientRect())
        .map(({ width, height, bottom }) => ({
          least: Math.round(Math.min(width, height)),
          bottom,
        })),
    );
    expect(boxes.length).toBeGreaterThan(10);
    expect(Math.min(...boxes.map(({ least }) => least))).toBeGreaterThanOrEqual(44);
    expect(Math.max(...boxes.map(({ bottom }) => bottom))).toBeLessThanOrEqual(700);
  });
});

test('the story of the commit rule waits at the vote, and continues at a press', async ({
  page,
}) => {
  await page.clock.install();
  await page.goto('/embed/raft/is-it-safe/');
  const figure = new FigureView(page);
  await figure.waitUntilReady();
  await figure.press('Commit b');
  await page.clock.runFor(60_000);
  await expect(figure.caption).toHaveText(mentions('C', 'E', 3, 5));
  await expect(figure.notice).toHaveCount(0);
  await figure.press('Continue');
  await page.clock.runFor(60_000);
  await expect(figure.notice).toContainText(mentions('b', 'lost'));
});

sharedPageTest('a message with many entries is printed to its end', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/raft/seven-logs/');
  const messages = await figure.root.evaluate(async (root) => {
    const texts: string[] = [];
    const step = root.querySelector<HTMLElement>('footer .step')!;
    while (step.ariaDisabled !== 'true') {
      step.click();
      await new Promise((done) => setTimeout(done));
      texts.push(root.querySelector('.panel code')?.textContent ?? '');
    }
    return texts.filter((text) => text.includes('Entries:['));
  });
  expect(messages.filter((text) => !text.endsWith(']'))).toEqual([]);
  expect(messages.some(({ length }) => length > 150)).toBe(true);
});

describeFurtherOutcomes(() => {
  sharedPageTest('a refused vote outlines the last entries of both logs', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/raft/own-term-first/?f=refused');
    await expect(figure.root.locator('.compared.fails')).toContainText(['term 3', 'term 2']);
  });
});
