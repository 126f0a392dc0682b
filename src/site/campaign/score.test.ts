import { expect, test } from 'vitest';
import { type LevelResult, SEARCHED_GAME } from '#topics/paxos/figures/level/level-results.ts';
import { formatFragment, formatStars, formatSymbols, parseResults, summarize } from './score.ts';
import { stops } from './stops.ts';

const pars = stops.map(({ par }) => par);
const win = (moves: number, helped = false): LevelResult => ({ moves, helped });
const RESULTS = [
  win(11),
  win(5),
  win(8),
  win(12, true),
  null,
  win(13),
  'searched',
  win(18),
] as const;

test('the level without a par is the one that a search completes', () => {
  expect(stops.filter(({ par }) => par === null).map(({ game }) => game.id)).toEqual([
    SEARCHED_GAME,
  ]);
});

test('the summary counts the levels that are done, and a win with help is never at par', () => {
  const [moves, par] = [11 + 5 + 8 + 12 + 13 + 18, 11 + 5 + 6 + 12 + 13 + 15];
  expect(summarize(RESULTS, pars).match(/\d+/g)!.map(Number)).toEqual([7, 8, moves, par, 3, 1]);
  expect(formatStars(RESULTS, pars)).toBe('★★☆☆☆★☆');
  expect(formatSymbols(RESULTS, pars)).toBe('⭐⭐🟩🟨⬜⭐🟩🟩');
});

test('a link carries all results', () => {
  const text = new URLSearchParams(formatFragment(RESULTS)).get('results')!;
  expect(parseResults(text, pars)).toEqual(RESULTS);
});

test.each([
  ['too few levels', '11.5.6'],
  ['too many levels', '11.5.6.12.5.13.s.15.1'],
  ['a win below par', '10.5.6.12.5.13.s.15'],
  ['a win of level 7', '11.5.6.12.5.13.9.15'],
  ['a search of level 1', 's.5.6.12.5.13.s.15'],
  ['markup', '<b>.5.6.12.5.13.s.15'],
  ['no text', ''],
])('a link with %s is refused', (_, text) => {
  expect(parseResults(text, pars)).toBeNull();
});
