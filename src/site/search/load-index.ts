import type { SearchIndex } from './results.ts';

/** Pagefind's module, which exists only in a built site. */
const PAGEFIND_PATH = '/pagefind/pagefind.js';

let index: Promise<SearchIndex> | null = null;

async function fetchIndex(): Promise<SearchIndex> {
  const [catalog, pagefind] = await Promise.all([
    fetch('/search-catalog.json').then((response) => response.json()),
    import(/* @vite-ignore */ PAGEFIND_PATH),
  ]);
  await pagefind.init();
  return { catalog, pagefind };
}

/** Loads the index once. A call after a failure tries again. */
export function loadIndex(): Promise<SearchIndex> {
  index ??= fetchIndex().catch((error: unknown) => {
    index = null;
    throw error;
  });
  return index;
}
