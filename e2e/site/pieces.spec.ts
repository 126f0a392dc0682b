import type { Page } from '@playwright/test';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { expectAccessible } from '../support/axe.ts';
import { measureHorizontalOverflow } from '../support/legible.ts';
import { loadRun } from '../support/runs.ts';
import {
  expect,
  FigureView,
  holdScripts,
  simulateReader,
  sharedPageTest as test,
} from '../support/site.ts';

/** The page of a small piece: a question first, and everything else once it is answered. */

const PHONE = { width: 390, height: 844 };
const SCREENS = [{ width: 1280, height: 720 }, PHONE];
/** CSS pixels from the top of the page, on a phone. */
const BUTTONS_END = 650;

/** Locates the buttons that answer the question. */
const answers = (page: Page) => page.locator('#piece :is(.choices button, footer .main):visible');
/** Locates the text. The proof badge waits for the story's end; `reading-rules.spec.ts` covers it. */
const rest = (page: Page) => page.locator('.piece > :is(p, aside, footer):not(.under-figure)');

for (const piece of pieces) {
  const { id, lesson, scenarios, listedIn } = piece;
  const path = `/pieces/${id}/`;
  const topic = topics.find((each) => each.id === listedIn)!;

  test(`${id} shows its question and its buttons first, and its text after a press`, async ({
    page,
  }) => {
    for (const screen of SCREENS) {
      await page.setViewportSize(screen);
      await page.goto(path);
      const figure = new FigureView(page, 'piece');
      await figure.waitUntilReady();
      await expect(figure.picture).toBeInViewport({ ratio: 0.99 });
      await expect(figure.root.locator('p.prompt')).toBeInViewport({ ratio: 0.99 });
      const last = answers(page).last();
      await expect(last).toBeInViewport({ ratio: 0.99 });
      const { y, height } = (await last.boundingBox())!;
      if (screen === PHONE) expect(y + height).toBeLessThanOrEqual(BUTTONS_END);
      await expect(rest(page).filter({ visible: true })).toHaveCount(0);
      await expectAccessible(page, `${id}, quiet`);

      await last.click();
      await expect(page.getByText(lesson)).toBeVisible();
      await expect(rest(page).filter({ visible: false })).toHaveCount(0);
      await expect(figure.slider).toBeVisible();
      await expect(figure.button('Share')).toBeVisible();
      await expect(page.getByRole('button', { name: 'Just tell me' })).toBeHidden();
      expect(await measureHorizontalOverflow(page)).toBe(0);
      await expectAccessible(page, `${id}, answered`);
    }
  });

  test(`${id} reveals the answer without a guess`, async ({ page }) => {
    const answer = scenarios.find((each) => each.id === piece.answerScenario) ?? scenarios[0]!;
    const run = await loadRun(topic, answer);
    const moment = run.labels[run.scenario.poster]!;
    const arrive = await holdScripts(page);
    await page.goto(path, { waitUntil: 'commit' });
    // A press before the scripts have arrived counts too.
    await page.getByRole('button', { name: 'Just tell me' }).click();
    arrive();
    await simulateReader(page);
    const figure = new FigureView(page, 'piece');
    await figure.expectFrame(moment);
    await expect(figure.caption).toHaveText(run.captionAt(moment));
    await expect(figure.root).toBeFocused();
    await expect(page.getByText(lesson)).toBeVisible();
  });

  test(`each answer to the question of ${id} is taken or refused by its engine`, async ({
    page,
  }) => {
    const { scenario, frames, labels } = await loadRun(topic, scenarios[0]!);
    const from = scenario.opening!.from!;
    const { state } = frames[labels[from] ?? Number(from)]!;
    for (const [answer, action] of Object.entries(piece.choices ?? {})) {
      await page.goto(path);
      const figure = new FigureView(page, 'piece');
      await figure.waitUntilReady();
      await answers(page).getByText(answer, { exact: true }).click();
      const refusal = scenario.engine.refusalReason(state, action);
      if (refusal) await expect(figure.notice).toHaveText(refusal);
      else {
        const next = scenario.engine.step(state, action);
        await expect(figure.caption).toHaveText(scenario.engine.caption(next.state, next.events));
      }
    }
  });

  test(`the end of ${id} leads back to its figure with one thing changed`, async ({ page }) => {
    test.skip(scenarios.length === 1, 'It has one run.');
    await page.goto(path);
    const figure = new FigureView(page, 'piece');
    await figure.waitUntilReady();
    await answers(page).first().click();
    const changed = await loadRun(topic, scenarios.at(-1)!);
    await page.getByRole('button', { name: 'Try it' }).click();
    await expect(figure.caption).toHaveText(changed.captionAt(0));
    await expect(figure.picture).toBeInViewport({ ratio: 0.99 });
    // Tools without space beside the picture are in the More panel.
    await figure.press('More');
    await expect(figure.button('Compare branches')).toBeVisible();
    await expect(figure.button('Expand')).toBeVisible();
  });

  test(`${id} is printed with its text`, async ({ page }) => {
    await page.goto(path);
    await expect(page.getByText(lesson)).toBeHidden();
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByText(lesson)).toBeVisible();
    await expect(page.getByRole('button', { name: 'Just tell me' })).toBeHidden();
  });
}

test('a decision is as legible in its machine as a promise', async ({ page }) => {
  await page.goto('/embed/pieces/two-phase-commit-done/decided/');
  const colourOf = (text: string) =>
    page
      .locator('.picture text', { hasText: text })
      .first()
      .evaluate((element) => getComputedStyle(element).fill);
  expect(await colourOf('commit')).toBe(await colourOf('yes'));
});

test('one filled button leads through the runs of gossip', async ({ page }) => {
  await page.goto('/pieces/gossip/');
  const figure = new FigureView(page, 'piece');
  await figure.waitUntilReady();
  const getFace = (name: string) =>
    figure.button(name).evaluate((button) => getComputedStyle(button).backgroundColor);
  await figure.press('Spread it');
  for (const name of ['Never stop telling', 'Ask instead', 'Compare 20 runs', 'Do both']) {
    await expect(figure.root).toHaveClass(/mid-story/);
    await figure.skipStory();
    expect(await getFace('Again')).toBe(await getFace('Back'));
    expect(await getFace(name)).not.toBe(await getFace('Back'));
    if (name === 'Do both') {
      // Exact values after eight rounds: a mean of 37.7, and 10.7 % and 68.3 % of complete runs.
      await expect(figure.picture).toContainText(
        /Telling\s*38 know.* 2 of 20 .*Asking\s*38 know.* 14 of 20 /s,
      );
      await expect(figure.button('Ask')).toBeDisabled();
    }
    await figure.press(name);
  }
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('the text of a piece stands there, and nothing that needs a script', async ({ page }) => {
    await page.goto(`/pieces/${pieces[0]!.id}/`);
    await expect(rest(page).filter({ visible: false })).toHaveCount(0);
    await expect(page.getByRole('button').filter({ visible: true })).toHaveCount(0);
  });
});
