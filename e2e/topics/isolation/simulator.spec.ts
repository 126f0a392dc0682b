import type { Locator } from '@playwright/test';
import { reopenAddress } from '../../support/free-play.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { describeFurtherOutcomes, describeScreens } from '../../support/topic-cases.ts';

/** The three tasks of the simulator, by the controls on its page. */

const PAGE = '/simulators/isolation/';

async function run(figure: FigureView, order: string): Promise<void> {
  for (const digit of order) await figure.press(`Run next statement of T${digit}`);
}
const locate = (figure: FigureView, name: string) =>
  figure.root.locator(`[data-name=${name}]`).filter({ visible: true });

describeScreens([1280, 390], (width) => {
  test(`write skew is caused and prevented, and a session waits, ${width} px wide`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: width > 600 ? 720 : 844 });
    const figure = await FigureView.open(page, PAGE, 'simulator');
    await expect(figure.button('Step')).toBeInViewport({ ratio: 1 });
    await run(figure, '211221');
    await expect(locate(figure, 'verdict')).toContainText('Write skew');

    await expect(locate(figure, 'level-serializable')).toHaveText(/Serializable\s*0\/20\s*18\/20/);
    await locate(figure, 'level-serializable').click();
    await expect(locate(figure, 'session-0')).toContainText(/aborted.*error 40001/);
    await expect(figure.root.locator('.tile.aborted:visible')).toHaveCount(18);
    // Each SELECT, line 0, points to the other transaction's UPDATE.
    for (const arrow of ['rw 0.0 1.1', 'rw 1.0 0.1'])
      await expect(figure.picture.locator(`.critical[data-arrow="${arrow}"]:visible`)).toHaveCount(
        1,
      );
    await figure.press('Back');
    await figure.expectFrame(5);
    await expect(figure.root.locator('.tile.aborted:visible')).toHaveCount(18);

    await figure.root.getByLabel('Preset').selectOption('lost-update');
    await figure.expectFrame(0);
    await run(figure, '1212');
    await expect(locate(figure, 'session-1')).toContainText('waiting for T1');
  });
});

test('edited SQL is run, fixed from the menu, and kept in the link', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE, 'simulator');
  await page.setViewportSize({ width: 1280, height: 585 });
  const expectAboveCaption = async (control: Locator) => {
    const [box, caption] = await Promise.all(
      [control, figure.root.locator('.caption')].map((each) => each.boundingBox()),
    );
    expect(box!.y + box!.height).toBeLessThanOrEqual(caption!.y);
  };
  await expectAboveCaption(figure.root.getByLabel('Database'));
  await figure.press('Edit the SQL');
  await expectAboveCaption(figure.button('Use this SQL'));
  const editor = (session: number) => figure.root.getByLabel(`Session ${session}`);
  await editor(1).fill('BEGIN;\nMERGE INTO stock;\nCOMMIT;');
  await figure.press('Use this SQL');
  await expect(figure.root.getByRole('alert')).toContainText('MERGE');
  const sql =
    'BEGIN;\nSELECT n FROM stock WHERE id = 1;\nUPDATE stock SET n = :n - 1 WHERE id = 1;\nCOMMIT;';
  for (const session of [1, 2]) await editor(session).fill(sql);
  await test.step('the draft survives a reload, Reset and Cancel', async () => {
    await page.reload();
    await figure.waitUntilReady();
    await figure.press('Reset');
    await expect(editor(2)).toHaveValue(sql);
    await figure.press('Cancel');
    await figure.press('Edit the SQL');
    await expect(editor(2)).not.toHaveValue(sql);
    await figure.press('Restore your SQL');
    for (const session of [1, 2]) await expect(editor(session)).toHaveValue(sql);
  });
  // A setting keeps the draft.
  await locate(figure, 'level-serializable').click();
  await figure.press('Use this SQL');
  await expect(locate(figure, 'session-0')).toContainText('FROM stock');
  await locate(figure, 'level-read-committed').click();
  await run(figure, '121122');
  await expect(locate(figure, 'verdict')).toContainText('Lost update');
  await expect(page).toHaveURL(/f=end&/);
  await reopenAddress(page);
  await figure.waitUntilReady();
  await expect(locate(figure, 'verdict')).toContainText('Lost update');
  await figure.root.getByLabel('Apply a fix').selectOption('SELECT … FOR UPDATE');
  await expect(locate(figure, 'session-0')).toContainText('FOR UPDATE');
  await expect(figure.picture.locator('.wrong')).toHaveCount(0);
  await test.step('a database without FOR UPDATE is refused, and the menu returns', async () => {
    await figure.root.getByLabel('Database').selectOption('sqlite-3');
    await expect(figure.notice).toContainText(/SQLite.*FOR UPDATE/);
    await expect(figure.root.getByLabel('Database')).toHaveValue('postgresql-15');
  });
  await test.step('SQL of another database is refused, or stops the run', async () => {
    const upsert =
      'BEGIN;\nINSERT INTO stock (id, n) VALUES (1, 5) ON CONFLICT DO NOTHING;\nCOMMIT;';
    await figure.press('Edit the SQL');
    await editor(1).fill(upsert.replace('ON CONFLICT DO NOTHING', 'ON DUPLICATE KEY UPDATE n = 5'));
    await figure.press('Use this SQL');
    const error = figure.root.getByRole('group', { name: 'Edit the SQL' }).getByRole('alert');
    await expect(error).toContainText(/PostgreSQL.*ON DUPLICATE KEY/);
    await editor(1).fill(upsert);
    await figure.press('Use this SQL');
    await expect(locate(figure, 'session-0')).toContainText('INSERT');
    await figure.root.getByLabel('Database').selectOption('mysql-9');
    await expect(locate(figure, 'verdict')).toContainText(/MySQL.*ON CONFLICT/);
  });
});

describeFurtherOutcomes(() => {
  test('a fix repeats the statements on a named branch, which the link keeps', async ({ page }) => {
    const figure = await FigureView.open(page, PAGE, 'simulator');
    await run(figure, '12');
    await figure.root.getByLabel('Apply a fix').selectOption('for-update');
    await figure.expectFrame(2);
    await expect(figure.tabs.last()).toContainText('FOR UPDATE');
    await expect(page).toHaveURL(/f=read&/);
    await reopenAddress(page);
    await expect(locate(figure, 'session-1')).toContainText('waiting for T1');
  });
});
