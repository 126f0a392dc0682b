import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { listOffers } from '../engine/board/offers.ts';
import { TICKS_PER_TIMEOUT } from '../engine/lease/read.ts';
import { challenges } from './challenges.ts';

/**
 * Pars from independent exhaustive searches. A stale read takes 3 moves plus the election timeout,
 * or 6 moves and one more tick; the read itself is one more move.
 */
const PARS = {
  'you-lead': 4,
  ...{ 'forgotten-vote': 13, 'two-groups': 16, 'lose-a-saved-entry': 18 },
  ...{
    'yesterdays-value': TICKS_PER_TIMEOUT + 3 + 1,
    'late-answer': TICKS_PER_TIMEOUT + 1 + 6 + 1,
  },
};

describe.each(challenges.map((game) => [game.id, game] as const))('%s', (id, game) => {
  test('has the par that a search of all games proves', async () => {
    expect(game.par).toBe(PARS[id as keyof typeof PARS]);
    expect(await searchPar(game)).toBe(game.par);
  });

  if (game.figure === 'Board')
    test('offers each move of a shortest game', async () => {
      const { engine, config } = game.scenario;
      const solve = await game.loadSolver();
      let state = engine.init(config, 1);
      for (const action of runToEnd(solve(state))!) {
        const offered = listOffers(state).flat();
        expect(
          offered.filter(({ isLegal }) => isLegal).map((offer) => offer.action),
        ).toContainEqual(action);
        state = engine.step(state, action).state;
      }
      expect(game.isWon(state)).toBe(true);
    });
});
