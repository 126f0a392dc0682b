import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { TEXT_KINDS } from '#catalog/text-kinds.ts';
import { serveBuilt } from '../../src/cli/server/static-server.ts';
import { type BrowserDriver, browserLaunchers } from '../support/browsers.ts';
import { mentions } from '../support/facts.ts';

/** Paths that fail with 503, as without a network or after a new release. */
let failingPaths: RegExp | null = null;

/** The built site, whose pages may start no worker and no WebAssembly. */
function createRestrictedSite(): Server {
  const site = serveBuilt('dist');
  return createServer((request, response) => {
    if (failingPaths?.test(request.url!)) {
      response.writeHead(503).end();
      return;
    }
    const setHeader = response.setHeader.bind(response);
    response.setHeader = (name, value) => {
      const poorer = String(value)
        .replace("'wasm-unsafe-eval'", '')
        .replace(/worker-src [^;]+/, "worker-src 'none'");
      return setHeader(name, name === 'Content-Security-Policy' ? poorer : value);
    };
    site.emit('request', request, response);
  });
}

/**
 * Enters a text into `/yours/`, or retries with `null`, and returns the kind of answer and the
 * alert.
 */
async function analyzeText(text: string | null): Promise<{ shown: string | null; alert: string }> {
  const find = <E extends HTMLElement>(selector: string) => document.querySelector<E>(selector);
  const until = async (holds: () => unknown) => {
    for (let i = 0; i < 400 && !holds(); i++) await new Promise((done) => setTimeout(done, 50));
  };
  const press = (words: string) => {
    const buttons = [...document.querySelectorAll('button')];
    buttons.find((button) => button.textContent!.includes(words))?.click();
  };
  await until(() => find('[data-answers]'));
  if (text === null) {
    press('Try again');
    await until(() => !find('[role=alert]'));
  } else {
    press('Change the text');
    await until(() => find('textarea'));
    const field = find<HTMLTextAreaElement>('textarea')!;
    field.value = text;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise((done) => setTimeout(done));
    if (find('[data-shown]')) return { shown: 'the answer to another text', alert: '' };
  }
  await until(() => find('[data-shown], [role=alert]'));
  return {
    shown: find('[data-shown]')?.dataset.shown ?? null,
    alert: find('[role=alert]')?.textContent ?? '',
  };
}

const getAnswerKind = async (): Promise<string | undefined> =>
  document.querySelector<HTMLElement>('[data-shown]')?.dataset.shown;

/** Checks that a press starts an embedded figure whose script has failed to load before. */
async function checkEmbedRetry(browser: BrowserDriver, origin: string): Promise<void> {
  const isShown = (selector: string): Promise<boolean> =>
    browser.evaluate(async (each) => document.querySelector(each) !== null, selector);
  failingPaths = /\.figure\./;
  await browser.open(`${origin}/embed/nat/two-cones/?f=3`);
  await expect.poll(() => isShown('#not-loaded')).toBe(true);
  failingPaths = null;
  await browser.evaluate(async () => document.body.click(), null);
  await expect.poll(() => isShown('[data-ready=true]')).toBe(true);
}

for (const [name, start] of Object.entries(browserLaunchers)) {
  test(`in ${name} an answer goes with its text, and a script that did not arrive is loaded later`, async () => {
    test.skip(start === null, `${name} is not installed.`);
    test.setTimeout(120_000);
    const [lsm, raft] = TEXT_KINDS;
    const site = createRestrictedSite().listen(0, '127.0.0.1');
    await once(site, 'listening');
    const { port } = site.address() as AddressInfo;
    const browser: BrowserDriver = await start!();
    try {
      await browser.open(`http://127.0.0.1:${port}/yours/`);
      expect(await browser.evaluate(analyzeText, raft!.sample)).toEqual({
        shown: 'raft',
        alert: '',
      });
      failingPaths = /Waits/;
      const failed = await browser.evaluate(analyzeText, lsm!.sample);
      expect(failed.shown).toBeNull();
      expect(failed.alert).toMatch(/\bload/);
      failingPaths = null;
      // Firefox fetches a script that failed only for a page that is loaded again.
      if (name === 'Firefox')
        await browser.evaluate(async () => setTimeout(() => location.reload()), null);
      else expect(await browser.evaluate(analyzeText, null)).toEqual({ shown: 'lsm', alert: '' });
      await expect
        .poll(() => browser.evaluate(getAnswerKind, null).catch(() => 'on its way'), {
          timeout: 30_000,
        })
        .toBe('lsm');
      if (name !== 'Firefox') await checkEmbedRetry(browser, `http://127.0.0.1:${port}`);
    } finally {
      await browser.close();
      site.close();
    }
  });
}

test('an outdated browser gets the text, and the versions that the figures need', async ({
  page,
}) => {
  await page.addInitScript(() => {
    CSS.supports = () => false;
  });
  for (const path of [
    '/',
    '/embed/nat/stun/?f=3',
    '/present/nat-traversal/',
    '/articles/nat-traversal/',
  ]) {
    await page.goto(path);
    const notice = page.getByRole('alert').filter({ hasText: mentions(17.5, 123, 128) });
    await expect(notice, path).toBeInViewport();
    await expect(page.locator('main svg, .figure, iframe').filter({ visible: true })).toHaveCount(
      0,
    );
  }
  await expect(page.locator('.passage').first()).toBeVisible();
  await expect(page.locator('.passage').filter({ visible: false })).toHaveCount(0);
});
