import { expect, test } from 'vitest';
import { listFailures } from '../../engine/random-games/engine.ts';
import { GAME_COUNT, getGames } from '../../engine/random-games/games.ts';
import { drawGrid, findGameAt, GRIDS } from './grid.ts';

const listStarts = (path: string) =>
  [...path.matchAll(/M([\d.]+) ([\d.]+)/g)].map(([, x, y]) => [Number(x), Number(y)] as const);

test.each(Object.values(GRIDS))('a press on a mark opens its game, in $columns columns', (grid) => {
  const games = getGames('break-promise');
  const { passed, failed, pieces } = drawGrid(grid, games, Infinity);
  const findGames = (path: string) => listStarts(path).map((at) => findGameAt(grid, at, [], 0));
  expect(findGames(failed)).toEqual(listFailures('break-promise'));
  expect(new Set(findGames(passed + failed)).size).toBe(GAME_COUNT);
  const owners = findGames(pieces.map(({ path }) => path).join(''));
  expect(games.map((_, index) => owners.filter((owner) => owner === index).length)).toEqual(
    games.map(({ moves }) => moves.filter(({ type }) => type === 'vote').length),
  );
});

test('a finger that just misses a failure opens it', () => {
  const { narrow } = GRIDS;
  const besideFirst = [narrow.pitch[0] + 3, 10] as const;
  expect([0, 22].map((reach) => findGameAt(narrow, besideFirst, [0], reach))).toEqual([1, 0]);
  expect(findGameAt(narrow, [narrow.size[0] - 1, narrow.size[1] - 2], [0], 22)).toBeNull();
});
