import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { importFile } from '#core/testing/import-file.ts';
import type { Topic } from '#core/topic.ts';
import { groupAddresses } from '../addresses.ts';
import { buildSite, type Mount, parseMounts } from '../built-site.ts';

/** Names that change with each build, and files that are for the host. */
const INTERNAL = /^\/(_|pagefind\/)/;
/** Pictures on the site that a page or an oEmbed file names. A release may draw them after the build. */
const PICTURE = /(?:og:image" content|"thumbnail_url"\s*:\s*)=?\s*"https?:\/\/[^/"]+(\/[^"]+)"/g;
/** Elements that links point at: headings, sections, explained terms, and the home page's list. */
const TARGET = /<(?:h[1-6]|section|dfn|ul)\b[^>]* id="([^"]+)"/g;

/** Figures of a page that have the Share panel, from which links to their runs come. */
const parseFigures = (html: string): readonly Mount[] =>
  parseMounts(html).filter(({ controls }) => controls === 'full');

/** IDs of the scenarios that each figure of a page can show, by the figures' ids. */
function listScenariosByFigure(
  figures: readonly Mount[],
  topics: readonly Topic[],
): Record<string, string> {
  const listScenarios = ({ topic, figure }: Mount) =>
    topics
      .find(({ id }) => id === topic)!
      .scenarios.filter((scenario) => scenario.figures.includes(figure))
      .map(({ id }) => id)
      .join(' ');
  const groups = Map.groupBy(figures, listScenarios);
  return Object.fromEntries(
    [...groups].map(([scenarios, some]) => [some.map(({ id }) => id).join(' '), scenarios]),
  );
}

/** Reads the addresses of a release from its built site in `dist/`, which is built where it is absent. */
export async function record(checkout: string): Promise<unknown> {
  const root = buildSite(checkout);
  const files = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(root.length).replaceAll(sep, '/'))
    .filter((path) => !INTERNAL.test(path));
  const { topics }: { topics: readonly Topic[] } = await importFile(
    checkout,
    'src/catalog/topics.ts',
  );
  const addresses = new Set(files.map((path) => path.replace(/\/index\.html$/, '/')));
  const hashes: Record<string, string> = {};
  const runs: Record<string, Record<string, string>> = {};
  for (const path of files.filter((name) => /\.(html|json)$/.test(name)).toSorted()) {
    const text = readFileSync(join(root, path), 'utf8');
    for (const [, picture] of text.matchAll(PICTURE)) addresses.add(picture!);
    if (!path.endsWith('/index.html') || path.startsWith('/embed/')) continue;
    const page = path.replace('index.html', '');
    const figures = parseFigures(text);
    const targets = [...text.matchAll(TARGET)].map(([, id]) => id!);
    const ids = [...new Set([...targets, ...figures.map(({ id }) => id)])];
    if (ids.length > 0) hashes[page] = ids.join(' ');
    if (figures.length > 0) runs[page] = listScenariosByFigure(figures, topics);
  }
  return { addresses: groupAddresses([...addresses]), hashes, runs };
}
