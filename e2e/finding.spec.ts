import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { articles, galleries, scenarioPages } from './runs.ts';
import { expect, sharedPageTest as test } from './site.ts';

const readBuiltPage = (path: string) => readFileSync(join('dist', path, 'index.html'), 'utf8');

/** Search terms, by the slug of the article that has to contain them. */
const SEARCH_TERMS = {
  'lsm-compaction': ['LSM compaction', 'write amplification', 'write-ahead log', 'tombstones'],
  'paxos-board-game': ['Paxos', 'quorum', 'Multi-Paxos', 'Raft'],
  'causal-trees-vs-fugue': ['CRDT', 'Fugue', 'Yjs', 'Automerge'],
  'flp-bivalence': ['FLP', 'impossibility of consensus', 'two-phase commit'],
  'nat-traversal': ['NAT traversal', 'hole punching', 'STUN', 'TURN', 'ICE', 'symmetric NAT'],
};

test('words that people search for stand where search engines look', () => {
  for (const [article, words] of Object.entries(SEARCH_TERMS)) {
    const html = readBuiltPage(`articles/${article}`);
    const places = html.matchAll(
      /<title>([^<]+)|name="description" content="([^"]+)|<h[123][^>]*>([^<]+)|<nav class="contents"[\s\S]*?<\/nav>/g,
    );
    const text = [...places].map(([all]) => all.replaceAll(/<[^>]+>/g, ' ')).join(' ');
    for (const word of words) expect(text.toLowerCase(), article).toContain(word.toLowerCase());
  }
});

test('a link to any page shows a picture elsewhere', () => {
  const paths = ['', 'about', 'glossary', 'play', 'proofs', ...articles, ...galleries];
  for (const path of [...paths, scenarioPages[0]!.path]) {
    expect(readBuiltPage(path), path).toMatch(/property="og:image" content="https:[^"]+\.png"/);
  }
  const { topic, scenario, path } = scenarioPages[0]!;
  expect(readBuiltPage(path)).toContain(`/cards/${topic.id}/${scenario.id}.png"`);
});

test('the search finds places in articles, figures and terms', async ({ page }) => {
  await page.goto('/search/');
  const field = page.getByRole('searchbox');
  await field.fill('hole punching');
  await expect(page.getByRole('heading', { name: /^NAT traversal/ })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Figures' })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Glossary' })).toBeVisible();
  await expect(page).toHaveURL(/\?q=hole%20punching$/);
  await field.fill('xyzzyx');
  await expect(page.getByText('Nothing here says “xyzzyx”')).toBeVisible();
  await page.goto('/search/?q=tombstone');
  await page.getByRole('link', { name: /^Tombstones/ }).click();
  await expect(page).toHaveURL(/causal-trees-vs-fugue\/#/);
});

test('a term leads to where it is explained, and one press leads back', async ({ page }) => {
  await page.goto('/glossary/');
  await page.getByRole('link', { name: 'memtable' }).click();
  await expect(page.locator('dfn#term-memtable')).toBeInViewport();
  await page.getByRole('button', { name: 'Back to where you were' }).click();
  await expect(page).toHaveURL(/\/glossary\/$/);
  await page.goto(articles[0]!);
  await expect(page.getByRole('button', { name: 'Back to where you were' })).toBeHidden();
});
