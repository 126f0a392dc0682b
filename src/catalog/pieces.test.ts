import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatCheckTitle } from '#pieces/kit/check.ts';
import { parseFrontMatter } from '#pieces/kit/front-matter.ts';
import { subjects } from './listings.ts';
import { pieces } from './pieces.ts';
import { topics } from './topics.ts';

/** Released IDs of scenarios that do not begin with the ID of their piece. */
const RELEASED_IDS = ['fast-collision', 'fast-clean', 'fast-small-quorum'];

const findDuplicates = (ids: readonly string[]) => ids.filter((id, i) => ids.indexOf(id) !== i);

test('no two topics or pieces have the same ID', () => {
  expect(findDuplicates([...topics, ...pieces].map(({ id }) => id))).toEqual([]);
});

test('no two scenarios have the same ID, since `run` finds one by its ID alone', () => {
  const ids = topics.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));
  expect(findDuplicates(ids)).toEqual([]);
});

test('no two games of pieces have the same ID', () => {
  expect(findDuplicates(pieces.flatMap(({ games }) => games.map(({ id }) => id)))).toEqual([]);
});

test('no two subjects have the same position', () => {
  expect(findDuplicates(subjects.map(({ order }) => String(order)))).toEqual([]);
});

describe.each(pieces)('$id', (piece) => {
  const folder = `src/pieces/${piece.subject}/${piece.id}`;

  test('has a figure, a thumbnail, a page and a test in its folder', () => {
    const files = [`${piece.id}.figure.ts`, 'Thumbnail.svelte', 'page.mdx', 'piece.test.ts'];
    expect(files.filter((file) => !existsSync(`${folder}/${file}`))).toEqual([]);
  });

  test('has a proof exactly if it has a compared.json, by which the home page counts proofs', () => {
    expect(existsSync(`${folder}/compared.json`)).toBe(piece.proof !== undefined);
  });

  test('has one paragraph before its figure, and “In practice” as its last section', () => {
    const text = readFileSync(`${folder}/page.mdx`, 'utf8').replace(/^---\n.*?\n---\n\n/s, '');
    expect(text.split('\n\n').findIndex((part) => part.startsWith('<Figure'))).toBe(1);
    expect(text.includes('<SecondFigure')).toBe(piece.second !== undefined);
    const main = text.replace(/<SecondFigure.*<\/SecondFigure>/s, '');
    expect(main.match(/^## .*/gm)?.at(-1)).toBe('## In practice');
  });

  test('cites a source', () => {
    const [, frontMatter = ''] = readFileSync(`${folder}/page.mdx`, 'utf8').split(/^---$/m);
    expect(parseFrontMatter(piece.id, parse(frontMatter)).source.url).toMatch(/^https:/);
  });

  test('names what was compared in a short heading', () => {
    const { check } = piece;
    const title = formatCheckTitle(check);
    if (check.coverage !== 'none') expect(title).toContain(check.reference);
    if (check.coverage === 'partial') expect(title).toContain(check.part);
    expect(title.length).toBeLessThanOrEqual(90);
  });

  test('has a tagline that fits a list', () => {
    expect(piece.tagline.length).toBeLessThanOrEqual(42);
  });

  test('begins the IDs of its scenarios with its own', () => {
    const ids = piece.scenarios.map(({ id }) => id).filter((id) => !RELEASED_IDS.includes(id));
    expect(ids.filter((id) => !`${id}-`.startsWith(`${piece.id}-`))).toEqual([]);
  });

  test('has its first search phrase in its title and description', () => {
    const phrase = piece.words.split(',')[0]!.toLowerCase();
    expect(piece.title.toLowerCase()).toContain(phrase);
    expect(piece.description.toLowerCase()).toContain(phrase);
  });
});
