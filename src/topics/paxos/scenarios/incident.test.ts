import { expect, test } from 'vitest';
import { drawInt, seedRandom } from '#core/random.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { gameEngine } from '../engine/game/engine.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { createModelConfig } from '../engine/spec/model-config.ts';
import { incidentScenarios } from './incident.ts';

const PROTOCOL_ACTION_TYPES: readonly GameAction['type'][] = ['ask', 'promise', 'propose', 'vote'];

/** Lengths of TLC's counterexamples; a prepare request that gets no promise adds one move. */
const MIN_MOVES: Readonly<Record<string, number>> = {
  'late-promise': 9 + 1,
  'vote-expired': 12 + 1,
  'member-replaced': 12,
  'vote-passed-over': 12,
  'ballot-reused': 9,
  // Not from TLC: two ballots of six moves, with one promise replaced by a copy and its delivery.
  'counted-twice': 12 - 1 + 2,
  'vote-overwritten': 17,
};

test.each(incidentScenarios.map((one) => [one.id, one] as const))(
  '%s: violates agreement at the last move of a minimal run',
  (id, scenario) => {
    const frames = computeFrames(scenario, createMainRun(scenario));
    const broken = frames.map(
      ({ state }) => gameEngine.invariants.agreement!(state as GameState) !== null,
    );
    expect(broken.indexOf(true)).toBe(MIN_MOVES[id]);
    expect(frames).toHaveLength(MIN_MOVES[id]! + 1);
  },
);

if (THOROUGH)
  test('random play rarely exposes the copy-any bug', () => {
    const board = createModelConfig({ acceptors: 3, values: 2, ballots: 3, broken: 'copy-any' });
    let random = seedRandom(7);
    let violations = 0;
    for (let game = 0; game < 20_000; game += 1) {
      let state = gameEngine.init({ board, replies: 'at-once' }, 0);
      for (let move = 0; move < 40; move += 1) {
        const moves = gameEngine
          .enabled(state)
          .filter(({ type }) => PROTOCOL_ACTION_TYPES.includes(type));
        if (moves.length === 0) break;
        const [pick, next] = drawInt(random, 0, moves.length - 1);
        random = next;
        state = gameEngine.step(state, moves[pick]!).state;
      }
      if (gameEngine.invariants.agreement!(state)) violations += 1;
    }
    // The article quotes this number.
    expect(violations).toBe(14);
  });
