import { expectShown, including, mentions } from '../../support/facts.ts';
import { expectWonIn } from '../../support/game.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { expectAnomalies } from './support.ts';

/** Interaction with the isolation figures: opening and changing schedules, and breaking a rule. */

const TRIED = '/embed/isolation/doctors/tried/';

test('a tile opens its order, and one press brings all tiles back', async ({ page }) => {
  const figure = await FigureView.open(page, TRIED);
  await figure.press('Watch one go wrong');
  await figure.expectFrame(21);
  await expectShown(figure, { state: { replay: { order: '112221' } } });
  await figure.root.press('End');
  const commit = { kind: 'committed', txn: 0, keys: ['ann'] };
  await expectShown(figure, { events: [{ events: including(commit) }] });
  await figure.press('All orders');
  await figure.expectFrame(20);
  await expect(figure.button('Watch one go wrong')).toBeEnabled();
});

test('what the other width has is not seen while tiles step back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await FigureView.open(page, TRIED);
  const seen = await page.evaluate(async () => {
    const buttons = [...document.querySelectorAll('button')];
    buttons.find((button) => button.textContent.trim() === 'Watch one go wrong')!.click();
    await new Promise((done) => setTimeout(done));
    return [...document.querySelectorAll<HTMLElement>('.gone [data-shared-id]')].map(
      ({ dataset }) => dataset.sharedId!.split(' ')[0],
    );
  });
  expect(seen).toContain('wide');
  expect(seen).not.toContain('narrow');
});

test('pressing a console out of turn switches to another schedule', async ({ page }) => {
  const figure = await FigureView.open(page, TRIED);
  const tile = (order: string) => page.locator(`.wide [data-name=order-${order}]`);
  await tile('111222').click();
  await expect(tile('111222')).toHaveAttribute('aria-pressed', 'true');
  await figure.press('Step');
  await figure.press('Bob sends “who is on call?”');
  await expectShown(figure, { events: [{ events: including({ kind: 'read', txn: 1 }) }] });
  await expect(tile('121122')).toHaveAttribute('aria-pressed', 'true');
  await figure.press('Bob sends “if two: I leave”');
  await figure.press('Ann sends “if two: I leave”');
  await expectShown(figure, {
    events: [{ events: including({ kind: 'wrote', txn: 0, key: 'ann' }) }],
  });
  // The main line, the order, and the reader's own.
  await expect(figure.tabs).toHaveCount(3);
});

test('on a phone, too, one press brings all tiles back', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const figure = await FigureView.open(page, TRIED);
  await figure.press('Watch one go wrong');
  const back = figure.button('All orders');
  await expect(back).toBeInViewport({ ratio: 1 });
  await back.click();
  await figure.expectFrame(20);
});

test('a game counts how often the console changes', async ({ page }) => {
  await page.goto('/play/isolation/nobody-on-call/');
  await expect(page.locator('[data-running]')).toBeVisible();
  for (const txn of [0, 1, 1, 1, 0, 0]) {
    await page.locator(`.wide [data-name=enter-${txn}]`).click();
  }
  await expectWonIn(page, 2);
  await expect(page.getByText('2 moves, par 2')).toBeVisible();
});

test('overlapping bookings are mended by an exclusion constraint, shown without a cut line', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/isolation/bookings-overlap/tried/');
  await expectAnomalies(figure, 18);
  await figure.press(/^A constraint against overlaps/);
  await expectAnomalies(figure, 0);
  await expect(figure.caption).toHaveText(mentions(18));
  const editor = figure.root.locator('.editor').first();
  await expect(editor).toContainText('add exclude using gist');
  expect(await editor.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
  // The transparent text area has to wrap as the highlighted lines below it do.
  const area = editor.locator('textarea');
  expect(await area.evaluate((text) => text.scrollHeight - text.clientHeight)).toBe(0);
});

test('the cards show an anomalous order beside the summary', async ({ page }) => {
  const figure = await FigureView.open(page, TRIED);
  await expectAnomalies(figure, 18);
  await expect(figure.root.locator('.wide .console .small')).toHaveText(['has left', 'has left']);
});

test('the level bar shows the level, and changes it without the panel', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/isolation/doctors-levels/serializable/');
  const bar = figure.root.locator('.level-bar');
  await expect(bar.getByRole('button', { pressed: true })).toHaveText('Serializable');
  await expectAnomalies(figure, 0);
  await expect(figure.caption).toHaveText(mentions(18));
  await bar.getByRole('button', { name: 'Repeatable read' }).click();
  await expectAnomalies(figure, 18);
  await expect(figure.caption).toHaveText(mentions('repeatable read', 18, 20));
});

test('the editors show all of their SQL, on a phone too', async ({ page }) => {
  await page.goto('/articles/isolation-levels/');
  const editors = page.locator(':is(#yours, #overlap) .editor:visible');
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 844 });
    const overflows = await editors.evaluateAll((all) =>
      all.map((box) => box.scrollHeight - box.clientHeight),
    );
    expect(overflows, `at ${width} px`).toEqual([0, 0, 0, 0]);
  }
});
