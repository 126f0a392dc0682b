/**
 * Keeps the text of a search or filter field in the fragment, as `#q=…`. Unlike a query string, a
 * fragment is sent neither on a reload nor as a referrer.
 */

const parseQuery = (part: string): string | null => new URLSearchParams(part.slice(1)).get('q');

export const formatQueryFragment = (query: string): string => `#q=${encodeURIComponent(query)}`;

/** Returns the query of the current history entry, or `null`. Links with `?q=` open too. */
export const readQuery = (): string | null =>
  parseQuery(location.hash) ?? parseQuery(location.search) ?? history.state?.query ?? null;

/** Stores a query in the history entry and, if `isInAddress`, in the fragment. Removes any `?q=`. */
export function saveQuery(query: string, isInAddress: boolean = true): void {
  const anchor = parseQuery(location.hash) === null ? location.hash : '';
  const fragment = query && isInAddress ? formatQueryFragment(query) : anchor;
  history.replaceState({ query }, '', location.pathname + fragment);
}

/** Calls `show` after Back, Forward or an edit of the fragment. */
export function followQuery(getShown: () => string, show: (query: string) => void): void {
  addEventListener('popstate', () => {
    const query = readQuery();
    // A link to an anchor makes an entry for the same query.
    if (query === null && location.hash) history.replaceState({ query: getShown() }, '');
    else show(query ?? '');
  });
}
