import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { listChosen } from '../spec/chosen.ts';
import { createModelConfig } from '../spec/model-config.ts';
import { gameEngine } from './engine.ts';
import { findHint } from './hint.ts';
import type { GameAction, GameConfig, GameState } from './types.ts';

const configs: readonly GameConfig[] = [
  { board: createModelConfig({ acceptors: 3, values: 2, ballots: 2 }), replies: 'at-once' },
  { board: createModelConfig({ acceptors: 3, values: 2, ballots: 2 }), replies: 'posted' },
  {
    board: createModelConfig({ acceptors: 3, values: 2, ballots: 3, quorum1: 3, quorum2: 1 }),
    replies: 'at-once',
  },
];

const getKey = ({ spec, network, crashed }: GameState) => JSON.stringify([spec, network, crashed]);
const isDecided = (state: GameState) => listChosen(state.spec).length > 0;

/**
 * Returns the distance to the nearest decision by breadth-first search; `null` beyond `maxDepth`.
 */
function findDecisionDepth(start: GameState, maxDepth: number): number | null {
  const seen = new Set([getKey(start)]);
  let level = [start];
  for (let depth = 0; depth <= maxDepth; depth += 1) {
    if (level.some(isDecided)) return depth;
    level = depth === maxDepth ? [] : expandLevel(level, seen);
  }
  return null;
}

function hasRunningQuorums({ config: { board }, crashed }: GameState): boolean {
  return [board.quorums1, board.quorums2].every((qs) => qs.some((q) => (q & crashed) === 0));
}

function expandLevel(level: readonly GameState[], seen: Set<string>): GameState[] {
  const next: GameState[] = [];
  for (const state of level) {
    for (const action of gameEngine.enabled(state)) {
      // Crashes and drops never shorten a path.
      if (action.type === 'crash' || action.type === 'drop') continue;
      // Hints restart no member while a quorum is running.
      if (action.type === 'restart' && hasRunningQuorums(state)) continue;
      const after = gameEngine.step(state, action).state;
      const id = getKey(after);
      if (seen.has(id)) continue;
      seen.add(id);
      next.push(after);
    }
  }
  return next;
}

function playRandomly(config: GameConfig, picks: readonly number[]): GameState {
  let state = gameEngine.init(config, 1);
  for (const pick of picks) {
    const moves = gameEngine.enabled(state);
    if (moves.length === 0 || isDecided(state)) break;
    state = gameEngine.step(state, moves[pick % moves.length]!).state;
  }
  return state;
}

describe('a hint', () => {
  test('is as short as the result of a breadth-first search', { timeout: 60_000 }, () => {
    let compared = 0;
    fc.assert(
      fc.property(
        fc.constantFrom(...configs),
        fc.array(fc.nat({ max: 60 }), { minLength: 3, maxLength: 14 }),
        (config, picks) => {
          const state = playRandomly(config, picks);
          if (isDecided(state)) return;
          const hint = findHint(state);
          const maxDepth = Math.min(4, hint ? hint.moves.length : 4);
          const depth = findDecisionDepth(state, maxDepth);
          if (hint && hint.moves.length <= 4) expect(depth).toBe(hint.moves.length);
          else expect(depth).toBeNull();
          compared += 1;
        },
      ),
      { numRuns: 200 },
    );
    expect(compared).toBeGreaterThan(40);
  });

  test('is legal and leads to a decision', () => {
    fc.assert(
      fc.property(
        fc.constantFrom(...configs),
        fc.array(fc.nat({ max: 60 }), { maxLength: 16 }),
        (config, picks) => {
          let state = playRandomly(config, picks);
          const hint = findHint(state);
          if (!hint || isDecided(state)) return;
          for (const move of hint.moves as GameAction[]) {
            state = gameEngine.step(state, move).state;
          }
          expect(listChosen(state.spec).map((c) => c.value)).toContain(hint.value);
        },
      ),
      { numRuns: 500 },
    );
  });
});
