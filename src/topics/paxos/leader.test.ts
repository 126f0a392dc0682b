import { expect, test } from 'vitest';
import { assertWon, getGameStatus, getMoveRefusal } from '../../lab/challenge.ts';
import { encodeRun, openLink } from '../../lab/link.ts';
import { searchPar } from '../../lab/testing/search-par.ts';
import { computeFrames, createMainRun } from '../../lab/timeline.ts';
import { leaders } from './leader.ts';

const day = leaders.find(({ findDailyPositions }) => findDailyPositions)!;

test.each(leaders.map((game) => [game.id, game] as const))('%s has its par', async (_, game) => {
  expect(game.par).toBe(await searchPar(game));
});

test('a link holds the position of its day, which costs nothing', async () => {
  const [setUp] = await day.findDailyPositions!();
  const right = computeFrames(day.scenario, {
    ...createMainRun(day.scenario),
    deviations: [{ at: 0, action: setUp }],
  }).at(-1)!.state;
  const solve = await day.loadSolver();
  const { value: way } = solve(right).next();
  const deviations = [setUp, ...(way as [])].map((action, at) => ({ at, action }));
  const a = encodeRun({ ...createMainRun(day.scenario), deviations });
  const { timeline, notice } = await openLink(day.scenario, new URLSearchParams({ a }));
  const { frames } = timeline.branches.at(-1)!;
  expect(notice).toBeNull();
  expect(() => assertWon(day, frames)).not.toThrow();
  expect(getGameStatus(day, frames)).toEqual({ moves: 1, outcome: 'won' });
  const [fixed] = leaders;
  expect(
    getMoveRefusal(fixed!, fixed!.scenario.engine.init(fixed!.scenario.config, 0), setUp),
  ).toBe('That is no move of this game.');
});
