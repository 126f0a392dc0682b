import type { Request } from '@playwright/test';
import {
  expect,
  holdScripts,
  test as isolatedTest,
  sharedPageTest as test,
} from '../support/site.ts';

/** A page's first search loads the index, and the text of the best pages. */
const FIRST_SEARCH_TIMEOUT = { timeout: 15_000 };
const MAX_SEARCH_FILES = 40;

test('results are definitions, the exact title, other pages, and at most four figures', async ({
  page,
}) => {
  const indexAllowed = Promise.withResolvers<void>();
  await page.route('**/search-catalog.json', async (route) => {
    await indexAllowed.promise;
    await route.continue();
  });
  const files: string[] = [];
  const countFile = (request: Request) => files.push(request.url());
  page.context().on('request', countFile);
  const release = await holdScripts(page);
  await page.goto('/search/', { waitUntil: 'commit' });
  const output = page.locator('#search .output');
  await expect(output).toBeEmpty();
  await page.getByRole('textbox').fill('two-phase commit');
  release();
  await expect(output).not.toBeEmpty();
  await expect(page).toHaveURL('/search/#q=two-phase%20commit');
  const pendingMessage = (await output.textContent())!;
  indexAllowed.resolve();
  await expect(page.getByRole('heading', { name: 'Figures' })).toBeVisible(FIRST_SEARCH_TIMEOUT);
  await expect(output).not.toContainText(pendingMessage);
  await expect(page.locator('#search [aria-live]')).toHaveText(/^[1-9]\d* results\.$/);
  page.context().off('request', countFile);
  const indexFiles = files.filter((url) => /pagefind|search-catalog/.test(url));
  expect(indexFiles.filter((url) => url.includes('/fragment/')).length).toBeGreaterThan(0);
  expect(indexFiles.length).toBeLessThanOrEqual(MAX_SEARCH_FILES);
  const links = await page
    .locator('.results a')
    .evaluateAll((all) => all.map((link) => link.getAttribute('href')));
  const kinds = links.map((href) => (href!.includes('#term-') ? 'term' : href!.split('/')[1]));
  // The piece of this title is first. Articles that it outscores clearly follow the other pieces.
  expect(kinds.join(' ')).toMatch(
    /^(term )+pieces (articles )*(pieces )*(articles )*embed( embed){0,3}$/,
  );
  await page.goto('/search/#q=tombstone');
  await page.locator('.places a[href*="causal-trees"]', { hasText: /^Tombstones/ }).click();
  await expect(page).toHaveURL(/causal-trees-vs-fugue\/#/);
});

test('misspelt, partly matched and unknown queries are told apart, and are in no request', async ({
  page,
}) => {
  await page.goto('/search/?q=split+brian');
  await expect(page.locator('.note b')).toHaveText('split brain', FIRST_SEARCH_TIMEOUT);
  await expect(page.getByRole('link', { name: 'Leader election', exact: true })).toBeVisible();
  const sent: string[] = [];
  const noteRequest = (request: Request) =>
    sent.push(`${request.url()} ${request.headers().referer}`);
  page.context().on('request', noteRequest);
  const field = page.getByRole('textbox');
  await field.fill('our zebra was charged twice');
  await expect(page.locator('.note')).toContainText('“zebra”');
  await expect(page.locator('.results a').first()).toBeVisible();
  await page.reload();
  await expect(page.locator('.note')).toContainText('“zebra”', FIRST_SEARCH_TIMEOUT);
  page.context().off('request', noteRequest);
  expect(sent.join()).toContain('/search/');
  expect(sent.filter((request) => /brian|zebra/.test(request))).toEqual([]);

  await page.goto('/search/#q=xyzzyx');
  await expect(page.getByText('“xyzzyx”')).toBeVisible();
  await expect(page.locator('.results a')).toHaveCount(0);
  await page.goBack();
  await expect(field).toHaveValue(/zebra/);
  await page.goForward();
  await expect(field).toHaveValue('xyzzyx');
  await page.getByRole('link', { name: /^Skip/ }).press('Enter');
  await page.reload();
  await expect(field).toHaveValue('xyzzyx');
});

isolatedTest('a sentence on /yours/ gets pages, and is in no request', async ({ page }) => {
  const urls: string[] = [];
  page.context().on('request', (request) => urls.push(request.url()));
  await page.goto('/yours/');
  const field = page.getByRole('textbox', { name: 'What your system printed' });
  const matches = page.getByRole('region', { name: 'Related pages' });
  expect(urls.join()).not.toMatch(/pagefind|search-catalog/);
  // The grammar of Raft's moves matches the second text, and must not judge it.
  for (const [text, article] of [
    ['our writes were lost after a failover', '/articles/replication/'],
    ['leader election', '/articles/raft/'],
  ] as const) {
    await field.fill(text);
    await expect(matches).toBeVisible(FIRST_SEARCH_TIMEOUT);
    await expect(page.locator('[data-shown]')).toHaveCount(0);
    await expect(matches.getByRole('link').first()).toHaveAttribute('href', article);
  }
  await field.fill('a customer was charged twice');
  await expect(page.locator('[data-shown]')).toHaveCount(1);
  await expect(matches.getByRole('link').first()).toHaveAttribute('href', /exactly-once/);
  expect([...urls, page.url()].join()).not.toMatch(/failover|election|customer/);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('the search page leads to the glossary and the articles', async ({ page }) => {
    const files: string[] = [];
    const countFile = (request: Request) => files.push(request.url());
    page.context().on('request', countFile);
    await page.goto('/search/');
    for (const href of ['/glossary/', '/articles/'])
      await expect(page.locator(`main a[href="${href}"]`)).toBeVisible();
  });
});

test('a term leads to where it is explained, and one press leads back from a jump within the page', async ({
  page,
}) => {
  await page.goto('/glossary/');
  await page.getByRole('link', { name: 'memtable', exact: true }).click();
  await expect(page.locator('dfn#term-memtable')).toBeInViewport();
  const back = page.getByRole('button', { name: 'Back to where you were' });
  await expect(back, 'the browser’s Back leads to another page').toBeHidden();
  const address = page.url();
  await page.locator('.article p a[href^="#"]:not(.figure *)').first().click();
  await expect(page.locator('.contents').getByRole('button', { name: 'Back to' })).toBeInViewport();
  await back.click();
  await expect(page).toHaveURL(address);
  await expect(back).toBeHidden();
});
