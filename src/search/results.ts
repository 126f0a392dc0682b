/** Subset of a Pagefind result: https://pagefind.app/docs/api/ */
export interface PagefindResult {
  readonly url: string;
  readonly meta: { readonly title?: string };
  readonly excerpt: string;
  readonly sub_results: readonly { title: string; url: string; excerpt: string }[];
}

export interface Hit {
  readonly title: string;
  readonly url: string;
  /** HTML whose only elements are `mark`s around the matches. */
  readonly excerpt: string;
}

/** Hits in text pages, grouped by page, and hits in figures. */
export interface SearchResults {
  readonly texts: readonly { readonly title: string; readonly hits: readonly Hit[] }[];
  readonly figures: readonly Hit[];
}

const MAX_HITS_PER_PAGE = 3;
const MAX_FIGURES = 12;

const MIN_PREFIX_LENGTH = 3;
/** Rejects Pagefind's fallback matches, which may share only the first letter with the query. */
function matchesQuery(excerpt: string, query: string): boolean {
  const queryWords = query.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const marked = [...excerpt.matchAll(/<mark>[^<\p{L}\p{N}]*([^<]+)/gu)];
  return queryWords.some((word) =>
    marked.some(([, match]) => match!.toLowerCase().startsWith(word.slice(0, MIN_PREFIX_LENGTH))),
  );
}

/** Groups results into text pages and figures, keeping the best frame of each scenario. */
export function groupResults(pages: readonly PagefindResult[], query: string): SearchResults {
  const figures = new Map<string, Hit>();
  const texts = [];
  for (const { url, meta, excerpt, sub_results } of pages) {
    if (!matchesQuery(excerpt, query)) continue;
    const title = meta.title ?? url;
    const run = /^\/embed\/[^/]+\/[^/]+\//.exec(url)?.[0];
    if (run === undefined) texts.push({ title, hits: sub_results.slice(0, MAX_HITS_PER_PAGE) });
    else if (!figures.has(run)) figures.set(run, { title, url, excerpt });
  }
  return { texts, figures: [...figures.values()].slice(0, MAX_FIGURES) };
}
