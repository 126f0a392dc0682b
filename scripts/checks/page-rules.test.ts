import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/**
 * Rules that the browser tests, on localhost and without extensions, would miss. Plain HTTP has no
 * `navigator.clipboard`, and Dark Reader makes a figure's labels unreadable.
 */

const sources = globSync('src/**/*.{ts,svelte,astro}', { exclude: ['**/*.test.ts'] }).map(
  (path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }),
);

test('only copyText writes to the clipboard', () => {
  const access = /\.clipboard\b|\bClipboardItem\b|execCommand\(\s*'(copy|cut)'/;
  const paths = sources.filter(({ text }) => access.test(text)).map(({ path }) => path);
  expect(paths).toEqual(['src/player/browser/clipboard.ts']);
});

test('each HTML document keeps Dark Reader from recolouring its figures', () => {
  const documents = sources.filter(({ text }) => /<!doctype html>/i.test(text));
  expect(documents.length).toBeGreaterThan(0);
  const unlocked = documents.filter(({ text }) => !text.includes('<meta name="darkreader-lock"'));
  expect(unlocked.map(({ path }) => path)).toEqual([]);
});
