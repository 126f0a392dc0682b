import type { CustomState } from '#topics/flp/engine/custom/engine.ts';
import { TEMPLATES } from '#topics/flp/engine/custom/templates.ts';
import { mentions, readLink, replayFigure } from '../../support/facts.ts';
import {
  expect,
  FigureView,
  test as freshPageTest,
  sharedPageTest as test,
} from '../../support/site.ts';
import { describeFurtherOutcomes } from '../../support/topic-cases.ts';
import { goToEnd, locateControl, pressControl } from '../paxos/support.ts';

/** A reader's own protocol: written, checked, shared, and kept from reaching anything. */

const PAGE = '/embed/flp/own-failover/?f=start';
const editor = (figure: FigureView) => figure.root.getByRole('textbox');

test('a changed protocol is checked, shared and restored', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);

  await test.step('a changed protocol gets a counterexample, and its link holds the text and runs nothing', async () => {
    // p1 is never to take over.
    const text = (await editor(figure).inputValue()).replace('me.p === 1 &&', 'me.p === 4 &&');
    await editor(figure).fill(text);
    await pressControl(figure, 'beat');
    await expect(figure.root.locator('.verdict')).toHaveAttribute('data-fate', 'waits');
    await expect(figure.root.locator('.verdict strong')).toHaveText(mentions('p0'));
    await goToEnd(figure);
    await expect(figure.caption).toHaveText(mentions('p0'));
    const link = await readLink(figure.root);
    const workers: unknown[] = [];
    page.on('worker', (worker) => workers.push(worker));
    const opened = await FigureView.open(page, link);
    await expect(editor(opened)).toHaveValue(text);
    await expect(opened.root.locator('.verdict')).toHaveText('');
    expect(workers).toEqual([]);
    await pressControl(opened, 'beat');
    await expect(opened.root.locator('.verdict')).toHaveAttribute('data-fate', 'waits');
  });

  await test.step('a reader’s code can be restored after a change of preset', async () => {
    const code = 'function step(me) {\n  me.decide(0)\n}';
    await editor(figure).fill(code);
    await pressControl(figure, 'beat');
    await expect(figure.root.locator('.verdict')).toHaveAttribute('data-fate', 'same');
    await figure.root.getByLabel('Preset').first().selectOption('own-paxos');
    await expect(editor(figure)).toHaveValue(/ballot/);
    await pressControl(figure, 'restore');
    await expect(editor(figure)).toHaveValue(code);
    await page.reload();
    await figure.waitUntilReady();
    // An embed page reloads the run of its address, which may have replaced the code again.
    if (await locateControl(figure, 'restore').isVisible()) await pressControl(figure, 'restore');
    await expect(editor(figure)).toHaveValue(code);
  });
});

test('an error replaces the previous verdict, and names its line', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/flp/own-failover/?f=beaten');

  await test.step('a changed text has no verdict, caption or message of the previous one', async () => {
    await expect(figure.caption).toBeVisible();
    await expect(figure.picture.locator('.message')).not.toHaveCount(0);
    await editor(figure).fill('function step(me, message) { while (true) {} }');
    await pressControl(figure, 'beat');
    await expect(figure.root.getByRole('alert')).not.toBeEmpty();
    await expect(figure.root.locator('.verdict')).toHaveText('');
    await expect(figure.caption).toBeHidden();
    await expect(figure.picture.locator('.arrow, .message')).toHaveCount(0);
  });

  await test.step('an error is shown under the text, and its line is marked', async () => {
    await editor(figure).fill('function step(me, message) {\n  me.decide(7)\n}');
    await pressControl(figure, 'beat');
    await expect(figure.root.getByRole('alert')).toHaveText(mentions('Line 2', 'p0', 7));
    await expect(figure.root.locator('li.wrong')).toHaveText('  me.decide(7)');
  });
});

test('a partial answer offers a longer search, which an edit cancels', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/flp/own-paxos/?f=beaten');
  await expect(figure.root.locator('.verdict')).toHaveClass(/partial/);
  await pressControl(figure, 'look-further');
  await expect(figure.root.getByText(/,\d+ configurations so far/)).toBeVisible();
  await editor(figure).fill('function step() {}');
  await expect(locateControl(figure, 'beat')).toBeEnabled();
  await expect(figure.root.getByRole('alert')).toHaveCount(0);
});

test('on a phone the text can be read whole, and a verdict moves nothing', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await FigureView.open(page, PAGE);
  const measure = (selector: string) =>
    figure.root.locator(selector).evaluate((box) => ({
      height: box.clientHeight,
      hidden: [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight],
    }));
  expect((await measure('.editor')).hidden).toEqual([0, 0]);
  const { height } = await measure('.own');
  await editor(figure).fill(TEMPLATES.find(({ id }) => id === 'own-paxos')!.text);
  expect((await measure('textarea')).hidden).toEqual([0, 0]);
  await pressControl(figure, 'beat');
  await expect(figure.root.locator('.verdict span')).toBeVisible();
  expect((await measure('.own')).height).toBe(height);
});

test('a protocol reaches neither network nor storage nor page', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  for (const attempt of [
    "fetch('/stolen')",
    "new XMLHttpRequest().open('GET', '/stolen')",
    "new WebSocket('/stolen')",
    "importScripts('/stolen')",
    "indexedDB.open('stolen')",
    "caches.open('stolen')",
    "new BroadcastChannel('stolen').postMessage(1)",
    "postMessage('stolen')",
    'self.close()',
    "document.title = 'stolen'",
    "new Function('return this')().fetch('/stolen')",
    "me.send.constructor('return self')()",
  ]) {
    await editor(figure).fill(`function step(me, message) {\n  ${attempt}\n}`);
    await pressControl(figure, 'beat');
    await expect(figure.root.getByRole('alert'), attempt).toContainText(/^Line 2: .*not/);
  }
  // A module asked for by name is never there.
  await editor(figure).fill("function step(me) {\n  import('/stolen')\n  me.decide(0)\n}");
  await pressControl(figure, 'beat');
  await expect(figure.root.locator('.verdict')).toHaveAttribute('data-fate', 'same');
  expect(asked.filter((url) => url.includes('stolen'))).toEqual([]);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  expect(await page.title()).not.toBe('stolen');
});

freshPageTest(
  'a step without progress gets a notice and no verdict, and can be stopped',
  async ({ page }) => {
    await page.clock.install();
    const figure = await FigureView.open(page, PAGE);
    await editor(figure).fill(
      'function step(me) {\n  Array.prototype.indexOf.call({ length: 2 ** 53 }, 1)\n}',
    );
    await pressControl(figure, 'beat');
    await expect(async () => {
      await page.clock.fastForward(60_000);
      await expect(figure.root.getByText('may never end')).toBeVisible({ timeout: 100 });
    }).toPass();
    await expect(figure.root.getByRole('alert')).toHaveCount(0);
    await pressControl(figure, 'stop-search');
    await expect(locateControl(figure, 'beat')).toBeEnabled();
  },
);

describeFurtherOutcomes(() => {
  test('the picture has each decision, and an arrow for each message', async ({ page }) => {
    const figure = await FigureView.open(page, '/embed/flp/own-majority/?f=beaten');
    for (const value of [0, 1])
      await expect(figure.picture.locator(`[data-decision="${value}"]`)).toHaveText(String(value));
    // In its first step a process broadcasts its input to the two others.
    const first = await FigureView.open(page, '/embed/flp/own-majority/?f=2');
    const { state } = await replayFigure(first);
    const sender = (state as CustomState).lastProcess;
    await expect(first.picture.locator('.arrow')).toHaveCount(2);
    const waiting = first.root.getByRole('table', { name: 'Processes' }).locator('td:last-child');
    await expect(waiting).toHaveText(
      [0, 1, 2].map((p) => mentions(p === sender ? 'none' : `p${sender}`)),
    );
  });
});
