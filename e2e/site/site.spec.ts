import { articles, sitePages } from '../support/runs.ts';
import { expect, sharedPageTest, test } from '../support/site.ts';

sharedPageTest(
  'an address that is not there says so with the site’s own page',
  async ({ page, pageErrors }) => {
    pageErrors.allow(/404/);
    const answer = await page.goto('/no/such/page/');
    expect(answer?.status()).toBe(404);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expect(page.locator('a[href="/"]').first()).toBeVisible();
    await expect(page.locator('meta[name=robots]')).toHaveAttribute('content', 'noindex');
  },
);

sharedPageTest(
  'the feed and the sitemap are well formed and hold every article',
  async ({ page, request }) => {
    await page.goto('/about/');
    const read = async (path: string) => {
      const answer = await request.get(path);
      expect(answer.status(), path).toBe(200);
      return page.evaluate(
        (text) => {
          const xml = new DOMParser().parseFromString(text, 'application/xml');
          const texts = (name: string) =>
            [...xml.getElementsByTagName(name)].map((e) => e.textContent!);
          return {
            malformed: xml.querySelector('parsererror')?.textContent ?? null,
            root: xml.documentElement.nodeName,
            links: [...texts('link'), ...texts('loc')].map((t) => new URL(t).pathname),
            titles: texts('title'),
            dates: texts('pubDate'),
          };
        },
        await answer.text(),
      );
    };
    const feed = await read('/rss.xml');
    expect(feed).toMatchObject({ malformed: null, root: 'rss' });
    for (const path of articles) expect(feed.links).toContain(path);
    expect(feed.titles.length).toBe(feed.links.length);
    for (const date of feed.dates) expect(Number.isNaN(Date.parse(date))).toBe(false);
    const index = await read('/sitemap-index.xml');
    expect(index.malformed).toBeNull();
    const map = await read(index.links[0]!);
    expect(map).toMatchObject({ malformed: null, root: 'urlset' });
    for (const path of sitePages) expect(map.links).toContain(path);
    for (const path of ['/follow/', '/pieces/', '/search/']) expect(map.links).not.toContain(path);
    expect(map.links.some((path) => path.startsWith('/embed/') || path.includes('404'))).toBe(
      false,
    );
  },
);

test('the theme goes round, is kept, and is there before the first paint', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light' });
  await page.goto('/');
  const background = () =>
    page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  const light = await background();
  await page.emulateMedia({ colorScheme: 'dark' });
  const dark = await background();
  expect(dark).not.toBe(light);
  await page.getByRole('button', { name: 'Theme: automatic' }).click();
  expect(await background()).toBe(light);
  await page.getByRole('button', { name: 'Theme: light' }).click();
  await page.emulateMedia({ colorScheme: 'light' });
  expect(await background()).toBe(dark);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');

  // Whatever is painted first has the kept theme already: it is set while the head is read.
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      if (!document.body) return;
      Object.assign(window, { themeAtBody: document.documentElement.dataset.theme ?? 'none' });
      observer.disconnect();
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto('/about/');
  expect(
    await page.evaluate(() => (window as unknown as { themeAtBody: string }).themeAtBody),
  ).toBe('dark');
  await page.getByRole('button', { name: 'Theme: dark' }).click();
  await expect(page.locator('html')).not.toHaveAttribute('data-theme');
  expect(await page.evaluate(() => localStorage.getItem('theme'))).toBeNull();
});
