import { describe, expect, test } from 'vitest';
import { DUELS } from '../../scenarios/duels.ts';
import { listChosen } from '../spec/chosen.ts';
import { gameEngine } from './engine.ts';
import { parseScript } from './script.ts';
import { DUEL_CONFIG, simulateDuel } from './testing/duel.ts';
import type { GameAction } from './types.ts';

function playToEnd(moves: readonly GameAction[]) {
  return moves.reduce(
    (state, action) => gameEngine.step(state, action).state,
    gameEngine.init(DUEL_CONFIG, 1),
  );
}

describe('duelling leaders', () => {
  test('without backoff exhaust all ballots and choose nothing', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const moves = simulateDuel({ backoff: false, seed });
      expect(listChosen(playToEnd(moves).spec)).toEqual([]);
      expect(moves.filter((m) => m.type === 'ask')).toHaveLength(DUEL_CONFIG.board.ballots);
    }
  });

  test('with random backoff almost always choose a value', () => {
    let decided = 0;
    for (let seed = 1; seed <= 200; seed += 1) {
      if (listChosen(playToEnd(simulateDuel({ backoff: true, seed })).spec).length > 0)
        decided += 1;
    }
    expect(decided).toBeGreaterThan(190);
  });

  test('match the scripts in DUELS', () => {
    expect(parseScript(DUELS.withoutBackoff(DUEL_CONFIG.board.ballots))).toEqual(
      simulateDuel({ backoff: false, seed: 1 }),
    );
    expect(parseScript(DUELS.withBackoff)).toEqual(simulateDuel({ backoff: true, seed: 9 }));
  });

  test('are deterministic for a seed', () => {
    expect(simulateDuel({ backoff: true, seed: 7 })).toEqual(
      simulateDuel({ backoff: true, seed: 7 }),
    );
  });
});
