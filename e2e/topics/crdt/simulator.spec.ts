import type { Locator, Page } from '@playwright/test';
import { reopenAddress } from '../../support/free-play.ts';
import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { expectNoLongTask } from '../../support/tasks.ts';
import { describeScreens, LAPTOP, PHONE } from '../../support/topic-cases.ts';
import { expectTreeText, locateEditor, locateTree, pressInMore } from './support.ts';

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
  await figure.press('Reconnect');
  await figure.skipConsequences();
}

async function expectEditors(figure: FigureView, ada: string, ben = ada): Promise<void> {
  await expect(locateEditor(figure, 'Ada')).toHaveValue(ada);
  await expect(locateEditor(figure, 'Ben')).toHaveValue(ben);
}

/** Expects an element to need no scrolling, and to have nothing over its last line. */
const expectUncovered = (text: Locator): Promise<void> =>
  expect
    .poll(() =>
      text.evaluate((element) => {
        const { left, bottom } = element.getBoundingClientRect();
        const isOnTop = element.contains(document.elementFromPoint(left + 9, bottom - 9));
        return isOnTop && element.scrollHeight <= element.clientHeight;
      }),
    )
    .toBe(true);

const ADA = 'The quick brown fox jumps over the lazy dog and runs far off.';
const BEN = 'Meet me at noon by the old clock tower, and bring your coat.';

const SCREENS = {
  phone: { viewport: PHONE, hasTouch: true },
  laptop: { viewport: LAPTOP },
};

describeScreens(Object.entries(SCREENS), ([screen, options]) => {
  test.describe(`on a ${screen}`, () => {
    test.use(options);

    test('two sentences replace the recipes, and headings interleave in one algorithm', async ({
      page,
    }) => {
      const figure = await open(page);
      await figure.press('Clear Ada’s editor');
      await type(figure, 'Ada', ADA.slice(0, 9));
      await page.keyboard.insertText(ADA.slice(9));
      await locateEditor(figure, 'Ben').fill(BEN);
      await expectEditors(figure, ADA, BEN);
      await figure.press('Reconnect');
      await figure.expectMode('playing');
      await figure.press('Skip');
      // Ada has deleted more, so her timestamps are higher. She also has the lower replica ID.
      for (const algorithm of ['causal-tree', 'fugue']) {
        await expectTreeText(figure, algorithm, ADA + BEN);
        await expect(locateTree(figure, algorithm)).toContainText('Not interleaved');
        await expectUncovered(locateTree(figure, algorithm).locator('.result'));
      }

      await figure.press('Go offline');
      for (const name of ['Ada', 'Ben']) {
        await figure.press(`Add a line at the top for ${name}`);
        await page.keyboard.type(`${name} 1\n${name} 2\n`);
      }
      await connect(figure);
      await expectTreeText(figure, 'causal-tree', `Ben 2\nAda 2\nBen 1\nAda 1\n${ADA}${BEN}`);
      await expectTreeText(figure, 'fugue', `Ada 2\nAda 1\nBen 2\nBen 1\n${ADA}${BEN}`);
      await expect(figure.root.locator('.badge')).toHaveText([/✕/, /✓/]);
    });
  });
});

test('a reader deletes a character, adds a line, and shares the text', async ({ page }) => {
  const figure = await open(page, 'two-sentences', '0');

  await test.step('a deleted character stays as a tombstone, and a pressed run shows its characters', async () => {
    await type(figure, 'Ada', 'cart');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Backspace');
    const tree = locateTree(figure, 'causal-tree').first();
    await expect(tree.locator('.node')).toHaveText(['ca', 'r', 't']);
    await expect(tree.locator('[data-tombstone] .id')).toHaveText('3A');
    const { x, y } = (await tree.locator('.node').first().boundingBox())!;
    await page.mouse.click(x + 9, y + 9);
    await expect(tree.locator('.cell .id')).toHaveText(['1A', '2A']);
    await page.keyboard.press('Enter');
    await expect(tree.locator('.cell')).toHaveCount(0);
  });

  await test.step('cleared editors offer a new document, which has no tombstones', async () => {
    await figure.press('Clear Ada’s editor');
    await figure.press('Start a new document');
    await expect(locateEditor(figure, 'Ada')).toBeFocused();
    await page.keyboard.type('new');
    await expect(locateTree(figure, 'causal-tree').first().locator('.node')).toHaveText(['new']);
  });

  await test.step('a new first line is kept when its field is left, and dropped with Escape', async () => {
    await figure.press('Reset');
    await figure.press('Add a line at the top for Ada');
    await page.keyboard.type('kept');
    await figure.press('Add a line at the top for Ben');
    await page.keyboard.type('lost');
    await page.keyboard.press('Escape');
    await expectEditors(figure, 'kept\n', '');
    await expect(figure.button('Add a line at the top for Ben')).toBeFocused();
  });

  await test.step('an operation that is delivered early waits in the buffer', async () => {
    await figure.root.getByRole('combobox', { name: 'Deliver one' }).selectOption({ index: 2 });
    await expect(figure.root.locator('[data-slot="1"] .badge')).toContainText('buffered');
    await expectEditors(figure, 'kept\n', '');
  });

  await test.step('a third editor keeps the run, and eight merged lines are visible whole', async () => {
    await figure.press('Add Cleo');
    await page.keyboard.insertText('1\n2\n3\n4\n5\n6\n7');
    await figure.press('Send Ada’s operations to Ben');
    await expectEditors(figure, 'kept\n');
    await figure.root.getByRole('switch', { name: 'Cleo offline' }).click();
    await connect(figure);
    await expectTreeText(figure, 'fugue', 'kept\n1\n2\n3\n4\n5\n6\n7');
    await expectUncovered(locateTree(figure, 'fugue').locator('.result'));
  });

  await test.step('another tab edits as Ben', async () => {
    await figure.press('Reset');
    await type(figure, 'Ada', 'tea');
    const [tab] = await Promise.all([
      page.context().waitForEvent('page'),
      pressInMore(figure, 'Another tab'),
    ]);
    const there = new FigureView(tab);
    await expect(there.root).toContainText('You edit as Ben');
    await locateEditor(there, 'Ben').focus();
    await tab.keyboard.press('End');
    await tab.keyboard.type('m');
    await expectTreeText(figure, 'fugue', 'team');
  });
});

test('the reader chooses the editors’ algorithm, and the one that is compared', async ({
  page,
}) => {
  const figure = await open(page, 'backward', 'merged');
  await figure.press('Fugue');
  await expectEditors(figure, 'breadcakes');
  await expect(page).toHaveURL(/display=/);
  await reopenAddress(page);
  await figure.waitUntilReady();
  await expectEditors(figure, 'breadcakes');
  await figure.press('More');
  await figure.root.getByLabel('Compare the causal tree with').selectOption('rga');
  await expectTreeText(figure, 'rga', 'cbarkeeasd');
  await expect(page).toHaveURL(/display=.*rga/);

  await test.step('a word that is typed during a merge stays in one piece', async () => {
    await figure.root.press('Escape');
    await figure.root.getByLabel('Preset').selectOption('two-recipes');
    await expect(page).not.toHaveURL(/display=/);
    await figure.press('Step');
    await locateEditor(figure, 'Ada').press('ControlOrMeta+End');
    await page.keyboard.type('Enjoy');
    await expect(locateEditor(figure, 'Ben')).toHaveValue(/Enjoy/);
    await expect(figure.tabs).toHaveCount(2);
  });
});

test('long texts are pasted and merged in parts, and are undone as one step', async ({ page }) => {
  const figure = await open(page, 'two-sentences', '0');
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
    await expect(figure.root.locator('[data-undelivered="2990"]')).toBeVisible();
    await locateEditor(figure, 'Ben').click();
    await paste(ben);
    await expect(figure.root.locator('[data-undelivered="5990"]')).toBeVisible();
    await expect(page.locator('body')).toHaveAttribute('data-progress', 'Inserting');
    await connect(figure);
    await expectEditors(figure, ben + ada);
  });
  await expect(page.locator('body')).toHaveAttribute('data-progress', 'Merging');

  await expect(figure.root.locator('progress')).toHaveCount(0);
  await expect(locateTree(figure, 'causal-tree').locator('.id')).toHaveText(['1B', '1A']);
  await expectNoLongTask(page, async () => {
    await figure.press('Undo Ada’s edit');
    await expectEditors(figure, ben);
  });
  await expect(page.locator('body')).toHaveAttribute('data-progress', 'Undoing');
});
