import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { gameEngine } from '../engine/game/engine.ts';
import type { GameState } from '../engine/game/types.ts';
import { incidentScenarios } from './incident.ts';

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
