import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Prefetcher, START_MODULES } from './prefetcher.ts';
import { QUIET_MS, Traffic } from './traffic.ts';

const MOUNT = '{&quot;topic&quot;:&quot;nat&quot;,&quot;figure&quot;:&quot;net&quot;}';
const FILES: Record<string, string> = {
  '/base/page/': `<script type="module" src="/src/a.astro?astro&amp;index=0"></script><div class="figure-mount" data-mount="${MOUNT}">`,
  '/base/src/a.astro?astro&index=0': `import '/base/src/b.ts'; import '/base/node_modules/c.js'; import('/base/src/lazy.ts');`,
  '/base/src/b.ts': `import '/base/src/a.astro?astro&index=0';`,
};

let server: Server;
let home: string;
let requested: string[];
let held: ServerResponse[];
let stop: AbortController;
let prefetcher: Prefetcher;

beforeEach(async () => {
  const traffic = new Traffic();
  [requested, held, stop] = [[], [], new AbortController()];
  server = createServer((request, response) => {
    traffic.track(request, response);
    requested.push(request.url!);
    if (request.url === '/base/slow') held.push(response);
    else response.writeHead(request.url! in FILES ? 200 : 404).end(FILES[request.url!]);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  home = `http://127.0.0.1:${(server.address() as AddressInfo).port}/base/`;
  prefetcher = new Prefetcher(home, traffic, stop.signal);
});
afterEach(() => server.close().closeAllConnections());

async function holdVisitor(signal: AbortSignal | null = null) {
  fetch(`${home}slow`, { signal }).catch(() => {});
  await vi.waitUntil(() => held.length > 0, { timeout: 30_000 });
}

test('a page brings its static imports and its first figure, each once', async () => {
  await prefetcher.fetchPage('/page/');
  await prefetcher.fetchPage('/page/');
  expect(requested.slice(0, 3)).toEqual(Object.keys(FILES));
  expect(requested).toContain('/base/src/topics/nat/figures/net.figure.ts');
  expect(requested.join()).not.toMatch(/lazy|node_modules/);
  expect(requested.length - new Set(requested).size).toBe(1);
});

test('nothing is requested while a visitor waits, or right afterwards', async () => {
  await holdVisitor();
  const page = prefetcher.fetchText('/page/');
  await sleep(QUIET_MS);
  expect(requested).toEqual(['/base/slow']);
  const answeredAt = performance.now();
  held[0]!.end();
  expect(await page).toBe(FILES['/base/page/']);
  expect(performance.now() - answeredAt).toBeGreaterThanOrEqual(QUIET_MS);
});

test('a visitor who gives up no longer holds it', async () => {
  const visitor = new AbortController();
  await holdVisitor(visitor.signal);
  visitor.abort();
  expect(await prefetcher.fetchText('/missing')).toBeNull();
});

test('it ends with the server', async () => {
  await holdVisitor();
  const page = prefetcher.fetchPage('/page/');
  stop.abort();
  await expect(page).rejects.toThrow(/abort/i);
});

test('the modules that start a figure exist, since a failed request is ignored', () => {
  expect(START_MODULES.filter((path) => !existsSync(`.${path}`))).toEqual([]);
});
