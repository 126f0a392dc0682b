import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { importFile } from '#core/testing/import-file.ts';
import { allArticles } from '#site/content/articles.ts';
import { isTitleOf } from '#site/search/catalog.ts';
import { isAbout } from '#site/search/coverage.ts';
import { type SearchIndex, search } from '#site/search/results.ts';
import { parseTerms } from '#site/search/terms.ts';

/** Sentences, with the page that has to come first. */
const SENTENCES = {
  'our writes were lost after a failover': '/articles/replication/',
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
async function openWholeIndex(baseURL: string): Promise<SearchIndex> {
  const pagefind = await importFile('dist/pagefind/pagefind.js');
  await pagefind.options({ basePath: new URL('/pagefind/', baseURL).href, baseUrl: '/' });
  const read = (file: string) => JSON.parse(readFileSync(join('dist', file), 'utf8'));
  return { catalog: read('search-catalog.json'), pagefind, texts: read('pagefind/texts.json') };
}

/** Leaves out all articles but the topics' main ones, since a new one may rightly rank first. */
async function openIndex(baseURL: string): Promise<SearchIndex> {
  const index = await openWholeIndex(baseURL);
  const others = allArticles
    .filter(({ mainOf }) => !mainOf)
    .map(({ slug }) => `/articles/${slug}/`);
  const isKept = (href: string): boolean => !others.some((path) => href.startsWith(path));
  const pages = index.catalog.pages.filter(({ url }) => isKept(url));
  const definitions = index.catalog.definitions.filter(({ href }) => isKept(href));
  return { ...index, catalog: { ...index.catalog, pages, definitions } };
}

test('every article is in the catalogue of the search and in its full text', async ({
  baseURL,
}) => {
  const { catalog, texts } = await openWholeIndex(baseURL!);
  const paths = allArticles.map(({ slug }) => `/articles/${slug}/`);
  for (const pages of [catalog.pages, Object.values(texts)])
    expect(pages.map(({ url }) => url)).toEqual(expect.arrayContaining(paths));
});

test('each search word finds its page, behind no page that lacks it', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  const { pages } = index.catalog;
  expect(pages.length).toBeGreaterThanOrEqual(20);
  // The number of searches grows with the number of pages.
  test.setTimeout(pages.length * 2_000);
  const faults: object[] = [];
  for (const { url, words } of pages)
    for (const word of words) {
      const owners = pages
        .filter((page) => page.words.includes(word) || isTitleOf(page, parseTerms(word)))
        .map((page) => page.url);
      const { pages: hits, correction, missingWords, isCovered } = await search(index, word);
      const urls = hits.map((page) => page.url);
      const isFound = urls.includes(url) && owners.includes(urls[0]!);
      if (!isFound || !isCovered || correction !== null || missingWords.length > 0)
        faults.push({ word, url, urls, correction, missingWords });
    }
  expect(faults).toEqual([]);
});

test('a page’s name finds that page first, and its definition before others', async ({
  baseURL,
}) => {
  const index = await openIndex(baseURL!);
  for (const { name, url } of index.catalog.pages)
    if (name) expect.soft((await search(index, name)).pages[0]?.url, name).toBe(url);
  const { definitions } = await search(index, 'two-phase commit');
  expect(definitions[0]!.href).toContain('/pieces/two-phase-commit/');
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

test('tools are found by name, and a topic’s name finds its article first', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  const firstPages = {
    powerpoint: '/slides/',
    'embed a figure in my slides': '/slides/',
    'lsm simulator': '/simulators/lsm/',
    'write a consensus protocol': '/simulators/flp/write/',
    'cache invalidation': '/pieces/cache-invalidation/',
    ACID: '/articles/isolation-levels/',
    serializability: '/articles/isolation-levels/',
    linearizable: '/pieces/linearizable/',
    'waits-for graph': '/pieces/two-phase-locking/',
    ARIES: '/pieces/wal-recovery/',
    'RPC timeout': '/pieces/two-generals/',
    NTP: '/pieces/clock-skew/',
    'total order broadcast': '/pieces/broadcast/',
    paxos: '/articles/paxos-board-game/',
    'NAT traversal': '/articles/nat-traversal/',
    TrueTime: '/pieces/truetime/',
    Spanner: '/pieces/truetime/',
    'hybrid logical clock': '/pieces/truetime/',
    PBFT: '/pieces/byzantine/',
    saga: '/pieces/saga/',
    '2PL': '/pieces/two-phase-locking/',
    'LSM compaction': '/articles/lsm-compaction/',
    'replication lag': '/articles/replication/',
    'split brain': '/articles/replication/',
    'read your writes': '/articles/replication/',
    'CAP theorem': '/articles/replication/',
    'consistent hashing': '/pieces/hash-ring/',
    sharding: '/pieces/hash-ring/',
    'eventual consistency': '/pieces/quorums/',
    Dynamo: '/pieces/quorums/',
    'sync engine': '/articles/sync-engines/',
    'optimistic update': '/articles/sync-engines/',
  };
  for (const [query, url] of Object.entries(firstPages))
    expect((await search(index, query)).pages[0]?.url, query).toBe(url);
});

test('a term without a page is not corrected, and names the nearest page', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  const { pages, definitions, uncovered } = index.catalog;
  const explained = [
    ...pages.flatMap(({ words }) => words),
    ...definitions.map(({ term }) => term),
  ].map((phrase) => phrase.toLowerCase());
  expect(uncovered.filter(({ term }) => explained.includes(term.toLowerCase()))).toEqual([]);
  const terms = ['HotStuff', 'Percolator', 'PTP'];
  expect(uncovered.map(({ term }) => term)).toEqual(expect.arrayContaining(terms));
  for (const { term, nearest } of uncovered)
    expect.soft(await search(index, `what is ${term.toLowerCase()}?`)).toMatchObject({
      correction: null,
      isCovered: false,
      gap: { term },
      pages: [{ url: nearest }],
    });
  expect((await search(index, 'hazard pointers in Rust')).gap?.term).toBe('hazard pointer');
});

test('words that merely occur on a page neither cover a query nor correct it', async ({
  baseURL,
}) => {
  const index = await openIndex(baseURL!);
  for (const query of ['log repair tool', 'cache line size', 'interval tree', 'Pregel', 'BRIN'])
    expect
      .soft(await search(index, query), query)
      .toMatchObject({ isCovered: false, correction: null });
});

test('the result for a piece quotes the passage with the searched word', async ({ baseURL }) => {
  const { pages } = await search(await openIndex(baseURL!), 'vector clock');
  const { excerpt } = pages.find(({ url }) => url === '/pieces/clocks/')!;
  const matches = excerpt.filter(({ isMatch }) => isMatch).map(({ text }) => text);
  expect(matches.join(' ')).toMatch(/vector clock/i);
  expect(excerpt.length).toBeGreaterThan(10);
});

test('a figure’s result links to the frame whose caption has all words', async ({ baseURL }) => {
  const { figures } = await search(await openIndex(baseURL!), 'NAT drops probe');
  expect(figures.length).toBeGreaterThan(1);
  const scenarios = figures.map(({ url }) => url.split('/', 4).join('/'));
  expect(new Set(scenarios).size).toBe(figures.length);
  for (const { url, title, excerpt } of figures) {
    const html = readFileSync(join('dist', url, 'index.html'), 'utf8');
    const caption = /<p class="words[^>]*>(.*?)<\/p>/.exec(html)![1]!;
    for (const word of [/NAT/i, /drop/i, /prob/i]) expect(`${title} ${caption}`, url).toMatch(word);
    expect(caption, url).toContain(excerpt.find(({ isMatch }) => isMatch)!.text);
  }
});

/** Returns the text of a page from an anchor to the next heading, or all of it without an anchor. */
function readSection(url: string): string {
  const [path, id] = url.split('#');
  const html = readArticle(path!);
  const section = id
    ? html
        .split(/(?=<h[23]\b[^>]* id=)/)
        .find((part) => part.split('>')[0]!.includes(` id="${id}"`))!
    : html;
  return section.replaceAll(/<[^>]*>/g, '').toLowerCase();
}

const readArticle = (path: string): string =>
  /<article\b.*<\/article>/s.exec(readFileSync(join('dist', path, 'index.html'), 'utf8'))?.[0] ??
  '';

test('every identifier in inline code finds a page and a section that have it', async ({
  baseURL,
}) => {
  const index = await openWholeIndex(baseURL!);
  const sources = globSync(['content/*.mdx', 'src/pieces/*/*/*.mdx']);
  const names = new Set(
    sources
      .map((file) => readFileSync(file, 'utf8').replaceAll(/^---.*?^---|```.*?```/gms, ''))
      .flatMap((text) => text.match(/`[^`\n]+`/g) ?? [])
      .flatMap((code) => code.match(/(?<![\w.])[a-z_]\w*([.-]\w+)*/gi) ?? [])
      .filter((name) => /\w[_.-]\w|[a-z][A-Z]/.test(name)),
  );
  expect(names.size).toBeGreaterThan(200);
  test.setTimeout(names.size * 1_000);
  const faults: string[] = [];
  for (const name of names) {
    const { pages } = await search(index, name);
    // A page may declare the name as its subject, and spell it differently.
    const isDeclared = (page: (typeof pages)[number]): boolean =>
      index.catalog.pages.some((each) => each.url === page.url && isAbout(each, parseTerms(name)));
    const hasName = (url: string): boolean => readSection(url).includes(name.toLowerCase());
    const page = pages.find((each) => hasName(each.url) || !isDeclared(each));
    const urls = page?.places.length ? page.places.map(({ url }) => url) : [page?.url];
    if (!urls.every((url) => url && hasName(url))) faults.push(`${name}: ${urls.join(' ')}`);
  }
  expect(faults).toEqual([]);
});

test('a result opens at the subsection that matches', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  for (const [query, anchor] of [
    ['tailscale derp', '#derp-and-peer-relays'],
    ['flexible paxos', '#quorums-have-to-intersect'],
    ['pfsense static port', '#pfsense-opnsense-and-docker'],
    ['cgnat', '#carrier-grade-nat-and-port-mapping'],
  ]) {
    const { places } = (await search(index, query!)).pages[0]!;
    expect
      .soft(
        places.map(({ url }) => url.slice(url.indexOf('#'))),
        query,
      )
      .toContain(anchor);
  }
});

test('a misspelt word of a phrase is corrected', async ({ baseURL }) => {
  const index = await openIndex(baseURL!);
  for (const [query, correction] of [
    ['rocksdb compation', 'rocksdb compaction'],
    ['raft leader electon', 'raft leader election'],
  ])
    expect.soft(await search(index, query!)).toMatchObject({ correction, missingWords: [] });
});
