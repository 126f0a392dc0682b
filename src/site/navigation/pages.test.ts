import { expect, test } from 'vitest';
import { subjects } from '#catalog/listings.ts';
import { topics } from '#catalog/topics.ts';
import { parseOutline } from '../content/outline.ts';
import { listRelatedPages } from './related-pages.ts';
import { listSyllabusStops } from './syllabus.ts';
import { pageTable } from './testing/load-pages.ts';

const pages = [...pageTable.values()];
const syllabusStops = listSyllabusStops(pageTable);

test('the course leaves out a part whose page does not exist', () => {
  const listIds = (table: typeof pageTable) => listSyllabusStops(table).map(({ id }) => id);
  const withoutNat = new Map([...pageTable].filter(([id]) => id !== 'nat'));
  expect(listIds(pageTable)).toContain('nat');
  expect(listIds(withoutNat)).toEqual(listIds(pageTable).filter((id) => id !== 'nat'));
});

test.each(pages)(
  '$id ends with another page, and an article of the course also with a lesson and a game',
  (page) => {
    if (!page.piece && syllabusStops.includes(page)) {
      expect(page.lesson).toMatch(/\.$/);
      const { challenges } = topics.find(({ id }) => id === page.id)!;
      expect(challenges!.map(({ id }) => id)).toContain(page.game);
    }
    for (const id of [page.next, page.piece?.topic ?? page.next]) {
      expect(pageTable.has(id), id).toBe(true);
      expect(id).not.toBe(page.id);
    }
  },
);

test('a piece leads to the next of its subject, and the last to the next subject', () => {
  const listed = subjects.filter(({ pieces }) => pieces.length > 0);
  for (const [i, { pieces }] of listed.entries()) {
    const following = [...pieces.slice(1), listed[(i + 1) % listed.length]!.pieces[0]!];
    expect(pieces.map(({ id }) => pageTable.get(id)!.next)).toEqual(following.map(({ id }) => id));
  }
});

test.each(pages.filter(({ piece }) => piece))('$id has up to four related pages', (page) => {
  const ids = listRelatedPages(page, pages).map(({ id }) => id);
  expect(ids.length).toBeLessThanOrEqual(4);
  expect(new Set([...ids, page.id, page.next]).size).toBe(ids.length + 2);
  if (page.piece!.topic) expect(ids[0]).toBe(page.piece!.topic);
});

test('related pieces are in different subjects, and link to each other', () => {
  const pairs = pages.flatMap((page) =>
    (page.piece?.related ?? []).map((id) => [page, pageTable.get(id)!] as const),
  );
  expect(pairs.length).toBeGreaterThan(0);
  for (const [a, b] of pairs) {
    expect(b?.piece, `related piece of ${a.id}`).toBeDefined();
    expect(a.subject, a.id).not.toBe(b.subject);
    expect(listRelatedPages(a, pages), a.id).toContain(b);
    expect(listRelatedPages(b, pages), b.id).toContain(a);
  }
});

test('endings reach every piece and every page of the course from the article on fsync', () => {
  const reached = new Set(['plug']);
  for (const id of reached) reached.add(pageTable.get(id)!.next);
  const expected = pages.filter((page) => page.piece || syllabusStops.includes(page));
  expect(expected.map(({ id }) => id).filter((id) => !reached.has(id))).toEqual([]);
});

test('the outline has figure IDs, and pieces by section', () => {
  const body = `Text.\n\n## One\n\n<Figure figure="Board" scenario="a" id="opening" figureId="no" />\n\n<Piece id="p" />\n\n## Two\n\n<Figure figure="Board" scenario="b" id="b" />`;
  expect(parseOutline(body)).toMatchObject({
    figures: [{ id: 'opening' }, { id: 'b' }],
    pieces: { One: ['p'], Two: [] },
    minutes: 1,
  });
});
