import type { Page } from '@playwright/test';
import { expect, FigureView, test } from '../../support/site.ts';
import { expectNoLongTask } from '../../support/tasks.ts';
import { expectTreeText, locateEditor, locateSwitch, locateTree } from './support.ts';

const open = (page: Page, preset?: string, frame?: string): Promise<FigureView> =>
  FigureView.open(
    page,
    `/simulators/crdt/${preset ? `?figure=simulator&scenario=${preset}&v=1&f=${frame}` : ''}`,
    'simulator',
  );

async function type(figure: FigureView, name: string, keys: string): Promise<void> {
  await locateEditor(figure, name).click();
  await figure.page.keyboard.type(keys);
}

async function connect(figure: FigureView): Promise<void> {
  for (const name of ['Ada', 'Ben']) await locateSwitch(figure, name).click();
  await figure.skipConsequences();
}

async function expectEditors(figure: FigureView, ada: string, ben = ada): Promise<void> {
  await expect(locateEditor(figure, 'Ada')).toHaveValue(ada);
  await expect(locateEditor(figure, 'Ben')).toHaveValue(ben);
}

const SCREENS = {
  laptop: { viewport: { width: 1280, height: 720 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true },
};

for (const [screen, options] of Object.entries(SCREENS)) {
  test.describe(`on a ${screen}`, () => {
    test.use(options);

    test('two words that are typed offline merge once both are online', async ({ page }) => {
      const figure = await open(page);
      await page.evaluate(() => scrollTo(0, 0));
      for (const control of [locateEditor(figure, 'Ben'), figure.button('Step')])
        await expect(control).toBeInViewport({ ratio: 0.9 });
      await type(figure, 'Ada', 'tea');
      await type(figure, 'Ben', 'jam');
      await locateSwitch(figure, 'Ada').click();
      await expectEditors(figure, 'tea', 'jam');
      await expect(figure.root.locator('[data-undelivered]')).toContainText('6');
      await locateSwitch(figure, 'Ben').click();
      // The merge plays frame by frame.
      await figure.expectMode('playing');
      await figure.skipConsequences();
      // The causal tree puts the higher replica ID first, and Fugue the lower.
      await expectEditors(figure, 'jamtea');
      await expectTreeText(figure, 'causal-tree', 'jamtea');
      await expectTreeText(figure, 'fugue', 'teajam');
    });

    test('words that are typed backwards interleave in the causal tree only', async ({ page }) => {
      const figure = await open(page);
      await figure.root.getByLabel('Type backwards').check();
      await type(figure, 'Ada', 'aet');
      // A phone's keyboard may report a whole word.
      await locateEditor(figure, 'Ben').click();
      await page.keyboard.insertText('maj');
      await expectEditors(figure, 'tea', 'jam');
      await connect(figure);
      await expectTreeText(figure, 'causal-tree', 'jtaema');
      await expectTreeText(figure, 'fugue', 'teajam');
    });

    test('a deleted character stays in both trees as a tombstone', async ({ page }) => {
      const figure = await open(page);
      await type(figure, 'Ada', 'cart');
      await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('Backspace');
      for (const algorithm of ['causal-tree', 'fugue']) {
        await expectTreeText(figure, algorithm, 'cat');
        const tombstone = locateTree(figure, algorithm).locator('[data-tombstone]');
        await expect(tombstone).toHaveAttribute('data-node', '3A');
        await expect(tombstone).toBeInViewport();
      }
    });
  });
}

test('a selected character shows its origins, and the traversal reads one node per press', async ({
  page,
}) => {
  const figure = await open(page, 'backward', 'merged');
  await figure.root
    .getByRole('group', { name: 'Fugue' })
    .getByRole('button', { name: /3B/ })
    .click();
  // Ben typed “k” at the start, before his “e”.
  await expect(figure.root.locator('.origins b').filter({ visible: true })).toHaveText([
    'start',
    /e.*2B/,
  ]);
  await figure.press('Traverse tree');
  await figure.press('Next node');
  await figure.press('Next node');
  await expectTreeText(figure, 'causal-tree', 'cba');
  await expectTreeText(figure, 'fugue', 'bre');
});

test('the settings choose the editors’ algorithm, the replica and the second tree', async ({
  page,
}) => {
  const figure = await open(page, 'backward', 'last-letter');
  await figure.root.getByLabel('Editors use').selectOption('fugue');
  await expectEditors(figure, 'breadcakes', 'cakes');
  await figure.root.getByLabel('Second tree').selectOption('rga');
  await expectTreeText(figure, 'rga', 'cbarkeeasd');
  await figure.root.getByLabel('Trees show').selectOption('Ben');
  await expectTreeText(figure, 'causal-tree', 'cakes');
});

test('long texts are pasted and merged in parts, scroll sideways, and are undone as one step', async ({
  page,
}) => {
  const figure = await open(page);
  const [ada, ben] = ['Ada’s line 👩‍👩‍👧\n'.repeat(230), 'Ben writes. '.repeat(250)];
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  // `insertText` would insert line by line, unlike a reader's paste.
  const paste = async (text: string) => {
    await page.evaluate((text) => navigator.clipboard.writeText(text), text);
    await page.keyboard.press('ControlOrMeta+V');
  };
  await page.evaluate(() => {
    new MutationObserver(() => {
      const label = document.querySelector('progress')?.ariaLabel;
      if (label) document.body.dataset.progress = label;
    }).observe(document.body, { childList: true, subtree: true });
  });
  await expectNoLongTask(page, async () => {
    await locateEditor(figure, 'Ada').click();
    await paste(ada);
    await expect(figure.root.locator('[data-undelivered="2990"]')).toContainText('2990');
    await locateEditor(figure, 'Ben').click();
    await paste(ben);
    await expect(figure.root.locator('[data-undelivered="5990"]')).toContainText('5990');
    await expect(page.locator('body')).toHaveAttribute('data-progress', 'Inserting');
    await connect(figure);
    await expectEditors(figure, ben + ada);
  });
  await expect(page.locator('body')).toHaveAttribute('data-progress', 'Merging');

  await expect(figure.root.locator('progress')).toHaveCount(0);
  await page.mouse.move(500, 300);
  await page.mouse.wheel(-1_000_000, 0);
  await expect(locateTree(figure, 'causal-tree').locator('[data-node]').first()).toHaveAttribute(
    'data-node',
    '1B',
  );
  await expectNoLongTask(page, async () => {
    await figure.press('Undo Ada’s edit');
    await expectEditors(figure, ben);
  });
  await expect(page.locator('body')).toHaveAttribute('data-progress', 'Undoing');
});

test('another tab edits as Ben', async ({ page }) => {
  const figure = await open(page);
  await type(figure, 'Ada', 'tea');
  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    figure.press('Another tab'),
  ]);
  const there = new FigureView(tab);
  await expect(there.root).toContainText('You edit as Ben');
  await locateEditor(there, 'Ben').focus();
  await tab.keyboard.press('End');
  await tab.keyboard.type('m');
  await expectTreeText(figure, 'fugue', 'team');
});
