import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { HTMLElement, parse } from 'node-html-parser';
import type { MountData } from '#site/article/start-figure.ts';

/** Reference from a page to a file of the site. */
interface Link {
  readonly path: string;
  /** Fragment without `#`; empty if there is none. */
  readonly id: string;
}

/** Sentence or button that points to a frame of a figure in its page. */
interface Pointer {
  readonly figureId: string;
  readonly scenario: string | undefined;
  /** Path of the frame's own page; `undefined` for a button. */
  readonly path: string | undefined;
}

/** Contents of a built page before any script runs. Other files have empty values. */
export interface BuiltPage {
  readonly links: readonly Link[];
  readonly pointers: readonly Pointer[];
  readonly mounts: readonly MountData[];
  readonly ids: readonly string[];
  readonly title: string;
  readonly lang: string;
  readonly headingCount: number;
  /** Levels of all headings, in the order of the document. */
  readonly headingLevels: readonly number[];
  /** HTML of the headings and links that have no text for a screen reader. */
  readonly unnamedElements: readonly string[];
  readonly canonical: string;
  /** `content` of the `meta` elements, by `name` or `property`. */
  readonly meta: Readonly<Record<string, string>>;
  /** Attributes of the oEmbed discovery links. */
  readonly oembedLinks: readonly Readonly<Record<string, string>>[];
  /** Caption of an embed page's figure. */
  readonly caption: string;
  /** Number of shapes in each picture of an embed page's figure. */
  readonly shapeCounts: readonly number[];
}

/** Returns the file in `dist` that a static host serves for a path. */
export const getBuiltFile = (path: string): string =>
  join('dist', decodeURIComponent(path).replace(/\/$/, '/index.html'));

/** Elements whose content is not parsed. By default `pre` and `noscript` are among them. */
const RAW_TEXT_ELEMENTS = { script: false, style: false };

/** Tests whether an element has a label, or text that is not hidden from screen readers. */
function hasName(element: HTMLElement): boolean {
  if (['aria-label', 'alt', 'title'].some((name) => element.getAttribute(name)?.trim()))
    return true;
  return element.childNodes.some((child) =>
    child instanceof HTMLElement
      ? child.getAttribute('aria-hidden') !== 'true' && hasName(child)
      : child.text.trim() !== '',
  );
}

function readPage(path: string): BuiltPage {
  const file = getBuiltFile(path);
  const source = file.endsWith('.html') ? readFileSync(file, 'utf8') : '';
  const html = parse(source, { blockTextElements: RAW_TEXT_ELEMENTS });
  const elements = html.getElementsByTagName('*');
  const withTag = (tag: string) => elements.filter(({ rawTagName }) => rawTagName === tag);
  const attributes = elements
    .filter(({ rawAttrs }) => /\b(?:href|src|id|content|data-points|data-mount)=/.test(rawAttrs))
    .map((element) => element.attributes);
  const figure = elements.find(({ id }) => id === 'figure');
  const headings = elements.filter(({ rawTagName }) => /^h[1-6]$/.test(rawTagName));
  const anchors = withTag('a').filter((anchor) => anchor.hasAttribute('href'));
  return {
    links: attributes.flatMap(({ href, src }) => {
      const target = href ?? src;
      if (target === undefined || /^(https?:|data:|mailto:)/.test(target)) return [];
      const { pathname, hash } = new URL(target, `http://localhost${path}`);
      return [{ path: pathname, id: decodeURIComponent(hash.slice(1)) }];
    }),
    pointers: attributes.flatMap(({ 'data-points': figureId, 'data-scenario': scenario, href }) =>
      figureId ? [{ figureId, scenario, path: href?.split('?')[0] }] : [],
    ),
    mounts: attributes.flatMap(({ 'data-mount': json }) => (json ? [JSON.parse(json)] : [])),
    ids: attributes.flatMap(({ id }) => id ?? []),
    title: withTag('title')[0]?.text ?? '',
    lang: withTag('html')[0]?.getAttribute('lang') ?? '',
    headingCount: withTag('h1').length,
    headingLevels: headings.map(({ rawTagName }) => Number(rawTagName[1])),
    unnamedElements: [...headings, ...anchors]
      .filter((element) => !hasName(element) && !element.closest('[hidden], [aria-hidden=true]'))
      .map(({ outerHTML }) => outerHTML.slice(0, 120)),
    canonical: attributes.find(({ rel }) => rel === 'canonical')?.href ?? '',
    meta: Object.fromEntries(
      withTag('meta').map(({ attributes: own }) => [own.name ?? own.property, own.content]),
    ),
    oembedLinks: attributes.filter(({ type }) => type === 'application/json+oembed'),
    caption: figure?.querySelector('.caption .words')?.text ?? '',
    shapeCounts: (figure?.querySelectorAll('.stage svg.picture') ?? []).map(
      (picture) =>
        picture.querySelectorAll('rect, path, circle, text').length +
        // The Paxos board, the CRDT trees and FLP's tables are HTML over their pictures.
        picture.parentNode!.querySelectorAll('.paxos-board .square, .tree-panel, .lemma-table td')
          .length,
    ),
  };
}

/** Reads every existing file that is reachable from some paths. */
export function crawl(roots: readonly string[]): ReadonlyMap<string, BuiltPage> {
  const pages = new Map<string, BuiltPage>();
  const paths = new Set(roots);
  for (const path of paths) {
    if (!existsSync(getBuiltFile(path))) continue;
    const page = readPage(path);
    pages.set(path, page);
    for (const link of page.links) paths.add(link.path);
  }
  return pages;
}
