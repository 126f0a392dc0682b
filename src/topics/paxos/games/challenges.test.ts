import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assertWon, getGameStatus, getMoveRefusal, isReplying } from '#core/challenge.ts';
import { encodeRun, openLink } from '#core/link.ts';
import { runToEnd } from '#core/slices.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { type AnyFrame, computeFrames, createMainRun } from '#core/timeline.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { listPressableActions } from '../figures/testing/buttons.ts';
import { oneRuleChallenges as oneRuleGames } from './one-rule.ts';

type Game = (typeof oneRuleGames)[number];

const playActions = ({ scenario }: Game, actions: readonly GameAction[]): readonly AnyFrame[] =>
  computeFrames(scenario, {
    ...createMainRun(scenario),
    deviations: actions.map((action, at) => ({ at, action })),
  });

/** Picks random legal actions, each followed by the challenge's automatic reply. */
function playRandomly(game: Game, draws: readonly number[]): readonly GameAction[] {
  const actions: GameAction[] = [];
  for (const draw of draws) {
    const state: GameState = playActions(game, actions).at(-1)!.state;
    if (isReplying(game, state)) actions.push(game.reply!(state)!);
    else {
      const legal = game.scenario.engine
        .enabled(state)
        .filter((a) => !getMoveRefusal(game, state, a));
      if (legal.length > 0) actions.push(legal[draw % legal.length]!);
    }
  }
  const { state } = playActions(game, actions).at(-1)!;
  return isReplying(game, state) ? [...actions, game.reply!(state)!] : actions;
}

describe.each(oneRuleGames.map((game) => [game.id, game] as const))('%s', (_, game) => {
  test('par equals the result of an exhaustive search', async () => {
    expect(game.par).toBe(await searchPar(game));
  });

  test('offers each move of a shortest game on its board, and a link replays them all', async () => {
    const solve = await game.loadSolver();
    const solution = runToEnd(solve(playActions(game, []).at(-1)!.state))!;
    const frames = playActions(game, solution);
    for (const [at, action] of solution.entries()) {
      if (action.type === 'restart') continue;
      expect(listPressableActions(frames, at, action).flat()).toContainEqual(action);
    }
    const deviations = solution.map((action, at) => ({ at, action }));
    const a = encodeRun({ ...createMainRun(game.scenario), deviations });
    const { timeline, notice } = await openLink(game.scenario, new URLSearchParams({ a }));
    expect(notice).toBeNull();
    expect(() => assertWon(game, timeline.branches.at(-1)!.frames)).not.toThrow();
  });

  test('solutions from random states win, and never below par', async () => {
    const solve = await game.loadSolver();
    const solveFrom = (state: GameState) => runToEnd(solve(state));
    await fc.assert(
      fc.property(fc.array(fc.nat({ max: 1000 }), { maxLength: 12 }), (draws) => {
        const actions = playRandomly(game, draws);
        const frames = playActions(game, actions);
        const { moves, outcome } = getGameStatus(game, frames);
        const rest = outcome === 'won' ? [] : solveFrom(frames.at(-1)!.state);
        if (rest === null) return;
        const status = getGameStatus(game, playActions(game, [...actions, ...rest]));
        expect(status.outcome).toBe('won');
        expect(status.moves).toBeGreaterThanOrEqual(Math.max(moves, game.par));
      }),
      { seed: 7, numRuns: THOROUGH ? 12 : 4 },
    );
  });
});

test('challenges are sorted by par', () => {
  expect(oneRuleGames.map(({ par }) => par)).toEqual([6, 9, 12, 12, 13, 17]);
});
