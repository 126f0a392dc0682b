import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { serveBuilt } from '../scripts/static-server.ts';
import { TEXT_KINDS } from '../src/yours/kinds.ts';
import { type Engine, engines } from './engines.ts';

/** Paths that do not arrive, as without a network or after a new release. */
let refused: RegExp | null = null;

/** The built site, whose pages may start no worker and no WebAssembly. */
function poorSite(): Server {
  const site = serveBuilt('dist');
  return createServer((request, response) => {
    if (refused?.test(request.url!)) {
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
 * Puts a text into the field of `/yours/`, or with `null` has the same one read again, and gives
 * what stands there then.
 */
async function read(text: string | null): Promise<{ shown: string | null; alert: string }> {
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

const shownKind = async (): Promise<string | undefined> =>
  document.querySelector<HTMLElement>('[data-shown]')?.dataset.shown;

for (const [name, start] of Object.entries(engines)) {
  test(`in ${name} an answer goes with its text, also where a script does not arrive`, async () => {
    test.skip(start === null, `${name} is not installed.`);
    test.setTimeout(120_000);
    const [lsm, raft] = TEXT_KINDS;
    const site = poorSite().listen(0, '127.0.0.1');
    await once(site, 'listening');
    const { port } = site.address() as AddressInfo;
    const browser: Engine = await start!();
    try {
      await browser.open(`http://127.0.0.1:${port}/yours/`);
      expect(await browser.ask(read, raft!.sample)).toEqual({ shown: 'raft', alert: '' });
      refused = /Waits/;
      const failed = await browser.ask(read, lsm!.sample);
      expect(failed.shown).toBeNull();
      expect(failed.alert).toContain('could not be loaded, so nothing was judged');
      refused = null;
      // Firefox fetches a script that failed only for a page that is loaded again.
      if (name === 'Firefox')
        await browser.ask(async () => setTimeout(() => location.reload()), null);
      else expect(await browser.ask(read, null)).toEqual({ shown: 'lsm', alert: '' });
      await expect
        .poll(() => browser.ask(shownKind, null).catch(() => 'on its way'), { timeout: 30_000 })
        .toBe('lsm');
    } finally {
      await browser.close();
      site.close();
    }
  });
}
