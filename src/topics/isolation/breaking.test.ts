import { expect, test } from 'vitest';
import { assertWon, getGameStatus } from '../../lab/challenge.ts';
import { searchPar } from '../../lab/testing/search-par.ts';
import { computeFrames, createMainRun } from '../../lab/timeline.ts';
import { breakingGames } from './breaking.ts';

/** Counted by hand: an order of presses that breaks each, and how often it changes consoles. */
const KNOWN: Readonly<Record<string, readonly [order: string, switches: number]>> = {
  'lose-an-addition': ['122211', 2],
  'nobody-on-call': ['122211', 2],
  'booked-twice': ['122211', 2],
  'ruin-the-report': ['21322', 3],
  'two-stories': ['314423', 4],
};

test.each(breakingGames)('$title: no game is shorter than the known one', async (game) => {
  const [order, switches] = KNOWN[game.id]!;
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

test('one after the other is no way to win', () => {
  for (const game of breakingGames) {
    const lines = game.scenario.config.txns.flatMap((own: readonly string[], txn: number) =>
      own.map(() => ({ txn })),
    );
    const deviations = lines.map((action: unknown, at: number) => ({ at, action }));
    const frames = computeFrames(game.scenario, { ...createMainRun(game.scenario), deviations });
    expect(getGameStatus(game, frames).outcome).toBe('lost');
  }
});
