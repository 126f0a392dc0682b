import type { Page } from '@playwright/test';
import { listPrerenderedFrames, loadRun, scenarioPages, sitePages } from './runs.ts';
import { expect, sharedPageTest as test } from './site.ts';

/** Checks of the HTML as it is served, before any script runs. The site is crawled once for all. */

/** Runs in the page: fetches and parses everything that is reachable from some paths. */
async function crawl(roots: readonly string[]) {
  const inspect = async (path: string) => {
    const response = await fetch(path);
    const body = await response.text();
    const isHtml = response.headers.get('content-type')?.includes('html');
    const html = new DOMParser().parseFromString(isHtml ? body : '', 'text/html');
    const all = (selector: string) => [...html.querySelectorAll(selector)];
    const meta = (selector: string) => all(`meta[${selector}]`)[0]?.getAttribute('content') ?? '';
    const links = all('[href], [src]').flatMap((element) => {
      const target = element.getAttribute('href') ?? element.getAttribute('src')!;
      if (/^(https?:|data:|mailto:)/.test(target)) return [];
      const { pathname, hash } = new URL(target, response.url);
      const id = decodeURIComponent(hash.slice(1));
      return [{ path: pathname, id, pointsToFrame: element.hasAttribute('data-points') }];
    });
    return {
      status: response.status,
      links,
      ids: all('[id]').map(({ id }) => id),
      title: html.title,
      lang: html.documentElement.lang,
      headingCount: all('h1').length,
      canonical: all('link[rel=canonical]')[0]?.getAttribute('href') ?? '',
      description: meta('name=description'),
      preview: [meta('property="og:title"'), meta('property="og:description"')],
      caption: all('#figure .caption .words')[0]?.textContent ?? '',
      shapeCounts: all('#figure .stage svg.picture').map(
        (picture) => picture.querySelectorAll('rect, path, circle, text').length,
      ),
    };
  };
  const resources: Record<string, Awaited<ReturnType<typeof inspect>>> = {};
  const paths = new Set(roots);
  for (const path of paths) {
    resources[path] = await inspect(path);
    for (const link of resources[path].links) paths.add(link.path);
  }
  return resources;
}

async function inspectSite(page: Page) {
  const runs = await Promise.all(
    scenarioPages.map(({ topic, scenario }) => loadRun(topic, scenario)),
  );
  const frames = runs.flatMap((run) =>
    listPrerenderedFrames(run).map(([path, frame]) => ({ path, caption: run.captionAt(frame) })),
  );
  await page.goto('/about/');
  const roots = ['/', '/404.html', ...frames.map(({ path }) => path)];
  return { frames, resources: await page.evaluate(crawl, roots) };
}

let site: Awaited<ReturnType<typeof inspectSite>>;
test.describe.configure({ mode: 'default', timeout: 240_000 });
test.beforeEach(async ({ page, pageErrors }) => {
  // The first test reports missing files, with the pages that link to them.
  pageErrors.allow(/404/);
  site ??= await inspectSite(page);
});

const allLinks = () =>
  Object.entries(site.resources).flatMap(([source, { links }]) =>
    links.map((link) => ({ source, ...link })),
  );
const isDrawn = (path: string) => {
  const { shapeCounts } = site.resources[path]!;
  return shapeCounts.length > 0 && Math.min(...shapeCounts) > 3;
};

test('every link, picture, script and style of every page exists', () => {
  const broken = allLinks().filter(({ path, id }) => {
    const { status, ids } = site.resources[path]!;
    return status >= 400 || (id !== '' && !ids.includes(id));
  });
  expect(broken).toEqual([]);
  expect(sitePages.filter((path) => site.resources[path]?.status !== 200)).toEqual([]);
});

test('every pointing sentence links to a rendered frame', () => {
  const pointers = allLinks().filter(({ pointsToFrame }) => pointsToFrame);
  expect(pointers).not.toEqual([]);
  expect(pointers.filter(({ path }) => !isDrawn(path))).toEqual([]);
});

test('every labelled frame is rendered with its caption', () => {
  const normalize = (text: string) => text.replace(/\s+/g, ' ').trim();
  const { frames, resources } = site;
  expect(frames.map(({ path }) => [path, normalize(resources[path]!.caption)])).toEqual(
    frames.map(({ path, caption }) => [path, normalize(caption)]),
  );
  expect(frames.filter(({ path }) => !isDrawn(path))).toEqual([]);
});

test('each page has its own title, description, canonical address and preview', () => {
  const paths = [...sitePages, ...scenarioPages.map(({ path }) => path)];
  for (const path of paths) {
    expect(site.resources[path], path).toMatchObject({
      lang: 'en',
      headingCount: 1,
      description: expect.stringMatching(/.{31}/),
      canonical: expect.stringMatching(`^https://[^/]+${path}$`),
      preview: [expect.stringMatching(/./), expect.stringMatching(/./)],
    });
  }
  expect(new Set(paths.map((path) => site.resources[path]!.title)).size).toBe(paths.length);
});
