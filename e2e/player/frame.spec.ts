import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Locator, Page } from '@playwright/test';
import * as fc from 'fast-check';
import { parseCommand } from '#player/embed/messages.ts';
import { mentions } from '../support/facts.ts';
import { type ExpectedRun, loadDefaultRun } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';
import { shouldCheck } from '../support/thorough.ts';

/** Message that the host page received from a figure. */
type FigureMessage = Readonly<Record<string, unknown>> & { readonly type: string };

/** A page of another site with a figure in a sandboxed frame. */
class Host {
  readonly page: Page;
  readonly figure: Locator;
  readonly run: ExpectedRun;
  constructor(page: Page, run: ExpectedRun) {
    this.page = page;
    this.run = run;
    this.figure = page.frameLocator('#figure').locator('section.figure');
  }

  /** `above` px of the host's own page come before the frame. */
  static async open(page: Page, site: string, search: string, above = 0): Promise<Host> {
    const run = await loadDefaultRun();
    const body = `<!doctype html><link rel="icon" href="data:,"><title>Slides</title>
      <body tabindex="0"><script>
        window.received = [];
        window.keys = [];
        onmessage = ({ source, data }) =>
          source === document.querySelector('#figure').contentWindow && received.push(data);
        onkeydown = ({ key }) => keys.push(key);
      </script>
      <div style="height:${above}px"></div>
      <iframe id="figure" src="${site}${run.path}${search}" title="A figure" width="900" height="700"
        sandbox="allow-scripts allow-popups"></iframe>
      <iframe id="other" title="Another" width="100" height="100" sandbox="allow-scripts"
        srcdoc="<script>parent.frames[0].postMessage({lockstep:1,type:'goto',f:5},'*')</script>"></iframe>`;
    const server = createServer((_, response) => {
      response.setHeader('Content-Type', 'text/html');
      response.end(body);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    const host = new Host(page, run);
    await expect.poll(async () => (await host.received('ready')).length).toBe(1);
    server.close();
    return host;
  }

  async received(type: string): Promise<readonly FigureMessage[]> {
    const all = await this.page.evaluate(
      () => (window as unknown as { received: FigureMessage[] }).received,
    );
    return all.filter((message) => message.type === type);
  }
  async last(type: string): Promise<FigureMessage | undefined> {
    return (await this.received(type)).at(-1);
  }
  post(...messages: unknown[]): Promise<void> {
    return this.page.evaluate((list) => {
      const frame = document.querySelector<HTMLIFrameElement>('#figure')!;
      for (const message of JSON.parse(list)) frame.contentWindow!.postMessage(message, '*');
    }, JSON.stringify(messages));
  }
  async isAt(frame: number): Promise<void> {
    await expect(this.figure).toHaveAttribute('data-frame', String(frame));
  }
}

const createCommand = (type: string, more: object = {}) => ({ lockstep: 1, type, ...more });

test('a host gets the height and errors, and sets the theme', async ({ page, baseURL }) => {
  const host = await Host.open(page, baseURL!, '?f=1#?secret=s3cr3t');

  await test.step('the height is reported in WordPress’s format', async () => {
    const { height } = (await host.last('resize')) as unknown as { height: number };
    const heightMessage = { message: 'height', value: height, secret: 's3cr3t' };
    const times = async () => {
      const all = await page.evaluate(
        () => (window as unknown as { received: unknown[] }).received,
      );
      return all.filter((message) => JSON.stringify(message) === JSON.stringify(heightMessage))
        .length;
    };
    const before = await times();
    expect(before).toBeGreaterThan(0);
    // WordPress's script sends this if it loads after the figure.
    await host.post({ message: 'ready', secret: 's3cr3t' });
    await expect.poll(times).toBe(before + 1);
  });

  await test.step('a theme is set from outside, and given back to the system', async () => {
    const paper = () => host.figure.evaluate((figure) => getComputedStyle(figure).backgroundColor);
    const light = await paper();
    await host.post(createCommand('set', { theme: 'dark' }));
    await expect.poll(paper).not.toBe(light);
    await host.post(createCommand('set', { theme: 'auto' }));
    await expect.poll(paper).toBe(light);
  });

  await test.step('an unknown frame is reported as an error, and nothing moves', async () => {
    await host.post(createCommand('goto', { f: 'nowhere' }));
    await expect.poll(() => host.last('error')).toMatchObject({ code: 'frame' });
    await host.isAt(1);
    await expect(host.figure.locator('.notice')).toHaveCount(0);
  });
});

test('a figure reports its frame and size, and executes commands', async ({ page, baseURL }) => {
  const host = await Host.open(page, baseURL!, '?f=2');
  const { run } = host;
  const [label, at] = Object.entries(run.labels).find(([, index]) => index > 2)!;
  expect(await host.last('ready')).toMatchObject({
    lockstep: 1,
    topic: run.topic.id,
    scenario: run.scenario.id,
    frames: run.last + 1,
    last: run.last,
    f: 2,
  });
  expect((await host.last('ready'))!.ratio).toBeGreaterThan(0.3);
  await host.post(
    createCommand('step', { by: 1 }),
    createCommand('report'),
    createCommand('step', { by: -1 }),
  );
  await expect.poll(async () => (await host.received('ready')).map(({ f }) => f)).toEqual([2, 3]);
  await host.isAt(2);
  expect(await host.last('frame')).toMatchObject({ f: 2, caption: run.captionAt(2) });
  await host.post(createCommand('goto', { f: label }));
  await host.isAt(at);
  expect(await host.last('frame')).toMatchObject({ f: at, atStart: false });
  await host.post(createCommand('step', { by: -2 }), createCommand('step', { by: 1 }));
  await host.isAt(at - 1);
  await host.post(createCommand('goto', { f: run.last }));
  await host.isAt(run.last);
  expect(await host.last('frame')).toMatchObject({ f: run.last, atEnd: true });
  await host.post(createCommand('goto', { f: 0 }), createCommand('play'));
  await expect(host.figure).toHaveAttribute('data-mode', 'playing');
  await host.post('slide:stop');
  await expect(host.figure).toHaveAttribute('data-mode', 'paused');
  // Autoplay was not requested.
  await host.post('slide:start');
  await expect(host.figure).toHaveAttribute('data-mode', 'paused');
  const { height } = (await host.last('resize'))! as unknown as { height: number };
  const box = (await host.figure.boundingBox())!;
  expect(Math.abs(height - box.height)).toBeLessThanOrEqual(2);
});

test('an off-screen figure reports its height', async ({ page, baseURL }) => {
  const host = await Host.open(page, baseURL!, '', 6000);
  await expect(host.figure.locator('.stage > :not(.visually-hidden)')).toHaveCount(1);
  const { height } = (await host.last('resize'))! as unknown as { height: number };
  expect(await page.evaluate(() => window.scrollY)).toBe(0);
  await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight));
  await expect(host.figure).toBeInViewport();
  const drawn = await host.figure.evaluate((figure) => figure.getBoundingClientRect().bottom);
  expect(Math.abs(height - drawn)).toBeLessThanOrEqual(2);
});

test('other messages, and those of another window, change nothing and log nothing', async ({
  page,
  baseURL,
}) => {
  const host = await Host.open(page, baseURL!, '?f=3');
  const seed = 20_261_121;
  const near = fc.record(
    {
      lockstep: fc.constantFrom(1, 1, 2, '1'),
      type: fc.constantFrom('goto', 'step', 'set', 'ready', 'frame', 'toString'),
      f: fc.jsonValue(),
      by: fc.jsonValue(),
      theme: fc.jsonValue(),
    },
    { requiredKeys: [] },
  );
  const any = fc.oneof(
    { weight: 300, arbitrary: near },
    { weight: 300, arbitrary: fc.jsonValue() },
    { weight: 300, arbitrary: fc.string() },
    { weight: 1, arbitrary: fc.constant('x'.repeat(500_000)) },
  );
  const numRuns = shouldCheck('more examples of a feature') ? 10_000 : 1000;
  const hostile = (await fc.sample(any, { numRuns, seed })).filter((m) => parseCommand(m) === null);
  expect(hostile.length).toBeGreaterThan(0.8 * numRuns);
  await host.post(...hostile);
  // A later command is executed, so all earlier messages have arrived.
  await host.post(createCommand('step', { by: 1 }));
  await host.isAt(4);
  expect(await host.received('error')).toEqual([]);
  expect((await host.received('frame')).map(({ f }) => f)).toEqual([3, 4]);
});

test('from and to clip the run, and an invalid clip is reported', async ({ page, baseURL }) => {
  const host = await Host.open(page, baseURL!, '?from=2&to=4');
  await host.isAt(2);
  expect(await host.last('frame')).toMatchObject({ f: 2, atStart: true });
  await host.post(createCommand('step', { by: 9 }));
  await host.isAt(4);
  expect(await host.last('frame')).toMatchObject({ f: 4, atEnd: true });
  await host.post(createCommand('goto', { f: 0 }));
  await host.isAt(2);
  const figure = await FigureView.open(page, `${host.run.path}?from=4&to=2`);
  await expect(figure.notice).toContainText('frame 4 comes after frame 2');
  await expect(figure.slider).toHaveAttribute('max', String(host.run.last));
});

test('with steps=1 a clicker steps the figure, which reports its ends; Escape returns the focus', async ({
  page,
  baseURL,
}) => {
  const host = await Host.open(page, baseURL!, '?steps=1&from=0&to=2');
  // The figure has not taken the focus.
  expect(await page.evaluate(() => document.activeElement?.id)).toBe('');
  await host.figure.focus();
  await page.keyboard.press('PageDown');
  await host.isAt(1);
  await page.keyboard.press('ArrowRight');
  await host.isAt(2);
  expect(await host.received('edge')).toEqual([]);
  await page.keyboard.press('PageDown');
  await expect.poll(() => host.last('edge')).toMatchObject({ dir: 'next' });
  await host.isAt(2);
  for (const key of ['PageUp', 'ArrowLeft', 'PageUp']) await page.keyboard.press(key);
  await expect.poll(() => host.last('edge')).toMatchObject({ dir: 'prev' });
  await host.isAt(0);
  const keys = () => page.evaluate(() => (window as unknown as { keys: string[] }).keys);
  expect(await keys()).toEqual([]);
  // The key help explains how to leave the iframe.
  await page.keyboard.press('?');
  await expect(host.figure.locator('dl:has(kbd) + p')).toHaveText(mentions('Esc'));
  await page.keyboard.press('?');
  await page.keyboard.press('Escape');
  await page.keyboard.press('b');
  await expect.poll(keys).toEqual(['b']);
});

test('a figure plays by itself only if it is asked to, and may', async ({ page, baseURL }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  let host = await Host.open(page, baseURL!, '?autoplay=1');
  await expect(host.figure).toHaveAttribute('data-mode', 'playing');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  host = await Host.open(page, baseURL!, '?autoplay=1');
  await host.post('slide:start', createCommand('step', { by: 1 }));
  await host.isAt(1);
  await expect(host.figure).toHaveAttribute('data-mode', 'paused');
});

test('on paper print=strip is every frame that has a label', async ({ page }) => {
  const run = await loadDefaultRun();
  const figure = await FigureView.open(page, `${run.path}?print=strip`);
  const stills = page.locator('.strip figure');
  await expect(stills.first()).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  const labelled = [...new Set(Object.values(run.labels))].toSorted((a, b) => a - b);
  await expect(stills.filter({ visible: true })).toHaveCount(labelled.length);
  await expect(figure.root).toBeHidden();
  for (const [i, at] of labelled.entries()) {
    await expect(stills.nth(i)).toContainText(run.captionAt(at));
    expect((await stills.nth(i).locator('svg.picture').boundingBox())!.height).toBeGreaterThan(100);
  }
});
