import { readFileSync } from 'node:fs';
import { brotliCompressSync, constants } from 'node:zlib';
import type { Page, Request } from '@playwright/test';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { getSimulatorPath } from '#core/topic.ts';
import { getBuiltFile } from '../support/built-site.ts';
import { findPiecesIn, measurePieceScripts } from '../support/piece-scripts.ts';
import { articles, loadDefaultRun, sitePages } from '../support/runs.ts';
import { expect, test } from '../support/site.ts';

/** Limits after Brotli compression. `npm run lighthouse` measures the time until a figure runs. */
const MAX_HTML_BYTES = 150_000;
const MAX_EARLY_SCRIPT_BYTES = 140_000;
/** Limit on the scripts that load before the first paint. */
const MAX_FIRST_SCRIPT_BYTES = 12_000;
/** Each is a request, which competes with the fonts for HTTP/1.1's six connections. */
const MAX_FIRST_SCRIPTS_OF_ARTICLE = 6;
const FIRST_SCRIPT_URL = /(?:rel="modulepreload" href|type="module" src)="([^"]+)"/g;

const simulators = topics.flatMap(({ id, simulator }) => (simulator ? getSimulatorPath(id) : []));

/** Compression at the best quality is slow, and only needed where a quick one exceeds the limit. */
function expectSmaller(text: string, limit: number, path: string): void {
  const quick = brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } });
  expect((quick.length < limit ? quick : brotliCompressSync(text)).length, path).toBeLessThan(
    limit,
  );
}

/** Joins scripts by name, since the order of requests varies and would change the compressed size. */
const readScripts = (paths: Iterable<string>): string =>
  [...paths]
    .sort()
    .map((path) => readFileSync(getBuiltFile(path), 'utf8'))
    .join('\n');

/** Opens a page, and returns its HTML and the source of all scripts that it loads. */
async function loadPage(page: Page, path: string): Promise<{ html: string; scripts: string }> {
  // The previous page may still be prefetching.
  await page.goto('about:blank');
  const files = new Set<string>();
  // A figure in a frame is a page of its own.
  const collect = (request: Request) => {
    const { pathname } = new URL(request.url());
    if (request.frame() === page.mainFrame() && pathname.endsWith('.js')) files.add(pathname);
  };
  page.on('request', collect);
  const html = await (await page.goto(path, { waitUntil: 'networkidle' }))!.text();
  // The network can be idle before the opening figure has asked for its scripts.
  if ([...articles, ...simulators].includes(path))
    await expect.poll(() => [...files].join()).toContain('/libraries.');
  page.off('request', collect);
  return { html, scripts: readScripts(files) };
}

test('a page is light, and brings the scripts of its first figure alone before another is near', async ({
  page,
}) => {
  // Nothing is ever near here.
  await page.addInitScript(() => {
    IntersectionObserver.prototype.observe = () => {};
  });
  const { path: embed } = await loadDefaultRun();
  for (const path of [...sitePages, embed]) {
    const { html, scripts } = await loadPage(page, path);
    expectSmaller(html, MAX_HTML_BYTES, path);
    expectSmaller(scripts, MAX_EARLY_SCRIPT_BYTES, path);
    if (![...articles, '/', embed].includes(path)) continue;
    const first = [...html.matchAll(FIRST_SCRIPT_URL)].map(([, file]) => file!);
    expect(first.length, path).toBeGreaterThan(0);
    if (articles.includes(path))
      expect(first.length, path).toBeLessThanOrEqual(MAX_FIRST_SCRIPTS_OF_ARTICLE);
    expectSmaller(readScripts(first), MAX_FIRST_SCRIPT_BYTES, path);
  }
});

test('every simulator is light', async ({ page }) => {
  await page.addInitScript(() => {
    IntersectionObserver.prototype.observe = () => {};
  });
  for (const path of simulators) {
    const { html, scripts } = await loadPage(page, path);
    expectSmaller(html, MAX_HTML_BYTES, path);
    expectSmaller(scripts, MAX_EARLY_SCRIPT_BYTES, path);
  }
});

test('the heaviest piece and the heaviest game of a piece are light, and load no other piece', async ({
  page,
}) => {
  await page.addInitScript(() =>
    addEventListener('load', () => dispatchEvent(new Event('pointermove'))),
  );
  const byWeight = pieces
    .map((piece) => ({ ...piece, length: measurePieceScripts(piece.id) }))
    .sort((a, b) => b.length - a.length);
  const [heaviest, withGame] = [byWeight[0]!, byWeight.find(({ games }) => games.length > 0)!];
  for (const [id, path] of [
    [heaviest.id, `/pieces/${heaviest.id}/`],
    [withGame.id, `/play/pieces/${withGame.games[0]!.id}/`],
  ] as const) {
    const { html, scripts } = await loadPage(page, path);
    await expect(page.locator('[data-ready], [data-running]').first()).toBeVisible();
    expectSmaller(html, MAX_HTML_BYTES, path);
    expectSmaller(scripts, MAX_EARLY_SCRIPT_BYTES, path);
    expect(findPiecesIn(scripts), path).toEqual([id]);
  }
});
