import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { parse } from 'node-html-parser';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { getScenario, getSimulatorPath, type Topic } from '#core/topic.ts';
import { parseMounts } from '../../compat/built-site.ts';
import type { FigureScenario } from '../../compat/recorders/figure-scenarios.ts';
import { groupEntries, listEntries } from '../../compat/records.ts';
import { parseRedirects, resolveRedirect } from '../../src/cli/server/redirects-file.ts';
import { getBuiltFile } from '../support/built-site.ts';
import { resolveLink } from '../support/released-link.ts';
import { loadRun } from '../support/runs.ts';
import { browserlessTest, expect, sharedPageTest as test } from '../support/site.ts';

const textAt = (address: string) => readFileSync(getBuiltFile(address), 'utf8');
const redirects = parseRedirects(textAt('/_redirects'));

/** Describes how the response to a released URL is wrong; `null` if it is right. */
function findFault(address: string): string | null {
  const moved = resolveRedirect(redirects, address);
  // Cloudflare Pages follows a redirect even where there is a file.
  if (moved && existsSync(getBuiltFile(address))) return 'a redirect hides the file';
  const found = moved ?? address;
  if (!existsSync(getBuiltFile(found))) return 'nothing is there';
  const [, kind, topic, scenario] = /^\/(\w+)\/([\w-]+)\/([\w-]+)/.exec(address) ?? [];
  if (kind === 'posters' && found !== `/cards/${topic}/${scenario}.png`) return `leads to ${found}`;
  const shown = `${topic}/${scenario}`;
  if (kind === 'oembed' && topic !== 'articles')
    return textAt(found).includes(`/embed/${shown}/`) ? null : `is not about ${shown}`;
  if (kind !== 'embed' || !scenario) return null;
  const { topic: own, scenario: id } = parseMounts(textAt(found))[0]!;
  return shown === `${own}/${id}` ? null : `shows ${own}/${id}`;
}

/** An article, and then perhaps another page, on a busy machine. */
const NAVIGATION_TIMEOUT = { timeout: 20_000 };

/** Returns the topic that lists the scenarios of an article's, a simulator's or a piece's page. */
function getTopic(page: string): Topic {
  const piece = pieces.find(({ id }) => page === `/pieces/${id}/`);
  return topics.find(
    ({ id, article }) =>
      id === piece?.listedIn || [`/articles/${article}/`, getSimulatorPath(id)].includes(page),
  )!;
}

const pairs = listEntries<FigureScenario>('figure-scenarios').map(([, page, pair]) => ({
  page,
  ...pair,
}));

browserlessTest('every released address is answered with what it stood for', () => {
  const addresses = listEntries('addresses').map(([, address]) => address);
  expect(addresses.length).toBeGreaterThan(1000);
  const faults = addresses.map((address) => [address, findFault(address)] as const);
  expect(faults.filter(([, fault]) => fault !== null)).toEqual([]);
});

browserlessTest('every released hash is an element of its page', () => {
  const gone = [...groupEntries<string>('anchors')].flatMap(([page, entries]) => {
    const html = textAt(page);
    return entries
      .map(([, , id]) => id)
      .filter((id) => html.split(` id="${id}"`).length !== 2)
      .map((id) => `${page}#${id}`);
  });
  expect(gone).toEqual([]);
});

browserlessTest(
  'every scenario that a released figure could show is found from its page',
  async () => {
    const faults: string[] = [];
    for (const [page, own] of Map.groupBy(pairs, (pair) => pair.page)) {
      const html = parse(textAt(page));
      for (const { figure, scenario } of own) {
        const link = `${page}?figure=${figure}&scenario=${scenario}&v=1&f=0`;
        const found = await resolveLink(html, link);
        if (found !== `${getTopic(page).id}/${scenario}`) faults.push(`${link}: ${found}`);
      }
    }
    expect(faults).toEqual([]);
  },
);

/** A figure that has a successor, two whose scenario only its own page can show, and one returned. */
const KINDS = ['walls two-firewalls', 'typing shopping-lists', 'bytes answer', 'cube cube-commit'];
const links = pairs.filter(
  ({ figure, scenario }) => THOROUGH || KINDS.includes(`${figure} ${scenario}`),
);

for (const { page: path, figure, scenario } of links) {
  test(`${path}#${figure} opens ${scenario}, whichever figure shows it today`, async ({ page }) => {
    const topic = getTopic(path);
    const run = await loadRun(topic, getScenario(topic, scenario));
    const frame = Math.min(3, run.last);
    const search = `v=1&f=${frame}&theme=dark`;
    await page.goto(`${path}?figure=${figure}&scenario=${scenario}&${search}#${figure}`);
    const shown = page.locator(`.figure[data-ready][data-frame="${frame}"] .words`);
    await expect(shown.getByText(run.captionAt(frame), { exact: true })).toBeInViewport(
      NAVIGATION_TIMEOUT,
    );
    const address = new URL(page.url());
    if (address.pathname !== path) expect(address.search).toBe(`?${search}`);
  });
}

test('a link to an unknown run shows a notice, and opens no other run', async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/404/);
  const unknown = [
    ['/articles/causal-trees-vs-fugue/?figure=typing&scenario=nonsense&v=1&f=3#typing', 'nonsense'],
    ['/articles/nat-traversal/?figure=nowhere&v=1&f=5#nowhere', 'nowhere'],
  ] as const;
  for (const [link, name] of unknown) {
    await page.goto(link);
    const notice = page.getByRole('alert').filter({ hasText: `“${name}”` });
    await expect(notice).toBeVisible();
    const [, frame] = /&f=(\d+)/.exec(link)!;
    await expect(page.locator(`.figure[data-frame="${frame}"][data-ready]`)).toHaveCount(0);
  }
});

test('an old picture is answered with a new one', async ({ page }) => {
  const answer = await page.request.get('/posters/nat/two-cones/dies.dark.png');
  expect(new URL(answer.url()).pathname).toBe('/cards/nat/two-cones.png');
  expect(answer.headers()['content-type']).toBe('image/png');
});

browserlessTest('every picture that the site names is there', () => {
  const site = new URL(/<link rel="canonical" href="([^"]+)"/.exec(textAt('/'))![1]!).origin;
  const named = new RegExp(`["'](?:${site})?(/[^"'\\s]+\\.(?:png|svg|jpg|gif))["']`, 'g');
  const pictures = new Map<string, string>();
  for (const file of readdirSync('dist', { recursive: true, encoding: 'utf8' })) {
    if (!/\.(html|json|xml)$/.test(file)) continue;
    for (const [, picture] of textAt(`/${file}`).matchAll(named)) pictures.set(picture!, file);
  }
  expect(pictures.size).toBeGreaterThan(topics.length);
  expect([...pictures].filter(([picture]) => !existsSync(getBuiltFile(picture)))).toEqual([]);
});
