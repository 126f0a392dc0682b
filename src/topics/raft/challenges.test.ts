import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../lab/slices.ts';
import { searchPar } from '../../lab/testing/search-par.ts';
import { challenges } from './challenges.ts';
import { TICKS } from './engine/lease/read.ts';
import { offersIn } from './offers.ts';

/**
 * As exhaustive searches of other programs have them. Where a lease is played with, a read is old
 * after 3 moves and the time that the others wait, or after 6 and one tick more; and it is a move.
 */
const PARS = {
  'you-lead': 4,
  ...{ 'forgotten-vote': 13, 'two-groups': 16, 'lose-a-saved-entry': 18 },
  ...{ 'yesterdays-value': TICKS + 3 + 1, 'late-answer': TICKS + 1 + 6 + 1 },
};

describe.each(challenges.map((game) => [game.id, game] as const))('%s', (id, game) => {
  test('has the par that a search of all games proves', async () => {
    expect(game.par).toBe(PARS[id as keyof typeof PARS]);
    expect(await searchPar(game)).toBe(game.par);
  });

  test.skipIf(game.figure !== 'Board')('offers each move of a shortest game', async () => {
    const { engine, config } = game.scenario;
    const solve = await game.loadSolver();
    let state = engine.init(config, 1);
    for (const action of runToEnd(solve(state))!) {
      const offered = offersIn(state).flat();
      expect(offered.filter(({ free }) => free).map((offer) => offer.action)).toContainEqual(
        action,
      );
      state = engine.step(state, action).state;
    }
    expect(game.isWon(state)).toBe(true);
  });
});
