import { expect, test } from 'vitest';
import { searchPar } from '#core/testing/search-par.ts';
import { computeScore, listBestFixIds, listFixOptions } from '../engine/fix-game/options.ts';
import { fixGames } from './fix-games.ts';

/**
 * Successes / interleavings and lock waits per fix, measured on PostgreSQL 15.18. The best fix is
 * first.
 */
const MEASURED_SCORES: Readonly<Record<string, readonly string[]>> = {
  'mend-a-counter': ['atomic 6/6 4', 'for-update 20/20 18', 'repeatable-read 2/20 12'],
  'mend-on-call': ['for-update 20/20 18', 'parent-row 70/70 68', 'serializable 2/20 0'],
  'mend-a-booking': ['parent-row 70/70 68', 'constraint 2/20 12', 'for-update 2/20 0'],
  'mend-a-lock': ['read-committed 70/70 68', 'serializable 2/70 68'],
  'mend-a-report': ['repeatable-read 20/20 0', 'serializable 20/20 0'],
};

test.each(fixGames)('$id', async (game) => {
  const { config } = game.scenario;
  const scores = listFixOptions(config).map(({ id, exploration }) => {
    const { successes, orders, waits } = computeScore(exploration);
    return `${id} ${successes}/${orders} ${waits}`;
  });
  expect(scores).toEqual(expect.arrayContaining([...MEASURED_SCORES[game.id]!]));
  expect(listBestFixIds(config)[0]).toBe(MEASURED_SCORES[game.id]![0]!.split(' ')[0]);
  expect(game.par).toBe(await searchPar(game));
});
