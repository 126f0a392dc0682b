import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { close, createIndex, type HTMLFile, type IndexFile } from 'pagefind';
import type { TextTable } from '#site/search/full-text.ts';

/** Parts of a figure that are not indexed, which leaves its name and caption. */
const EXCLUDED_IN_FIGURES = [
  '.stage',
  '.figure > header',
  '.figure footer',
  '.panel',
  '.sheet',
  '.prompt',
  '.pending',
  '.step-by',
  '.caption .position',
  '.legend',
  '.figure button',
  '.figure summary',
];
const EXCLUDED_IN_PAGES = [
  '.article .figure-mount',
  '.contents',
  '.next',
  '.stamp',
  'noscript',
  'h2.visually-hidden',
  'small',
];

const TITLE = /<h1[^>]*>(.*?)<\/h1>/s;
const CAPTION = /<p class="words[^>]*>(.*?)<\/p>/s;
const NOINDEX = '<meta name="robots" content="noindex"';
/** Pagefind's own search boxes, which the site does not use. */
const UNUSED_FILE = /^pagefind-(.*ui|highlight)\./;

/** Contents of the files under `/pagefind/`, by their path there. */
export type IndexFiles = ReadonlyMap<string, Uint8Array | string>;

/** Wraps HTML in a page that Pagefind indexes whole. */
export const createRecord = (html: string, isFigure = false): string =>
  `<html lang="en"><main data-pagefind-body${isFigure ? ' data-pagefind-filter="kind:figure"' : ''}>${html}</main></html>`;

/**
 * Returns the record of the scenario whose embed pages are in `folder`: its title and the caption
 * of each page. The ID of a paragraph is the frame's label.
 */
function createScenarioRecord(folder: string): string {
  const read = (file: string, pattern: RegExp): string =>
    pattern.exec(readFileSync(join(folder, file), 'utf8'))?.[1] ?? '';
  const frames = globSync('*/index.html', { cwd: folder })
    .toSorted()
    .map((file) => `<p id="${dirname(file)}">${read(file, CAPTION)}</p>`);
  const opening = `<h1>${read('index.html', TITLE)}</h1><p>${read('index.html', CAPTION)}</p>`;
  return createRecord(opening + frames.join(''), true);
}

/** Lists the pages of text in an index. Pagefind has no API for this, so its fragments are read. */
function createTextTable(files: readonly IndexFile[]): TextTable {
  const entries = files
    .filter(({ path }) => path.endsWith('.pf_fragment'))
    .flatMap(({ path, content }) => {
      const text = gunzipSync(content).toString();
      const { url, word_count, filters } = JSON.parse(text.slice(text.indexOf('{')));
      return filters.kind ? [] : [[basename(path, '.pf_fragment'), { url, length: word_count }]];
    });
  return Object.fromEntries(entries);
}

/** Awaits a response of Pagefind, and throws the errors that it reports. */
async function check<Response extends { readonly errors: readonly string[] }>(
  pending: Promise<Response>,
): Promise<Response> {
  const response = await pending;
  if (response.errors.length > 0)
    throw new Error(`The search index could not be built: ${response.errors.join('; ')}`);
  return response;
}

/** Indexes pages with Pagefind. */
export async function createIndexFiles(pages: Iterable<HTMLFile>): Promise<IndexFiles> {
  const excludeSelectors = [...EXCLUDED_IN_FIGURES, ...EXCLUDED_IN_PAGES];
  const index = (await check(createIndex({ excludeSelectors }))).index!;
  for (const page of pages) await check(index.addHTMLFile(page));
  const { files } = await check(index.getFiles());
  await index.deleteIndex();
  const used = files.filter(({ path }) => !UNUSED_FILE.test(path));
  return new Map<string, Uint8Array | string>([
    ...used.map(({ path, content }) => [path.replaceAll('\\', '/'), content] as const),
    ['texts.json', JSON.stringify(createTextTable(files))],
  ]);
}

/** Reads the pages of text and the scenarios of the site that is built in `root`. */
function* readBuiltPages(root: string): Generator<HTMLFile> {
  for (const file of globSync('**/index.html', { cwd: root, exclude: ['embed'] }).toSorted()) {
    const content = readFileSync(join(root, file), 'utf8');
    if (content.includes('data-pagefind-body')) yield { sourcePath: file, content };
  }
  for (const file of globSync('embed/*/*/index.html', { cwd: root }).toSorted()) {
    if (readFileSync(join(root, file), 'utf8').includes(NOINDEX)) continue;
    yield { sourcePath: file, content: createScenarioRecord(join(root, dirname(file))) };
  }
}

/** Writes the index that the search page reads, after the pages are built. */
export function searchIndex(): AstroIntegration {
  return {
    name: 'search-index',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const root = fileURLToPath(dir);
        const files = await createIndexFiles(readBuiltPages(root)).finally(close);
        for (const [path, content] of files) {
          const target = join(root, 'pagefind', path);
          mkdirSync(dirname(target), { recursive: true });
          writeFileSync(target, content);
        }
        logger.info(`The index has ${files.size} files.`);
      },
    },
  };
}
