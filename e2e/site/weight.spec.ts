import { brotliCompressSync, constants } from 'node:zlib';
import type { Response } from '@playwright/test';
import { articles, loadDefaultRun, sitePages } from '../support/runs.ts';
import { expect, test } from '../support/site.ts';

/** Limits after Brotli compression. `npm run lighthouse` measures the time until a figure runs. */
const MAX_HTML_BYTES = 150_000;
const MAX_EARLY_SCRIPT_BYTES = 118_000;
/** Limit on the scripts that load before the first paint. */
const MAX_FIRST_SCRIPT_BYTES = 12_000;
const FIRST_SCRIPT_URL = /(?:rel="modulepreload" href|type="module" src)="([^"]+)"/g;

/** Compression at the best quality is slow, and only needed where a quick one exceeds the limit. */
function expectSmaller(text: string, limit: number, path: string): void {
  const quick = brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
  expect((quick.length < limit ? quick : brotliCompressSync(text)).length, path).toBeLessThan(
    limit,
  );
}

test('a page is light, and brings the scripts of its first figure alone before another is near', async ({
  page,
}) => {
  test.setTimeout(90_000);
  // Nothing is ever near here.
  await page.addInitScript(() => {
    IntersectionObserver.prototype.observe = () => {};
  });
  const { path: embed } = await loadDefaultRun();
  for (const path of [...sitePages, embed]) {
    const scripts = new Set<string>();
    // A figure in a frame is a page of its own.
    const collect = (answer: Response) => {
      const own = answer.frame() === page.mainFrame();
      const { pathname } = new URL(answer.url());
      if (own && pathname.endsWith('.js')) scripts.add(pathname);
    };
    page.on('response', collect);
    const html = await (await page.goto(path, { waitUntil: 'networkidle' }))!.text();
    page.off('response', collect);
    expectSmaller(html, MAX_HTML_BYTES, path);
    // Asked for again: a browser does not keep what it has run.
    const textOf = async (file: string) => (await page.request.get(file)).text();
    const fetchAll = async (some: Iterable<string>) =>
      (await Promise.all(Array.from(some, textOf))).join('\n');
    expectSmaller(await fetchAll(scripts), MAX_EARLY_SCRIPT_BYTES, path);
    if (![...articles, '/', embed].includes(path)) continue;
    const first = [...html.matchAll(FIRST_SCRIPT_URL)].map(([, file]) => file!);
    expect(first.length, path).toBeGreaterThan(0);
    expectSmaller(await fetchAll(first), MAX_FIRST_SCRIPT_BYTES, path);
  }
});
