import { expectAccessible } from '../../support/axe.ts';
import { expectShown, mentions, readLink } from '../../support/facts.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

const field = (figure: FigureView, name: string) => figure.root.getByRole('textbox', { name });

test('nothing answers before the guess, and then all five do', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/crdt/word-thrown-out/?f=0');
  await expect(figure.picture).not.toContainText('uworld');
  await expect(figure.picture).not.toContainText('✓');
  await figure.press('hello beautiful world');
  await figure.expectFrame(2);
  await expect(figure.picture).toContainText('You expected');
  for (const library of ['Loro', 'Diamond Types', 'a Yjs text', 'a Yjs list', 'Automerge'])
    await expect(figure.picture).toContainText(library);
  await expectShown(figure, { state: { phase: 'verdict', blame: 'nobody' } });
  // The link includes the guess.
  const reopened = await FigureView.open(page, await readLink(figure.root));
  await expect(reopened.picture).toContainText('hello beautiful world');
});

test('a custom case is merged, reinterpreted, and stored in a link', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/crdt/same-repair/?f=0');
  await figure.press('Enter your own case');
  for (const name of ['Base text', 'Ada’s text', 'Ben’s text'])
    await field(figure, name).fill('tea');
  await figure.press('Merge the edits');
  await expect(figure.root.getByRole('alert')).toHaveText(mentions('Ada', 'Ben'));
  await field(figure, 'Ada’s text').fill('x'.repeat(3001));
  await figure.press('Merge the edits');
  await expect(figure.root.getByRole('alert')).toHaveText(mentions('3,001', '3,000'));
  await expect(field(figure, 'Ada’s text')).toHaveValue('x'.repeat(3001));
  await field(figure, 'Ada’s text').fill('ten');
  await field(figure, 'Ben’s text').fill('the');
  await figure.press('Merge the edits');
  await expect(figure.caption).toHaveText(mentions('then'));
  await figure.root.getByLabel('How the edits are derived').selectOption('Diff by word');
  await expect(figure.root.locator('.results p')).toHaveText(['tenthe', 'theten']);
  const reopened = await FigureView.open(page, await readLink(figure.root));
  await expect(reopened.root.locator('.results p')).toHaveText(['tenthe', 'theten']);
});

test('a link with a case that cannot be merged is refused', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/crdt/own-complaint/?f=1&a=q1YqVrIy');
  await expect(figure.root.getByRole('alert')).toBeVisible();
  await figure.expectFrame(0);
  await expect(field(figure, 'Base text')).toBeVisible();
});

test('each complaint leads to the next, and the last to the first', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/crdt/one-empty-line/?f=0');
  await figure.press('Next report');
  await expect(figure.root).toContainText('reearth/ygo#160');
  await figure.press('Next report');
  await expect(figure.root).toContainText('automerge/automerge-classic#484');
});

test('the form merges its example, or the reader’s texts', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/crdt/own-complaint/');

  await test.step('an empty form merges the example that it shows', async () => {
    await figure.press('Merge the edits');
    await figure.press('Edit the texts');
    await expect(figure.root.getByLabel('Ben’s text')).toHaveValue('Meet at noon.');
  });

  await test.step('several lines get a verdict, which goes when a text is edited', async () => {
    await field(figure, 'Base text').clear();
    const [ada, ben] = ['Fruit for the weekend\napples\n', 'From the bakery, early\nbread\n'];
    await field(figure, 'Ada’s text').fill(ada);
    await field(figure, 'Ben’s text').fill(ben);
    await field(figure, 'Actual result').fill(
      'Fruit for the weekend\nFrom the bakery, early\napples\nbread\n',
    );
    await field(figure, 'Expected result').fill(ada + ben);
    await figure.press('Merge the edits');
    await expectShown(figure, { state: { phase: 'verdict', blame: 'algorithm' } });
    await expect(figure.caption).toHaveText(mentions('Automerge'));
    await expect(figure.root.getByLabel('How the edits are derived')).toHaveValue('lines');
    await expectAccessible(page, 'a custom merge');
    await figure.press('Edit the texts');
    await field(figure, 'Base text').pressSequentially('tea');
    await figure.expectFrame(0);
    await expect(figure.slider).toHaveCount(0);
    await page.reload();
    await figure.waitUntilReady();
    await expect(field(figure, 'Base text')).toHaveValue('tea');
    await expect(field(figure, 'Ada’s text')).toHaveValue(ada);
  });
});
