import { expect, test } from 'vitest';
import { assertWon, getGameStatus } from '#core/challenge.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { anomalyGames } from './anomaly-games.ts';

/**
 * Winning interleaving of each game and its number of console switches, found without the solver.
 */
const SHORTEST_SOLUTIONS: Readonly<Record<string, readonly [order: string, switches: number]>> = {
  'lose-an-addition': ['122211', 2],
  'nobody-on-call': ['122211', 2],
  'booked-twice': ['122211', 2],
  'ruin-the-report': ['21322', 3],
  'two-stories': ['314423', 4],
};

test.each(anomalyGames)('$title: par equals the shortest known solution', async (game) => {
  const [order, switches] = SHORTEST_SOLUTIONS[game.id]!;
  const presses = [...order].map((digit, at) => ({ at, action: { txn: Number(digit) - 1 } }));
  const frames = computeFrames(game.scenario, {
    ...createMainRun(game.scenario),
    deviations: presses,
  });
  assertWon(game, frames);
  expect(getGameStatus(game, frames).moves).toBe(switches);
  expect(await searchPar(game)).toBe(switches);
  expect(game.par).toBe(switches);
});

test('a serial execution loses the game', () => {
  for (const game of anomalyGames) {
    const lines = game.scenario.config.txns.flatMap((txnLines: readonly string[], txn: number) =>
      txnLines.map(() => ({ txn })),
    );
    const deviations = lines.map((action: unknown, at: number) => ({ at, action }));
    const frames = computeFrames(game.scenario, { ...createMainRun(game.scenario), deviations });
    expect(getGameStatus(game, frames).outcome).toBe('lost');
  }
});
