import { expect, test } from 'vitest';
import { createPageTable, type Page } from '../navigation/pages.ts';
import { allArticles } from './articles.ts';
import { type ContentFiles, parseArticles } from './parse-articles.ts';

const write = (fields = '', body = ''): string =>
  `---\ntitle: Notes\ndescription: A summary.\n${fields}\n---\n${body}`;
const createTable = (files: ContentFiles): ReadonlyMap<string, Page> =>
  createPageTable([...allArticles, ...parseArticles(files)]);

test.each(['notes', 'lsm', 'saga'])(
  'a second article on LSM in %s.mdx replaces no page',
  (name) => {
    const table = createTable({ [`${name}.mdx`]: write('topic: lsm') });
    expect(table.get('lsm')!.href).toBe('/articles/lsm-compaction/');
    expect(table.get('saga')!.href).toBe('/pieces/saga/');
    expect(table.get(`article-${name}`)).toMatchObject({
      name: 'Notes',
      subject: 'storage',
      next: 'lsm',
    });
  },
);

test.each([
  ['Text.', 'other'],
  ["<Figure\n  topic='paxos'\n  scenario='duel'\n/>", 'consensus'],
  ['<Figure topic="pieces" scenario="two-phase-commit-done" />', 'transactions'],
])('an article with %j is listed under %s', (body, subject) => {
  const page = createTable({ 'a.mdx': write('', body) }).get('article-a');
  expect(page).toMatchObject({ subject, tagline: 'A summary.', minutes: 1 });
});

test('the reading time and the figures of a page are those of its main story', () => {
  const section = `${'word '.repeat(440)}\n\n<Figure topic="lsm" scenario="store" />\n\n`;
  const body = `${section}## Two\n\n${section}## Going further\n\n${section}`;
  expect(createTable({ 'a.mdx': write('', body) }).get('article-a')).toMatchObject({
    minutes: 5,
    figures: ['opening', 'figure-store'],
  });
});

test('fields mean the same in a data file, and with a byte order mark and CRLF', () => {
  const fields = 'sources:\n  - { title: A, by: B, url: "https://example.org/" }';
  const toWindows = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;
  const [split] = parseArticles({ 'a.mdx': toWindows(write()), 'a.yaml': toWindows(fields) });
  expect(split!.data.sources).toHaveLength(1);
  expect(split!.data).toEqual(parseArticles({ 'a.mdx': write(fields) })[0]!.data);
});

test.each<[ContentFiles, RegExp]>([
  [{ 'My notes.mdx': write() }, /My notes\.mdx:1: .*hyphens/],
  [{ 'a.md': write() }, /a\.md:1: .*\.mdx/],
  [{ 'a.yaml': '' }, /a\.yaml:1: .*a\.mdx/],
  [{ 'a.mdx': 'Text.' }, /a\.mdx:1: .*title/],
  [{ 'a.mdx': '---\ntitle: A\n---' }, /a\.mdx:1: .*description/],
  [{ 'a.mdx': write('tagline: a: b') }, /a\.mdx:4: .*quotes/],
  [{ 'a.mdx': write('tagline: Paxos #2 of 3') }, /a\.mdx:4: .*#2 of 3.*quotes/],
  [{ 'a.mdx': write('tagline: Caf\uFFFD') }, /a\.mdx:4: .*UTF-8/],
  [{ 'a.mdx': write('subjct: load') }, /a\.mdx:4: .*subject/],
  [{ 'a.mdx': write('subject: lod') }, /a\.mdx:4: .*load/],
  [{ 'a.mdx': write('topic: lms') }, /a\.mdx:4: .*lsm/],
  [{ 'a.mdx': write('published: soon') }, /a\.mdx:4: .*date/],
  [
    { 'a.mdx': write('ending:\n  picture: { at: end, caption: A }') },
    /a\.mdx:5: .*scenario\/frame/,
  ],
  [{ 'a.mdx': write('ending:\n  next: sag') }, /a\.mdx:5: .*saga/],
  [{ 'a.mdx': write(), 'a.yaml': 'sources:\n  - title: A' }, /a\.yaml:2: .*by/],
  [
    { 'a.mdx': write('sources:\n  - title: A\n    author: B') },
    /a\.mdx:6: .*author.*title, by, url/,
  ],
  [{ 'a.mdx': write(), 'a.yaml': 'title: B' }, /a\.yaml:1: .*a\.mdx:2/],
])('%j is reported with its file and line', (files, message) => {
  expect(() => createTable(files)).toThrow(message);
});
