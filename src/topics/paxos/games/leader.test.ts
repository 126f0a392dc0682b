import { expect, test } from 'vitest';
import { assertWon, getGameStatus, getMoveRefusal } from '#core/challenge.ts';
import { encodeRun, openLink } from '#core/link.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { leaderChallenges } from './leader.ts';

const dailyChallenge = leaderChallenges.find(({ findDailyPositions }) => findDailyPositions)!;

test.each(leaderChallenges.map((game) => [game.id, game] as const))(
  '%s has its par',
  async (_, game) => {
    expect(game.par).toBe(await searchPar(game));
  },
);

test('a link stores the daily position, whose set-up costs no move', async () => {
  const [setUp] = await dailyChallenge.findDailyPositions!();
  const start = computeFrames(dailyChallenge.scenario, {
    ...createMainRun(dailyChallenge.scenario),
    deviations: [{ at: 0, action: setUp }],
  }).at(-1)!.state;
  const solve = await dailyChallenge.loadSolver();
  const { value: solution } = solve(start).next();
  const deviations = [setUp, ...(solution as [])].map((action, at) => ({ at, action }));
  const a = encodeRun({ ...createMainRun(dailyChallenge.scenario), deviations });
  const { timeline, notice } = await openLink(dailyChallenge.scenario, new URLSearchParams({ a }));
  const { frames } = timeline.branches.at(-1)!;
  expect(notice).toBeNull();
  expect(() => assertWon(dailyChallenge, frames)).not.toThrow();
  expect(getGameStatus(dailyChallenge, frames)).toEqual({ moves: 1, outcome: 'won' });
  const [fixed] = leaderChallenges;
  expect(
    getMoveRefusal(fixed!, fixed!.scenario.engine.init(fixed!.scenario.config, 0), setUp),
  ).toBe('That is not a move of this game.');
});
