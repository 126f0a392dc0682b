import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import type { Catalog } from '#site/search/catalog.ts';
import { type SearchIndex, search } from '#site/search/results.ts';

/** Sentences, with the page that has to come first. */
const SENTENCES = {
  'our writes were lost after a failover': '/articles/raft/',
  'a customer was charged twice': '/articles/exactly-once/',
  'my settings file was empty after a crash': '/articles/fsync-and-rename/',
  'service did not come back after the deploy': '/articles/overload-retry-storms/',
  'I want to understand consensus': '/articles/paxos-board-game/',
  'the disk keeps filling up although we deleted everything': '/articles/lsm-compaction/',
  'video call works at home but not on mobile data': '/articles/nat-traversal/',
  'two users booked the same room': '/articles/isolation-levels/',
  'we sold more tickets than we had': '/pieces/escrow/',
  'a prepared transaction is stuck and holds its locks': '/pieces/two-phase-commit/',
};

/** Opens the built index in Node, where hundreds of queries need no page. */
async function openIndex(baseURL: string): Promise<SearchIndex> {
  const pagefind = await import(resolve('dist/pagefind/pagefind.js'));
  await pagefind.options({ basePath: new URL('/pagefind/', baseURL).href, baseUrl: '/' });
  const catalog: Catalog = JSON.parse(readFileSync(join('dist', 'search-catalog.json'), 'utf8'));
  return { catalog, pagefind };
}

test('each search word finds its page, behind no page that lacks it', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  const { pages } = index.catalog;
  expect(pages.length).toBeGreaterThanOrEqual(20);
  for (const { url, words } of pages)
    for (const word of words) {
      const owners = pages.filter((page) => page.words.includes(word)).map((page) => page.url);
      const results = await search(index, word);
      const urls = results.pages.map((page) => page.url);
      expect(urls, word).toContain(url);
      expect(owners, word).toContain(urls[0]);
      expect(results, word).toMatchObject({ correction: null, missingWords: [] });
    }
});

test('sentences lead to their page first, and terms to their definition', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  for (const [sentence, url] of Object.entries(SENTENCES)) {
    const { definitions, pages } = await search(index, sentence);
    expect(definitions[0]?.href ?? pages[0]?.url, sentence).toContain(url);
  }
  for (const term of ['quorum', 'split brain', 'PreVote', 'ReadIndex', 'learner', 'no-op', 'fsync'])
    expect((await search(index, `what is ${term}?`)).definitions[0]?.term).toBe(term);
});
