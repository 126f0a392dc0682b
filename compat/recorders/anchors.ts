import { parseLinkedFigures, readPages } from '../built-site.ts';
import type { Item } from '../records.ts';

/** Elements that links point at: headings, sections, explained terms, and the home page's list. */
const TARGET = /<(?:h[1-6]|section|dfn|ul)\b[^>]* id="([^"]+)"/g;

/** Records each ID that a link may point at, under the path of its page. */
export const record = async (checkout: string): Promise<readonly Item<string>[]> =>
  readPages(checkout).flatMap(({ path, html }) => {
    const targets = Array.from(html.matchAll(TARGET), ([, id]) => id!);
    const figures = parseLinkedFigures(html).map(({ id }) => id);
    return [...new Set([...targets, ...figures])].map((id) => [path, id] as const);
  });
