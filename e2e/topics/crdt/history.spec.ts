import { encodeRun } from '#core/link.ts';
import { mentions } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { goToEnd } from '../paxos/support.ts';

test.describe('a reader’s pair of concurrent edits', () => {
  test('is merged in three ways', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/crdt/one-tea/apart/');
    await figure.openSettings();
    await expect(figure.button('Merge your edits')).toBeDisabled();
    await figure.root.getByRole('textbox', { name: 'Ada' }).fill('iced tea');
    await figure.root.getByRole('textbox', { name: 'Ben' }).fill('the');
    await figure.press('Merge your edits');
    await goToEnd(figure);
    await expect(figure.caption).toHaveText(mentions('“iced the”'));
    // Other edits keep the step of the merge, and the watched ones stay for Compare.
    await figure.press('Back');
    await figure.root.getByRole('textbox', { name: 'Ada' }).fill('hot tea');
    await figure.press('Merge your edits');
    await figure.expectFrame(4);
    await expect(figure.tabs).toHaveCount(3);
  });

  test('travels with a link, and an impossible history is refused', async ({ page }) => {
    const link = (at: number) => {
      const config = { authors: ['Ada', 'Ben'], shared: [[0, at, 0, 'jam']], apart: [] };
      const run = encodeRun({ scenario: 'one-tea', seed: 1, deviations: [], config });
      return `/embed/crdt/one-tea/?v=1&f=0&a=${run}`;
    };
    const figure = await FigureView.open(page, link(0));
    await expect(figure.caption).toHaveText(mentions('“jam”'));
    const refused = await FigureView.open(page, link(5));
    await expect(refused.notice).toHaveText(mentions('ada', 0));
  });
});
