import { getShareLink, locateControl, pressControl } from './paxos.ts';
import { expect, FigureView, test } from './site.ts';

/** A reader's own protocol: written, beaten, sent on, and kept from reaching anything. */

const PAGE = '/embed/flp/own-failover/?f=start';
const editor = (figure: FigureView) => figure.root.getByRole('textbox');

test('a changed protocol is beaten, and its link holds the text and runs nothing', async ({
  page,
}) => {
  const figure = await FigureView.open(page, PAGE);
  // p1 is never to take over.
  const text = (await editor(figure).inputValue()).replace('me.p === 1 &&', 'me.p === 4 &&');
  await editor(figure).fill(text);
  await pressControl(figure, 'beat');
  await expect(figure.root.locator('.verdict')).toContainText('All wait for p0');
  await expect(figure.caption).toContainText('they cannot decide without p0');
  const link = await getShareLink(figure);
  const workers: unknown[] = [];
  page.on('worker', (worker) => workers.push(worker));
  const opened = await FigureView.open(page, link);
  await expect(editor(opened)).toHaveValue(text);
  await expect(opened.root.locator('.verdict')).toHaveText('');
  expect(workers).toEqual([]);
  await pressControl(opened, 'beat');
  await expect(opened.root.locator('.verdict')).toContainText('All wait for p0');
});

test('an error is shown under the text, and its line is marked', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  await editor(figure).fill('function step(me, message) {\n  me.decide(7)\n}');
  await pressControl(figure, 'beat');
  await expect(figure.root.getByRole('alert')).toContainText('Line 2: p0 decides 7');
  await expect(figure.root.locator('li.wrong')).toHaveText('  me.decide(7)');
});

test('a protocol reaches neither network nor storage nor page', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  for (const attempt of [
    "fetch('/stolen')",
    "new XMLHttpRequest().open('GET', '/stolen')",
    "new WebSocket('wss://elsewhere.example/stolen')",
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
    await expect(figure.root.getByRole('alert'), attempt).toContainText(
      /^Line 2: .*(not|no function)/,
    );
  }
  // A module asked for by name is never there.
  await editor(figure).fill("function step(me) {\n  import('/stolen')\n  me.decide(0)\n}");
  await pressControl(figure, 'beat');
  await expect(figure.root.locator('.verdict')).toContainText('It always decides 0');
  expect(asked.filter((url) => url.includes('stolen'))).toEqual([]);
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
  expect(await page.title()).not.toBe('stolen');
});

test('a step that nothing inside can stop is stopped from outside', async ({ page }) => {
  const figure = await FigureView.open(page, PAGE);
  await editor(figure).fill(
    'function step(me) {\n  Array.prototype.indexOf.call({ length: 2 ** 53 }, 1)\n}',
  );
  await pressControl(figure, 'beat');
  const alert = figure.root.getByRole('alert');
  await expect(alert).toContainText('does not come to an end', { timeout: 6_000 });
  await expect(locateControl(figure, 'beat')).toBeEnabled();
});
