import { expect, test } from 'vitest';
import {
  addFigureScripts,
  addPrefetchLinks,
  addPreloadLinks,
  type Chunk,
  hoistStyles,
  splitParsing,
} from './optimize-html.ts';

const chunk = (fileName: string, module: string | null, ...imports: string[]): Chunk => ({
  fileName,
  facadeModuleId: module && `/site/src/${module}`,
  imports,
});
const chunks = [
  chunk('libraries.js', 'site/article/libraries.ts'),
  chunk('start.js', 'site/article/start-figure.ts', 'shared.js'),
  chunk('shared.js', null),
  chunk('map.js', 'topics/lsm/figures/KeyMap.figure.ts', 'engine.js', 'shared.js'),
  chunk('engine.js', null, 'shared.js'),
  chunk('board.js', 'topics/paxos/figures/Board.figure.ts', 'shared.js'),
];
const place = (topic: string, figure: string) =>
  `<div class="figure-mount not-content" data-mount="${JSON.stringify({ topic, figure }).replaceAll('"', '&#34;')}">`;

test('what the first figure needs is named once, right before it', () => {
  const [first, second] = [place('lsm', 'KeyMap'), place('paxos', 'Board')];
  const links = ['libraries.js', 'start.js', 'shared.js', 'map.js', 'engine.js']
    .map((file) => `<link rel="prefetch" href="/${file}">`)
    .join('');
  expect(addPrefetchLinks(`<p>Read.</p>${first}</div>${second}</div>`, chunks)).toBe(
    `<p>Read.</p><template id="later">${links}</template>${first}</div>${second}</div>`,
  );
});

test('a page without a figure stays as it is; a figure without a script stops the build', () => {
  expect(addPrefetchLinks('<p>Read.</p>', chunks)).toBe('<p>Read.</p>');
  expect(() => addPrefetchLinks(place('lsm', 'Merge'), chunks)).toThrow(
    'No script was built for /src/topics/lsm/figures/Merge.figure.ts.',
  );
});

test('styles of components stand in the head, in their order', () => {
  const style = (name: string) => `<style id="svelte-${name}">.${name} { color: red; }</style>`;
  expect(hoistStyles(`<head></head><p>${style('a')}A</p>${style('b')}<p>B</p>`)).toBe(
    `<head>${style('a')}${style('b')}</head><p>A</p><p>B</p>`,
  );
});

test('a style with a range query is moved too, and a repeated one only once', () => {
  const ranged = '<style id="svelte-a">@container (width < 560px) {\n.a {color:red}}</style>';
  const plain = '<style id="svelte-b">.b {color:red}</style>';
  expect(hoistStyles(`<head></head>${ranged}${plain}<p>A</p>${ranged}`)).toBe(
    `<head>${plain}${ranged}</head><p>A</p>`,
  );
});

test('what a script imports is fetched together with it', () => {
  const page = '<head></head><script type="module" src="/map.js"></script>';
  const links = ['engine.js', 'shared.js'].map(
    (file) => `<link rel="modulepreload" href="/${file}">`,
  );
  expect(addPreloadLinks(page, chunks)).toBe(page.replace('</head>', `${links.join('')}</head>`));
});

test('a figure or game names its script', () => {
  const withPiece = [...chunks, chunk('herd.js', 'pieces/consensus/herd/herd.figure.ts')];
  for (const attribute of ['data-mount', 'data-game']) {
    const html = place('pieces', 'herd').replace('data-mount', attribute);
    expect(addFigureScripts(html, withPiece)).toContain(' data-script="/herd.js"');
  }
  expect(addFigureScripts(place('lsm', 'KeyMap'), chunks)).toContain(' data-script="/map.js"');
  expect(addFigureScripts(place('nat', 'KeyMap'), chunks)).toBe(place('nat', 'KeyMap'));
});

test('a script follows each copy for print, outside the markup that is hydrated', () => {
  const copy = '<noscript class="key-frame">\n<svg></svg></noscript>';
  const mount = '<div class="figure-mount"><noscript>Text</noscript></div>';
  expect(splitParsing((copy + mount).repeat(2))).toBe(`${copy}<script></script>${mount}`.repeat(2));
});
