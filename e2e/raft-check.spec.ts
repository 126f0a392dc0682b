import { getShareLink, goToEnd } from './paxos.ts';
import { expect, FigureView, sharedPageTest as test } from './site.ts';
import { expectNoLongTask } from './tasks.ts';

/** Every position of three machines, searched from the board of Raft. */

const CHECK = 'Check every position';
const verdict = (figure: FigureView) => figure.root.locator('.figure-controls').getByRole('status');

test('every position of three machines is checked, without a long task on the page', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/raft/own-term-first/refused/');
  await expectNoLongTask(page, async () => {
    await figure.press(CHECK);
    await expect(verdict(figure)).toContainText(
      'All 54,666 positions checked: none loses a saved entry.',
      { timeout: 30_000 },
    );
  });
  expect(page.workers()).toHaveLength(1);
  await figure.press(CHECK);
  await figure.press('Cancel');
  await expect(verdict(figure)).toHaveText('Cancelled.');
});

test('with a rule off the shortest loss is there to step, and a link holds it', async ({
  page,
  context,
}) => {
  const figure = await FigureView.open(page, '/embed/raft/is-it-safe/gone/');
  await figure.press(CHECK);
  await expect(verdict(figure)).toContainText('After 18 moves, the fewest', { timeout: 30_000 });
  await figure.expectFrame(0);
  await goToEnd(figure);
  await figure.expectFrame(18);
  await expect(figure.notice).toContainText('leads without b, which is saved');
  const link = await getShareLink(figure);
  const reopened = await FigureView.open(await context.newPage(), link);
  await reopened.expectFrame(18);
  await expect(reopened.notice).toContainText('leads without b, which is saved');
});
