import { type Catalog, type CatalogPage, listPhrases } from './catalog.ts';
import { parseTerms, splitWords, type Term } from './terms.ts';

/** Term in a query that no page explains. */
export interface Gap {
  readonly term: string;
  readonly nearest: CatalogPage;
  /** Whether the query asks for nothing else. */
  readonly isWholeQuery: boolean;
}

/**
 * Tests whether a page declares that it is about a query: the title has all its terms, or the
 * query consists of the page's phrases. Words that merely occur on the page do not count.
 */
export function isAbout(page: CatalogPage, terms: readonly Term[]): boolean {
  const includesAll = (some: readonly Term[], wanted: readonly Term[]): boolean =>
    wanted.every(({ stem }) => some.some((term) => term.stem === stem));
  const phrases = [...page.words, ...page.sections.flatMap(listPhrases)]
    .map(parseTerms)
    .filter((phrase) => includesAll(terms, phrase));
  return includesAll([...parseTerms(`${page.title} ${page.name ?? ''}`), ...phrases.flat()], terms);
}

/** Only plurals are equated, because stems would equate “sharding” with a parity “shard”. */
const toKey = (text: string): string =>
  ` ${splitWords(text)
    .map((word) => word.replace(/(?<!ie)s$/, ''))
    .join(' ')} `;

/** Finds the longest term without a page in a query. */
export function findGap({ pages, uncovered }: Catalog, query: string): Gap | null {
  const key = toKey(query);
  const [found] = uncovered
    .filter(({ term }) => key.includes(toKey(term)))
    .sort((a, b) => b.term.length - a.term.length);
  if (!found) return null;
  return {
    term: found.term,
    nearest: pages.find(({ url }) => url === found.nearest)!,
    isWholeQuery: parseTerms(query).length === parseTerms(found.term).length,
  };
}
