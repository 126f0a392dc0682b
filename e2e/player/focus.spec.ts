import type { Page } from '@playwright/test';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

const PAXOS = '/simulators/paxos/';

/** Opens a page without the pointer move that starts its figure, and presses Right. */
async function openAndPressRight(page: Page, path: string, id: string): Promise<FigureView> {
  await page.goto(path);
  const figure = new FigureView(page, id);
  const opening = await figure.getFrame();
  await page.keyboard.press('ArrowRight');
  await figure.expectFrame(opening + 1);
  return figure;
}

/** Opens a simulator or a piece, and waits until it answers keys from outside the figure. */
async function openAssisted(page: Page, path: string, id: string): Promise<FigureView> {
  const figure = await FigureView.open(page, path, id);
  await page.waitForFunction(() => !('earlyArrows' in window));
  return figure;
}

for (const [path, id] of [
  ['/simulators/raft/', 'simulator'],
  ['/pieces/clocks/', 'piece'],
  ['/embed/pieces/b-tree/', 'figure'],
] as const) {
  test(`Left and Right step ${path} without the focus, from the first press`, async ({ page }) => {
    const figure = await openAndPressRight(page, path, id);
    const frame = await figure.getFrame();
    await page.keyboard.press('ArrowLeft');
    await figure.expectFrame(frame - 1);
    await expect(page.locator('body')).toBeFocused();
  });
}

test('the arrows are left to fields, menus, sliders, dialogs, scrolling and modifiers', async ({
  page,
}) => {
  const figure = await openAndPressRight(page, '/pieces/clocks/', 'piece');
  const frame = await figure.getFrame();
  await page.locator('main').evaluate((main) => {
    const owners = `<input><select><option>a</select><input type="range"><dialog open><button>a</button></dialog>
      <pre tabindex="0" style="width: 50px; overflow: auto">${'wide '.repeat(50)}</pre>`;
    // Scrolling to them would move the figure with the text.
    main.insertAdjacentHTML(
      'afterbegin',
      `<div id="owners" style="position: fixed">${owners}</div>`,
    );
  });
  const owners = await page.locator('#owners :is(input, select, button, pre)').all();
  expect(owners).toHaveLength(5);
  for (const owner of owners) await owner.press('ArrowLeft');
  for (const modifier of ['Shift', 'Control', 'Meta'])
    await figure.root.press(`${modifier}+ArrowLeft`);
  await figure.expectFrame(frame);
  await page.getByRole('link').first().press('ArrowLeft');
  await figure.expectFrame(frame - 1);
});

test('the focus moves from a button that is gone to the next action, without scrolling', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 500 });
  const figure = await openAssisted(page, PAXOS, 'simulator');
  // The button stays, but a second press would start another ballot.
  await figure.button('Start ballot 0').press('Enter');
  await expect(figure.root.locator('[data-name="1a-0-0"]')).toBeFocused();
  const scrolled = await page.evaluate(() => scrollY);
  await page.keyboard.down('Enter');
  await expect(page.locator(':focus')).toHaveAccessibleName(/^Deliver promise\(0\) from R0/);
  expect(await page.evaluate(() => scrollY)).toBe(scrolled);
  // The key is still held.
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  await figure.expectFrame(2);

  // The acceptors’ Crash buttons are near, and the focus must never reach one.
  for (let frame = 3; frame <= 8; frame += 1) {
    await page.keyboard.press('Enter');
    await figure.expectFrame(frame);
    await expect(page.locator(':focus')).toHaveAccessibleName(/^(Deliver|Propose) /);
  }

  // After a click, Space has to play instead of pressing another button.
  await figure.root.locator('.card button').first().click();
  await expect(figure.root).toBeFocused();

  await test.step('the last row of cards leads to the other cards', async () => {
    await figure.root.press('Home');
    await figure.press('Start ballot 0');
    await figure.root.locator('[data-name="1a-0-4"]').press('Enter');
    await page.keyboard.press('Enter');
    await figure.expectFrame(3);
    await expect(page.locator(':focus')).toHaveAccessibleName(/^Deliver prepare/);
  });

  await test.step('an outcome in the middle of an action is announced', async () => {
    await figure.press('Deliver all');
    await figure.skipConsequences();
    await figure.press(/^Propose green/);
    await figure.press('Deliver all');
    await expect(figure.liveRegion).toContainText(/Green is now chosen.* Frame \d+/, {
      timeout: 15_000,
    });
  });

  await test.step('Play announces that outcome too', async () => {
    for (const key of ['Home', 'ArrowRight']) await figure.root.press(key);
    await expect(figure.liveRegion).toHaveText(/^Frame 1 /);
    await figure.press('Play');
    await expect(figure.liveRegion).toContainText(/Green is now chosen.* Frame \d+/, {
      timeout: 20_000,
    });
  });

  await figure.press('Embed');
  await figure.button('Close the panel').press('Escape');
  await expect(figure.button('Embed')).toBeFocused();
});

test('Step and Back hand the focus on at the ends, and further presses do nothing', async ({
  page,
}) => {
  const figure = await openAssisted(page, '/pieces/aba/', 'piece');
  const pressPastTheEnd = async (name: string) => {
    await figure.button(name).focus();
    for (let i = 0; i < 4; i += 1) await page.keyboard.press('Enter');
  };
  const scenario = (await figure.root.getAttribute('data-scenario'))!;
  for (const key of ['Home', 'ArrowRight']) await figure.root.press(key);
  await pressPastTheEnd('Back');
  await expect(figure.button('Step')).toBeFocused();
  await figure.expectFrame(0);

  for (const key of ['End', 'ArrowLeft']) await figure.root.press(key);
  await pressPastTheEnd('Step');
  await expect(figure.button('Add a 2-bit tag')).toBeFocused();
  await expect(figure.root).toHaveAttribute('data-scenario', scenario);
  await figure.expectMode('ended');

  // At the end of a what-if, the next button would close it.
  await figure.root.press('Home');
  await figure.button('What if…').press('Enter');
  await figure.root.locator('.what-if .choices button').first().press('Enter');
  await expect(page.locator('.transport :focus')).toHaveCount(1);
  for (const key of ['End', 'ArrowLeft']) await figure.root.press(key);
  await pressPastTheEnd('Step');
  await expect(figure.slider).toBeFocused();
  await expect(figure.tabs).toHaveCount(2);
});
