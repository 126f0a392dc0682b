import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Catalog } from '#site/search/catalog.ts';
import { type SearchIndex, search } from '#site/search/results.ts';
import { expect, test as isolatedTest, sharedPageTest as test } from '../support/site.ts';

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

test('results are definition, article, piece, and at most four figures', async ({ page }) => {
  await page.goto('/search/');
  await page.getByRole('searchbox').fill('two-phase commit');
  await expect(page.getByRole('heading', { name: 'Figures' })).toBeVisible();
  await expect(page).toHaveURL(/\?q=two-phase%20commit$/);
  const links = await page
    .locator('.results a')
    .evaluateAll((all) => all.map((link) => link.getAttribute('href')));
  const kinds = links.map((href) => (href!.includes('#term-') ? 'term' : href!.split('/')[1]));
  expect(kinds.join(' ')).toMatch(/^(term )+(articles )+(pieces )+embed( embed){0,3}$/);
  await page.goto('/search/?q=tombstone');
  await page.getByRole('link', { name: /^Tombstones/ }).click();
  await expect(page).toHaveURL(/causal-trees-vs-fugue\/#/);
});

test('a misspelt, a partly matched and an unknown query are told apart', async ({ page }) => {
  await page.goto('/search/?q=split+brian');
  await expect(page.getByText('The nearest is split brain.')).toBeVisible();
  await expect(page.getByRole('link', { name: 'Who may lead?' })).toBeVisible();
  await page.getByRole('searchbox').fill('our zebra was charged twice');
  await expect(page.getByText(/^A partial match.*“zebra”/)).toBeVisible();
  await page.getByRole('searchbox').fill('xyzzyx');
  await expect(page.getByText('Nothing here says “xyzzyx”')).toBeVisible();
});

isolatedTest('a sentence on /yours/ gets pages, and is in no request', async ({ page }) => {
  const urls: string[] = [];
  page.context().on('request', (request) => urls.push(request.url()));
  await page.goto('/yours/');
  const field = page.getByRole('textbox', { name: 'What your system printed' });
  const matches = page.getByRole('region', { name: 'Pages about it' });
  expect(urls.join()).not.toMatch(/pagefind|search-catalog/);
  // The grammar of Raft's moves matches the second text, and must not judge it.
  for (const text of ['our writes were lost after a failover', 'leader election']) {
    await field.fill(text);
    await expect(matches).toContainText('For a verdict on your own case', { timeout: 15_000 });
    await expect(matches.getByRole('link').first()).toHaveAttribute('href', '/articles/raft/');
  }
  await field.fill('a customer was charged twice');
  await expect(page.getByText('Read as A handler, 1 line', { exact: true })).toBeVisible();
  await expect(matches.getByRole('link').first()).toHaveAttribute('href', /exactly-once/);
  expect([...urls, page.url()].join()).not.toMatch(/failover|election|customer/);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('the search page leads to the glossary and the articles', async ({ page }) => {
    await page.goto('/search/');
    for (const href of ['/glossary/', '/articles/'])
      await expect(page.locator(`main a[href="${href}"]`)).toBeVisible();
  });
});
