import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { type HTMLElement, parse } from 'node-html-parser';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { formatCheckTitle } from '#pieces/kit/check.ts';
import { listRelatedPages } from '#site/navigation/related-pages.ts';
import { pageTable } from '#site/navigation/testing/load-pages.ts';
import { LEVELS } from '#topics/paxos/games/levels.ts';
import { type BuiltPage, crawl, getBuiltFile } from '../support/built-site.ts';
import {
  articles,
  listPrerenderedFrames,
  loadRun,
  scenarioPages,
  sitePages,
} from '../support/runs.ts';

/** Checks of the built HTML, without a browser. The site is crawled once for all. */

let frames: readonly { readonly path: string; readonly caption: string }[];
let pages: ReadonlyMap<string, BuiltPage>;

test.describe.configure({ mode: 'default' });
test.beforeAll(async () => {
  test.setTimeout(240_000);
  const runs = await Promise.all(
    scenarioPages.map(({ topic, scenario }) => loadRun(topic, scenario)),
  );
  frames = runs.flatMap((run) =>
    listPrerenderedFrames(run).map(([path, frame]) => ({ path, caption: run.captionAt(frame) })),
  );
  pages = crawl(['/', '/404.html', ...frames.map(({ path }) => path)]);
});

const read = (path: string): HTMLElement => parse(readFileSync(getBuiltFile(path), 'utf8'));
const isDrawn = (path: string) => {
  const { shapeCounts } = pages.get(path)!;
  return shapeCounts.length > 0 && Math.min(...shapeCounts) > 1;
};
const listPointers = () =>
  [...pages.values()].flatMap(({ pointers, mounts }) =>
    pointers.map((each) => ({ ...each, mount: mounts.find(({ id }) => id === each.figureId) })),
  );

test('no prerendered figure has code or a missing value in a style', () => {
  const broken = globSync('dist/embed/*/*/index.html').filter((file) =>
    / style="[^"]*(=>|function|NaN|undefined)/.test(readFileSync(file, 'utf8')),
  );
  expect(broken).toEqual([]);
});

test('every link, picture, script and style of every page exists', () => {
  /** A fragment with `=` holds data instead of an element's ID, and `/3` is a slide of reveal.js. */
  const isAnchor = (id: string) => id !== '' && !/=|^\/\d+$/.test(id);
  const broken = [...pages].flatMap(([source, { links }]) =>
    links
      .filter(
        ({ path, id }) => !pages.has(path) || (isAnchor(id) && !pages.get(path)!.ids.includes(id)),
      )
      .map((link) => ({ source, ...link })),
  );
  expect(broken).toEqual([]);
  expect(sitePages.filter((path) => !pages.has(path))).toEqual([]);
});

test('every heading and every link has a name', () => {
  const unnamed = [...pages].flatMap(([path, { unnamedElements }]) =>
    unnamedElements.map((html) => `${path}: ${html}`),
  );
  expect(unnamed).toEqual([]);
});

test('the headings of every page start at level 1, and skip no level', () => {
  const skipping = [...pages].filter(([, { headingLevels: levels }]) =>
    levels.some((level, i) => level > (levels[i - 1] ?? 0) + 1),
  );
  expect(skipping.map(([path, { headingLevels }]) => `${path}: ${headingLevels}`)).toEqual([]);
  expect(
    pieces.map(({ id }) => `/pieces/${id}/`).filter((path) => pages.get(path)!.headingCount !== 1),
  ).toEqual([]);
});

test('every pointing sentence links to a rendered frame', () => {
  const paths = listPointers().flatMap(({ path }) => path ?? []);
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => !isDrawn(path))).toEqual([]);
});

test('every pointing sentence names a figure of its page that can show its scenario', () => {
  const unusable = listPointers().filter(({ mount, scenario = mount?.scenario }) => {
    const { scenarios = [] } = topics.find(({ id }) => id === mount?.topic) ?? {};
    return !scenarios.some(({ id, figures }) => id === scenario && figures.includes(mount!.figure));
  });
  expect(unusable).toEqual([]);
});

test('an article has at most one badge of each proof', () => {
  for (const path of articles) {
    const html = readFileSync(getBuiltFile(path), 'utf8');
    const badges = html.match(/class="stamp[^>]*>/g) ?? [];
    expect.soft(badges, path).toEqual([...new Set(badges)]);
  }
});

/** Copy of a figure that replaces it in print. */
const STILL = /<noscript class="key-frame".*?<\/noscript>/gs;
const readWithoutStills = (path: string): string =>
  readFileSync(getBuiltFile(path), 'utf8').replaceAll(STILL, '');

test('the copies of figures for print have no hydration markers', () => {
  const stills = articles.flatMap(
    (path) => readFileSync(getBuiltFile(path), 'utf8').match(STILL) ?? [],
  );
  expect(stills.length).toBeGreaterThan(0);
  expect(stills.filter((still) => still.includes('<!--')).length).toBe(0);
});

test('the first paint of an article waits for its introduction, and no longer', () => {
  const article = read('/articles/paxos-board-game/');
  const expected = article.querySelector('head link[rel=expect][blocking=render]')!;
  const end = article.querySelector(expected.getAttribute('href')!)!;
  const [opening, second] = article.querySelectorAll('[data-mount]');
  const introduction = opening!.closest('.dock')!.querySelectorAll('> p').at(-1)!;
  expect(end.range[0]).toBeGreaterThan(introduction.range[0]);
  expect(end.range[0]).toBeLessThan(second!.range[0]);
});

test('the numbered figures of an article have different titles', () => {
  for (const path of articles) {
    const html = readWithoutStills(path);
    const titles = html.match(/(?<=aria-label="Figure \d+: )[^"]+/g)!;
    expect.soft(titles, path).toEqual([...new Set(titles)]);
  }
});

test('the glossary has each term once, and capitals only in names', () => {
  const html = readFileSync(getBuiltFile('/glossary/'), 'utf8');
  const terms = html.match(/(?<=<dt[^>]*><a[^>]*>)[^<]+/g)!;
  expect(new Set(terms.map((term) => term.toLowerCase())).size).toBe(terms.length);
  const raftTerms = ['quorum', 'split brain', 'PreVote', 'ReadIndex', 'learner', 'no-op', 'fsync'];
  const names = ['Bloom filter', 'Lamport timestamp', 'Fugue', 'Eg-walker', 'WebRTC', 'Paxos'];
  const sentenceStarts = ['hole punching', 'write amplification'];
  expect(terms).toEqual(expect.arrayContaining([...raftTerms, ...names, ...sentenceStarts]));
});

test('every labelled frame is rendered with its caption', () => {
  const normalize = (text: string) => text.replace(/\s+/g, ' ').trim();
  expect(frames.map(({ path }) => [path, normalize(pages.get(path)!.caption)])).toEqual(
    frames.map(({ path, caption }) => [path, normalize(caption)]),
  );
  expect(frames.filter(({ path }) => !isDrawn(path))).toEqual([]);
});

test('each page has its own title, description, canonical address and preview', () => {
  const paths = [...sitePages, ...scenarioPages.map(({ path }) => path)];
  for (const path of paths) {
    expect(pages.get(path), path).toMatchObject({
      lang: 'en',
      headingCount: 1,
      canonical: expect.stringMatching(`^https://[^/]+${path}$`),
      meta: {
        description: expect.stringMatching(/.{31}/),
        'og:title': expect.stringMatching(/./),
        'og:description': expect.stringMatching(/./),
      },
    });
  }
  expect(new Set(paths.map((path) => pages.get(path)!.title)).size).toBe(paths.length);
});

test('articles have the Open Graph type, address and card of an article', () => {
  for (const path of articles) {
    const { meta } = pages.get(path)!;
    expect(meta['og:type'], path).toBe('article');
    expect(new URL(meta['og:url']!).pathname).toBe(path);
    const card = path.replace(/^\/articles(.+)\/$/, '/cards$1.png');
    expect(new URL(meta['og:image']!).pathname).toBe(card);
  }
});

// Only `npm run release` draws these cards.
test('each game has a picture for its card', () => {
  const games = topics.flatMap(({ id, challenges = [] }) =>
    challenges.map((game) => `/play/${id}/${game.id}/`),
  );
  const hasPicture = (path: string) =>
    parse(readFileSync(getBuiltFile(path), 'utf8')).querySelector('.stage > *') !== null;
  expect(games.filter((path) => !hasPicture(path))).toEqual([]);
});

test('each embed page and each article links to its oEmbed file', () => {
  const unlinked = [...frames.map(({ path }) => path), ...articles].filter((path) => {
    const [link, ...others] = pages.get(path)!.oembedLinks;
    const file = `/oembed${path.replace(/^\/embed|\/$/g, '')}.json`;
    const isLinked =
      link?.rel === 'alternate' && link.title && new URL(link.href!).pathname === file;
    return !isLinked || others.length > 0 || !existsSync(getBuiltFile(file));
  });
  expect(unlinked).toEqual([]);
});

test('the course has a dot for each figure of a main story', () => {
  for (const { href, figures } of pageTable.values()) {
    const story = readWithoutStills(href).split('id="what-next"')[0]!;
    const ids = [...story.matchAll(/<section[^>]* class="figure[ "][^>]*>/g)].map(
      ([tag]) => / id="([^"]+)"/.exec(tag)![1],
    );
    expect(ids, href).toEqual(figures);
  }
});

test('every page is within two links of the home page or the catalogue', () => {
  const follow = (paths: readonly string[]) => [
    ...new Set(paths.flatMap((path) => pages.get(path)?.links.map((link) => link.path) ?? [])),
  ];
  const nearest = follow(['/', '/articles/']);
  const reached = new Set([...nearest, ...follow(nearest)]);
  const all = globSync('**/index.html', { cwd: 'dist' }).map((file) => `/${dirname(file)}/`);
  // Embeds are figures, `/pieces/` redirects, and `/follow/` is opened from a talk's QR code.
  // A script links to `/present/` once the reader has a talk.
  const expected = all.filter((path) => !/^\/(embed\/.+|pieces|follow|present|\.)\/$/.test(path));
  // A level is reached in the campaign, and its page as a single game is one link further.
  const levels = LEVELS.map(({ game }) => `/play/paxos/${game.id}/`);
  expect(expected.length).toBeGreaterThan(100);
  expect(expected.filter((path) => !reached.has(path) && !levels.includes(path))).toEqual([]);
  expect([...pageTable.values()].filter(({ href }) => !nearest.includes(href))).toEqual([]);
});

test('the catalogue has at most 60 kB of compressed HTML', () => {
  expect(gzipSync(readFileSync(getBuiltFile('/articles/'))).length).toBeLessThan(60_000);
});

test('a partial agreement is marked and explained in the list of proofs, and no other is', () => {
  const rows = parse(readFileSync(getBuiltFile('/proofs/'), 'utf8')).querySelectorAll('main li');
  const listCounts = (some: typeof rows) => some.map((row) => row.querySelector('b')!.text);
  const marked = listCounts(rows.filter((row) => row.querySelector('mark')));
  expect(marked).not.toEqual([]);
  expect(listCounts(rows).filter((count) => count.includes(' of '))).toEqual(marked);
});

test('a piece has the same check on its page and under /proofs/, ticked only for its default run', () => {
  const [allProofs, allChecks] = [read('/proofs/'), read('/proofs/pieces/')];
  for (const { id, check, proof } of pieces) {
    const page = read(`/pieces/${id}/`);
    const [link, proofPath] = [`a[href="/pieces/${id}/#checked"]`, `/proofs/pieces/${id}/`];
    const titles = [
      page.querySelector('#checked'),
      page.querySelector('.to-check'),
      allChecks.querySelector(`${link} + span`),
    ];
    if (proof)
      titles.push(
        allProofs.querySelector(`a[href="${proofPath}"] + p`),
        read(proofPath).querySelector(link),
      );
    expect(
      titles.map((title) => [title?.text.trim(), Boolean(title?.querySelector('svg'))]),
      id,
    ).toEqual(titles.map(() => [formatCheckTitle(check), check.coverage === 'default-run']));
  }
});

test('a piece links to its related pages, its game, its proof and the next page', () => {
  for (const { id, games, proof } of pieces) {
    const page = read(`/pieces/${id}/`);
    const listLinks = (selector: string) =>
      page.querySelectorAll(selector).map((link) => link.getAttribute('href'));
    const entry = pageTable.get(id)!;
    const related = listRelatedPages(entry, [...pageTable.values()]).map(({ href }) => href);
    const game = games.slice(0, 1).map((first) => `/play/pieces/${first.id}/`);
    expect(listLinks('.related a'), id).toEqual([...related, ...game]);
    expect(listLinks('.check a'), id).toEqual(proof ? [`/proofs/pieces/${id}/`] : []);
    expect(listLinks('[data-link=next] a'), id).toEqual([pageTable.get(entry.next)!.href]);
  }
});
