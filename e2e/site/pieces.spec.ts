import type { Page } from '@playwright/test';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { expectAccessible } from '../support/axe.ts';
import { isInFocus } from '../support/focus.ts';
import { measureHorizontalOverflow } from '../support/legible.ts';
import { loadRun } from '../support/runs.ts';
import {
  expect,
  FigureView,
  holdScripts,
  simulateReader,
  sharedPageTest as test,
} from '../support/site.ts';
import { expectSteps } from '../support/stepping.ts';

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
  const { id, lesson, scenarios, listedIn, choices } = piece;
  const path = `/pieces/${id}/`;
  const topic = topics.find((each) => each.id === listedIn)!;
  const answer = scenarios.find((each) => each.id === piece.answerScenario) ?? scenarios[0]!;

  test(`${id} opens, is answered, steps and fits`, async ({ page }) => {
    await page.setViewportSize(PHONE);
    await page.goto(path);
    const figure = new FigureView(page, 'piece');
    await figure.waitUntilReady();
    // An answer among `choices` may start a what-if, so the main run is revealed instead.
    await (choices
      ? page.getByRole('button', { name: 'Just tell me' })
      : answers(page).last()
    ).click();
    await expect(page.getByText(lesson)).toBeVisible();
    await figure.skipStory();
    await expectSteps(figure, await loadRun(topic, choices ? answer : scenarios[0]!));
  });

  if (!isInFocus(piece)) continue;

  test(`${id} shows its question and its buttons first, and its text in print or after a press`, async ({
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
      await page.emulateMedia({ media: 'print' });
      await expect(page.getByText(lesson)).toBeVisible();
      await expect(page.getByRole('button', { name: 'Just tell me' })).toBeHidden();
      await page.emulateMedia({ media: null });

      await last.click();
      await expect(page.getByText(lesson)).toBeVisible();
      await expect(rest(page).filter({ visible: false })).toHaveCount(0);
      await expect(figure.slider).toBeVisible();
      await expect(figure.button('Embed')).toBeVisible();
      await expect(page.getByRole('button', { name: 'Just tell me' })).toBeHidden();
      expect(await measureHorizontalOverflow(page)).toBe(0);
      await expectAccessible(page, `${id}, answered`);
    }
  });

  test(`${id} reveals the answer without a guess`, async ({ page }) => {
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

  if (choices)
    test(`each answer to the question of ${id} is taken or refused by its engine`, async ({
      page,
    }) => {
      const { scenario, frames, labels } = await loadRun(topic, scenarios[0]!);
      const from = scenario.opening!.from!;
      const { state } = frames[labels[from] ?? Number(from)]!;
      for (const [label, action] of Object.entries(choices)) {
        await page.goto(path);
        const figure = new FigureView(page, 'piece');
        await figure.waitUntilReady();
        await answers(page).getByText(label, { exact: true }).click();
        const refusal = scenario.engine.refusalReason(state, action);
        if (refusal) await expect(figure.notice).toHaveText(refusal);
        else {
          const next = scenario.engine.step(state, action);
          await expect(figure.caption).toHaveText(scenario.engine.caption(next.state, next.events));
        }
      }
    });

  if (scenarios.length > 1)
    test(`the end of ${id} leads back to its figure with one thing changed`, async ({ page }) => {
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
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('the text of a piece stands there, and nothing that needs a script', async ({ page }) => {
    await page.goto(`/pieces/${pieces[0]!.id}/`);
    await expect(rest(page).filter({ visible: false })).toHaveCount(0);
    await expect(page.getByRole('button').filter({ visible: true })).toHaveCount(0);
  });
});
