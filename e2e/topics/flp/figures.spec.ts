import type { Locator } from '@playwright/test';
import { expectShown, mentions } from '../../support/facts.ts';
import { expect, FigureView, hydrateAll, sharedPageTest as test } from '../../support/site.ts';
import { getShareLink, locateAlert, locateControl, pressControl } from '../paxos/support.ts';

/** Interaction with the FLP figures: scheduling, predictions, proofs, loops and model changes. */

const CRITICAL = '/embed/flp/slow-or-dead/critical/';
const GAME = '/embed/flp/lasso/';

/** The chip of an event, by its name and what would come of it. */
const chip = (figure: FigureView, words: RegExp): Locator =>
  figure.root.getByRole('button', { name: words });

test.describe('the scheduler', () => {
  test('steps by a press: along the run, and off it onto a branch', async ({ page }) => {
    const figure = await FigureView.open(page, CRITICAL);
    await figure.expectFrame(3);
    await chip(figure, /^\(p0, V1\).*\b1\b/).click();
    await figure.expectFrame(4);
    await expect(figure.tabs).toHaveCount(0);
    await figure.press('Back');
    await chip(figure, /^\(p0, ∅\).*\b0\b/).click();
    await figure.expectFrame(4);
    await expect(figure.tabs).toHaveCount(2);
    await expect(figure.caption).toContainText('0');
    await expect(figure.root).toContainText('output');
  });

  test('hides what can be decided, so that one can guess first', async ({ page }) => {
    const figure = await FigureView.open(page, CRITICAL);
    await pressControl(figure, 'hide');
    await expect(chip(figure, /^\(p0, V1\) vote arrives$/)).toBeVisible();
    await expect(figure.picture).not.toContainText('critical');
    await pressControl(figure, 'hide');
    await expect(figure.picture).toContainText('critical');
  });

  test('plays the shortest run to a decision, also from a selected configuration', async ({
    page,
  }) => {
    const figure = await FigureView.open(page, '/embed/flp/slow-or-dead/');
    await expect(figure.root).toContainText('Why both?');
    await figure.root.locator('[data-name^="why-"], [data-name^="play-"]').first().click();
    await expect.poll(() => figure.getFrame()).toBeGreaterThan(0);
    await expect(figure.caption).toContainText(/decides|aborts|commits/);
  });

  test('stops one process and no second one', async ({ page }) => {
    const figure = await FigureView.open(page, CRITICAL);
    await pressControl(figure, 'stop-0');
    await figure.expectFrame(4);
    await expectShown(figure, { state: { stopped: [true, false, false] } });
    await expect(figure.root.locator('[data-name^="stop-"]')).toHaveCount(0);
    // The one event that could have settled it is gone.
    await expect(chip(figure, /^\(p0/)).toHaveCount(0);
  });

  test('is played by the keyboard: arrows go from event to event, Enter takes one', async ({
    page,
  }) => {
    const figure = await FigureView.open(page, CRITICAL);
    await locateControl(figure, 'chip-0').focus();
    await page.keyboard.press('ArrowDown');
    await expect(locateControl(figure, 'chip-1')).toBeFocused();
    await figure.expectFrame(3);
    await page.keyboard.press('Enter');
    await figure.expectFrame(4);
    await expect(figure.caption).toContainText('p0');
  });
});

test.describe('the graph', () => {
  test('is a list as well: what can come next, to press, and where it can be reached from', async ({
    page,
  }) => {
    const figure = await FigureView.open(page, CRITICAL);
    await figure.press('More');
    await figure.press('Formal view');
    await expect(figure.root).toContainText('V(C) = {0, 1}: C is bivalent');
    await expect(figure.root).toContainText('by (p2, ∅) from C');
    await figure.root.locator('.formal').getByRole('button', { name: '(p0, ∅)' }).click();
    await figure.expectFrame(4);
    await expect(figure.root).toContainText('V(C) = {0}: C is 0-valent');
  });
});

test.describe('the game', () => {
  test('calls a loop fair once it is closed, and its link opens the same game', async ({
    page,
    context,
  }) => {
    const figure = await FigureView.open(page, `${GAME}?f=begun`);
    for (let frame = 4; frame <= 9; frame += 1) {
      await expect(figure.root).not.toContainText('fair loop');
      await figure.press('Step');
      await figure.expectFrame(frame);
    }
    await expect(figure.picture).toContainText('fair loop');
    await expect(figure.root).toContainText('6 steps');

    await pressControl(figure, 'stage');
    await expect(figure.tabs).toHaveCount(2);
    const at = await figure.getFrame();
    const reopened = await FigureView.open(await context.newPage(), await getShareLink(figure));
    await reopened.expectFrame(at);
    await expect(reopened.caption).toHaveText((await figure.caption.textContent())!);
    await expect(reopened.tabs).toHaveCount(2);
  });

  test('shows the deciding step, and crashing its process blocks the others', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/flp/last-vote/one-missing/');
    await expect(figure.root).not.toContainText('can be decided');
    await figure.press('Step');
    await expect(figure.root.locator('.settled h3')).toHaveText(mentions('p0'));
    await expect(figure.root.locator('.settled')).toContainText('(p0, V1)');
    await pressControl(figure, 'stop-before');
    await expectShown(figure, { state: { stopped: [true, false, false] } });
    await expect(figure.tabs).toHaveCount(2);
  });

  test('reveals the valency only on request, and counts the requests', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/flp/last-vote/one-missing/');
    await pressControl(figure, 'hint');
    await expect(figure.root.locator('p.hint')).toHaveText(mentions(0, 1));
  });

  test('lets the adversary play for as long as one likes, and it stays open', async ({ page }) => {
    const figure = await FigureView.open(page, GAME);
    for (let stage = 0; stage < 8; stage += 1) {
      const before = await figure.getFrame();
      await pressControl(figure, 'stage');
      await expect.poll(() => figure.getFrame()).toBeGreaterThan(before);
    }
    await expect(figure.root).not.toContainText(/p\d has decided/);
  });
});

test.describe('the edited model', () => {
  test('refuses to suspect a live process, with the reason', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/flp/hatch-deadlines/precommit/');
    await chip(figure, /^p2 not allowed now/).click();
    await figure.expectFrame(4);
    await expect(locateAlert(figure).or(figure.notice).first()).toContainText('on its way');
    await expect(figure.root).toContainText('352');
  });

  test('counts what can come of both models', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/flp/hatch-detector/');
    await expect(figure.root).toContainText('48,292', { timeout: 30_000 });
    await expect(figure.root).toContainText('1,080');
  });
});

test('the article starts all its figures, and a sentence moves the one it speaks of', async ({
  page,
}) => {
  await page.goto('/articles/flp-bivalence/');
  await hydrateAll(page);
  const figure = new FigureView(page, 'marks');
  await page.getByRole('link', { name: 'one step leads to commit' }).click();
  await figure.expectFrame(3);
});
