import { expect, test } from 'vitest';
import { ARTICLE_ROWS } from './articles.ts';
import { parseOutline } from './outline.ts';
import { SYMPTOMS } from './symptoms.ts';
import { articleSources, pageTable } from './testing/load-pages.ts';
import { TOUR } from './tour.ts';

/** IDs of the pieces that each article links to, by topic ID. */
const linkedPieces = new Map(
  articleSources.map(({ data, body }) => [
    data.topic,
    Object.values(parseOutline(body!).pieces).flat(),
  ]),
);
const pages = [...pageTable.values()];
const articles = pages.filter(({ piece }) => !piece);

test('every article has a row in articles.ts and one symptom in symptoms.ts', () => {
  const ids = articles.map(({ id }) => id).sort();
  expect(Object.keys(ARTICLE_ROWS).sort()).toEqual(ids);
  expect(SYMPTOMS.flatMap(({ articles }) => articles).sort()).toEqual(ids);
});

test.each(pages)('$id ends with a lesson, an activity and another page', (page) => {
  expect(page.lesson).toMatch(/\.$/);
  expect(page.game ?? page.piece?.scenarios[1]).toBeTruthy();
  for (const id of [page.next, page.alternative ?? page.next]) {
    expect(pageTable.has(id), id).toBe(true);
    expect(id).not.toBe(page.id);
  }
});

test('every piece is linked from the article of its topic', () => {
  const unlinked = pages.filter(
    ({ id, piece }) => piece && !linkedPieces.get(piece.topic)!.includes(id),
  );
  expect(unlinked.map(({ id }) => id)).toEqual([]);
});

test('endings and links to pieces reach every page from the first stop', () => {
  const reached = new Set([TOUR[0]!.page]);
  for (const id of reached)
    for (const next of [pageTable.get(id)!.next, ...(linkedPieces.get(id) ?? [])])
      reached.add(next);
  expect([...reached].sort()).toEqual([...pageTable.keys()].sort());
});

test('the outline has figure IDs with their defaults, and pieces by section', () => {
  const body = `Text.\n\n## One\n\n<Figure figure="Board" scenario="a" figureId="no" />\n\n<Piece id="p" />\n\n## Two\n\n<Figure figure="Board" scenario="b" id="b" />`;
  expect(parseOutline(body)).toMatchObject({
    figures: ['opening', 'board-a', 'b'],
    pieces: { One: ['p'], Two: [] },
    minutes: 2,
  });
});
