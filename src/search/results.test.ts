import { expect, test } from 'vitest';
import { groupResults, type PagefindResult } from './results.ts';

const page = (url: string, excerpt: string): PagefindResult => {
  return { url, excerpt, meta: { title: url }, sub_results: [{ title: 'Here', url, excerpt }] };
};

test('of a run the best frame is shown, and below the texts', () => {
  const results = groupResults(
    [
      page('/embed/nat/ice/end/', 'a <mark>relay</mark>'),
      page('/articles/nat-traversal/', 'the <mark>relays</mark>'),
      page('/embed/nat/ice/', 'one <mark>relay</mark>'),
    ],
    'relay',
  );
  expect(results.texts.map(({ title }) => title)).toEqual(['/articles/nat-traversal/']);
  expect(results.figures.map(({ url }) => url)).toEqual(['/embed/nat/ice/end/']);
});

test('a match of the first letter alone is dropped', () => {
  const pages = [
    page('/articles/a/', 'types <mark>X</mark> between'),
    page('/b/', '<mark>“Merged”</mark>'),
  ];
  expect(groupResults(pages, 'xyzzyx').texts).toEqual([]);
  expect(groupResults(pages, 'merging').texts).toHaveLength(1);
});
