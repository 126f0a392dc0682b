import { init, parse } from 'es-module-lexer';
import { inlineFonts } from '../fonts.ts';

/**
 * Packs a figure's page into one HTML file that runs offline. Scripts become data URLs in an import
 * map, since browsers load no modules from `file:` URLs.
 */

const REMOVED_ELEMENTS = 'script[src], template, link:not([rel=canonical])';

async function fetchOrThrow(path: string): Promise<Response> {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path} could not be fetched: ${response.status}.`);
  return response;
}

/** Chunks that are omitted: other figures, their recorded runs, and the exporters. */
const EXCLUDED_CHUNKS = /\.figure\.|\.recorded\.|offline-page|powerpoint/;

const getFileName = (path: string): string => path.split('/').at(-1)!;
const getSpecifier = (path: string): string => `lockstep/${getFileName(path)}`;
/** Returns the figure name with which the file name of a chunk begins. */
const getFigureName = (path: string): string => getFileName(path).split('.')[0]!;

/** Encodes a script as a data URL with minimal escaping, which is a quarter smaller than Base64. */
const toDataUrl = (source: string): string =>
  `data:text/javascript;charset=utf-8,${source.trimEnd().replace(/[%#\t\r\n]/g, encodeURIComponent)}`;

/**
 * Fetches a script with its transitive imports, omitting figures other than `figures`. Returns the
 * sources by path, with imports rewritten by `getSpecifier`.
 */
async function collectScripts(
  entry: string,
  figures: readonly string[],
): Promise<Map<string, string>> {
  const sources = new Map<string, string>();
  const add = async (path: string): Promise<void> => {
    if (sources.has(path)) return;
    sources.set(path, '');
    const source = await (await fetchOrThrow(path)).text();
    const pieces: string[] = [];
    const imported: string[] = [];
    let from = 0;
    for (const { s, e } of parse(source)[0]) {
      // A dynamic import holds its quotes, and a static one does not.
      const [, quote, file] = /^([`'"]?)(\.?\/[^`'"]+)\1$/.exec(source.slice(s, e)) ?? [];
      if (!file) continue;
      const target = new URL(file, new URL(path, location.href)).pathname;
      if (EXCLUDED_CHUNKS.test(target) && !figures.includes(getFigureName(target))) continue;
      pieces.push(source.slice(from, s), `${quote}${getSpecifier(target)}${quote}`);
      from = e;
      imported.push(target);
    }
    sources.set(path, pieces.join('') + source.slice(from));
    await Promise.all(imported.map(add));
  };
  await add(entry);
  return sources;
}

/**
 * Creates the offline file for a URL with its state. `figures` names those that the page loads only
 * for that state. Throws an `Error` that names a file which could not be fetched.
 */
export async function createOfflinePage(url: URL, figures: readonly string[] = []): Promise<Blob> {
  await init;
  const html = await (await fetchOrThrow(url.pathname)).text();
  const page = new DOMParser().parseFromString(html, 'text/html');
  const entry = page.querySelector('script[src]')!.getAttribute('src')!;
  const preloads = page.querySelector<HTMLTemplateElement>('template#later')?.content;
  const links = preloads?.querySelectorAll('link') ?? [];
  const pageFigures = Array.from(links, (link) => getFigureName(link.getAttribute('href')!));
  const scripts = await collectScripts(entry, [...pageFigures, ...figures]);
  const imports: Record<string, string> = {};
  for (const [path, source] of scripts) {
    imports[getSpecifier(path)] = toDataUrl(source);
  }
  for (const style of page.querySelectorAll('style')) {
    style.textContent = await inlineFonts(style.textContent!);
  }
  for (const element of page.querySelectorAll(REMOVED_ELEMENTS)) element.remove();
  for (const link of page.querySelectorAll('a[href^="/"]')) {
    link.setAttribute('href', new URL(link.getAttribute('href')!, url).href);
  }
  page.documentElement.dataset.address = url.href;
  const map = Object.assign(page.createElement('script'), { type: 'importmap' });
  // Escaping keeps an embedded end tag from closing the import map.
  map.textContent = JSON.stringify({ imports }).replaceAll('<', '\\u003c');
  const start = Object.assign(page.createElement('script'), { type: 'module' });
  start.textContent = `import '${getSpecifier(entry)}';`;
  page.body.append(map, start);
  return new Blob([`<!doctype html>\n${page.documentElement.outerHTML}`], { type: 'text/html' });
}
