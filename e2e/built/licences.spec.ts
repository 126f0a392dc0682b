import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from '@playwright/test';
import { listPackages, parseNotices } from '#player/offline/licences.ts';
import { BROWSER_IMPORTS } from '#scripts/dev/browser-imports.ts';
import { getBuiltFile } from '../support/built-site.ts';

const readNotices = () => parseNotices(readFileSync(getBuiltFile('/licences.txt'), 'utf8'));
const listBuilt = (pattern: string) => globSync(`${getBuiltFile('/_astro')}/${pattern}`);
const findNotice = (name: string) =>
  [...readNotices()].find(([id]) => id.startsWith(`${name}@`))?.[1];

test('every package in a built script or worker has a notice with its terms', () => {
  const notices = readNotices();
  const scripts = listBuilt('*.js').map((path) => [path, readFileSync(path, 'utf8')] as const);
  for (const id of new Set(scripts.flatMap(([, code]) => listPackages(code))))
    expect(notices.get(id), id).toMatch(/copyright|Mozilla Public License/i);
  // Each worker talks to its page through Comlink.
  const workers = scripts.filter(([path]) => /\.worker-/.test(path));
  expect(workers.length).toBeGreaterThan(0);
  for (const [path, code] of workers) expect(listPackages(code).join(), path).toContain('comlink@');
});

test('the libraries that the source imports, the search and each built font have a notice', () => {
  const imported = BROWSER_IMPORTS.map((path) => /^(@[^/]+\/)?[^/]+/.exec(path)![0]);
  const fonts = listBuilt('*.woff2').map((path) => {
    const name = basename(path).split('.')[0];
    const [source] = globSync(`node_modules/@fontsource*/*/files/${name}.woff2`);
    return source!.split(/[\\/]/).slice(1, 3).join('/');
  });
  expect(fonts).toHaveLength(4);
  for (const name of [...imported, ...fonts, 'svelte', 'pagefind', 'pako', 'internmap'])
    expect(findNotice(name), name).toBeDefined();
  expect(findNotice('mediabunny')).toContain('https://github.com/Vanilagy/mediabunny');
});
