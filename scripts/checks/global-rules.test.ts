import { globSync, readFileSync } from 'node:fs';
import { type AST, parseCss } from 'svelte/compiler';
import { expect, test } from 'vitest';
import { listStyleSheets } from './style-sheets.ts';

/**
 * The styles of figures load on most pages, so a global rule such as `.marks {}` would restyle any
 * element of a page that happens to have that class. Each such rule therefore has to name one of a
 * figure's containers, and a page may not use those names for anything else.
 */

type Selector = AST.CSS.ComplexSelector;
type Part = AST.CSS.SimpleSelector;

const PAGES = /^src.(site|pages)\b/;
const CONTAINERS = 'figure figure-mount embed teaching stage picture panel gone'.split(' ');
/** Markup of the site that makes a container on purpose. */
const MADE_BY_PAGES = [
  'src/site/article/Figure.astro: figure-mount',
  'src/site/article/Poster.astro: stage',
  'src/site/article/ResultPicture.astro: stage',
  'src/site/article/guests.ts: figure-mount',
  'src/site/campaign/CampaignLevel.svelte: figure-mount',
  'src/site/layouts/Embed.astro: embed',
];

const listArguments = (part: Part) => ('args' in part && part.args?.children) || [];
const isPseudoClass = (part: Part, ...names: string[]) =>
  part.type === 'PseudoClassSelector' && names.includes(part.name);

/** Tests whether a part matches only a container or, in a component, one of its own elements. */
function isConfining(part: Part, isScoped: boolean): boolean {
  if (isPseudoClass(part, 'global')) return listArguments(part).some((s) => isConfined(s, false));
  if (isPseudoClass(part, 'is', 'where', 'has'))
    return listArguments(part).every((selector) => isConfined(selector, isScoped));
  if (part.type === 'IdSelector' && part.name === 'simulator') return true;
  if (part.type === 'ClassSelector' && CONTAINERS.includes(part.name)) return true;
  return isScoped && !part.type.startsWith('Pseudo');
}

/** In a component, Svelte confines every compound selector that has no `:global()`. */
const isConfined = (selector: Selector, isScoped: boolean): boolean =>
  selector.children.some(
    ({ selectors }) =>
      (isScoped && !selectors.some((part) => isPseudoClass(part, 'global'))) ||
      selectors.some((part) => isConfining(part, isScoped)),
  );

/** Lists the selectors whose declarations can reach an element outside a figure. */
function listLeaks(
  css: string,
  isScoped: boolean,
  nodes: AST.CSS.Block['children'] = parseCss(css).children,
  outer: readonly string[] = [],
): readonly string[] {
  return nodes.flatMap((node) => {
    if (node.type === 'Declaration') return outer;
    const inner = node.block?.children ?? [];
    if (node.type !== 'Rule')
      return node.name === 'keyframes' ? [] : listLeaks(css, isScoped, inner, outer);
    const open = node.prelude.children.filter((selector) => !isConfined(selector, isScoped));
    const texts = open.map(({ start, end }) => css.slice(start, end));
    return open.length === 0 ? [] : [...new Set(listLeaks(css, isScoped, inner, texts))];
  });
}

test.each([
  ['.marks, .figure .a { top: 0 }', false, ['.marks']],
  ['@media print { .a { .b { top: 0 } } }', false, ['.b']],
  [
    ':is(.figure, .a) b, .a:not(.figure) { top: 0 }',
    false,
    [':is(.figure, .a) b', '.a:not(.figure)'],
  ],
  [':where(.figure) { .a { top: 0 } }', false, []],
  [':global(.a .b)::after, ::after { top: 0 }', true, [':global(.a .b)::after']],
  ['.a :global(.b), :global(.a):has(.b) { top: 0 }', true, []],
  [':global(.a) { .b { top: 0 } }', true, []],
])('in %s (component: %s), these selectors reach a page: %j', (css, isScoped, expected) => {
  expect(listLeaks(css, isScoped)).toEqual(expected);
});

test('each global rule of a figure names one of its containers', () => {
  const leaks = listStyleSheets()
    .filter(([path]) => !PAGES.test(path))
    .flatMap(([path, css]) =>
      listLeaks(css, !path.endsWith('.css')).map((selector) => `${path}: ${selector}`),
    );
  expect(leaks).toEqual([]);
});

test('a page does not use the class of a container for another element', () => {
  const classes = /\bclass(?:Name|:list)?(?:=|: | = )(?:"(.*?)"|'(.*?)'|\{(.*?)\})/gs;
  const found = globSync('src/{site,pages}/**/*.{astro,svelte,ts}')
    .filter((path) => !path.endsWith('.test.ts'))
    .flatMap((path) =>
      Array.from(readFileSync(path, 'utf8').matchAll(classes), (match) => match.slice(1).join(' '))
        .flatMap((names) => names.split(/[^\w.-]+/))
        .filter((name) => CONTAINERS.includes(name))
        .map((name) => `${path.replaceAll('\\', '/')}: ${name}`),
    );
  expect([...new Set(found)].toSorted()).toEqual(MADE_BY_PAGES);
});
