import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assertWon, getGameStatus } from '#core/challenge.ts';
import { encodeRun, openLink } from '#core/link.ts';
import { runToEnd } from '#core/slices.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { type AnyFrame, computeFrames, createMainRun } from '#core/timeline.ts';
import { adversaryEngine, countChosenValues } from '../engine/adversary/engine.ts';
import { countMoves, findCheapestSolution } from '../engine/adversary/solve.ts';
import type { AdversaryAction, AdversaryState } from '../engine/adversary/types.ts';
import { createModelConfig } from '../engine/spec/model-config.ts';
import { getStateKey } from '../engine/spec/paxos.ts';
import { adversaryChallenges } from './adversary.ts';

type Game = (typeof adversaryChallenges)[number];

const playActions = (
  { scenario }: Game,
  actions: readonly AdversaryAction[],
): readonly AnyFrame[] =>
  computeFrames(scenario, {
    ...createMainRun(scenario),
    deviations: actions.map((action, at) => ({ at, action })),
  });
const solve = (state: AdversaryState) => runToEnd(findCheapestSolution(state));

const solutions = new Map<Game, readonly AdversaryAction[]>();
/** A shortest game from the start. Its search takes seconds, so it runs once for each game. */
function getSolution(game: Game): readonly AdversaryAction[] {
  const solution = solutions.get(game) ?? solve(playActions(game, [])[0]!.state)!;
  solutions.set(game, solution);
  return solution;
}

/**
 * Lengths of TLC's counterexamples. Here R0's prepare request precedes the first move, and members
 * that act automatically cannot need fewer.
 */
const TLC_MIN_MOVES: Readonly<Record<string, number>> = {
  'break-promise': 12,
  'ignore-votes': 12,
  'copy-any': 17,
  'lower-overwrites': 17,
};

describe.each(adversaryChallenges.map((game) => [game.id, game] as const))('%s', (_, game) => {
  const { board } = playActions(game, [])[0]!.state.spec;

  test('par equals the solver’s cost and respects TLC’s lower bound', async () => {
    expect(await game.loadSolver()).toBe(findCheapestSolution);
    const shortest = getGameStatus(game, playActions(game, getSolution(game)));
    expect(shortest).toEqual({ moves: game.par, outcome: 'won' });
    expect(game.par).toBeGreaterThanOrEqual(TLC_MIN_MOVES[board.broken]! - 1);
  });

  test('a link replays a won game, and a wrong guess costs a move', async () => {
    const solution = getSolution(game);
    const wrong = adversaryChallenges
      .map((other) => other.scenario.config.broken)
      .find((r) => r !== board.broken);
    const actions = solution.toSpliced(-1, 0, { type: 'guess', rule: wrong } as AdversaryAction);
    expect(getGameStatus(game, playActions(game, actions))).toEqual({
      moves: game.par + 1,
      outcome: 'won',
    });
    const deviations = actions.map((action, at) => ({ at, action }));
    const a = encodeRun({ ...createMainRun(game.scenario), deviations });
    const { timeline, notice } = await openLink(game.scenario, new URLSearchParams({ a }));
    expect(notice).toBeNull();
    expect(() => assertWon(game, timeline.branches.at(-1)!.frames)).not.toThrow();
  });

  test('solutions from random states win, and never below par', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat({ max: 1000 }), { maxLength: 14 }), (draws) => {
        const actions: AdversaryAction[] = [];
        let state: AdversaryState = playActions(game, [])[0]!.state;
        for (const draw of draws) {
          const menu = adversaryEngine.enabled(state);
          const action = menu[draw % menu.length];
          if (!action) break;
          actions.push(action);
          state = adversaryEngine.step(state, action).state;
        }
        // From the start it is the shortest game, which is searched already.
        if (actions.length === 0) return;
        const rest = game.isWon(state) ? [] : solve(state);
        if (rest === null) return;
        const { moves, outcome } = getGameStatus(game, playActions(game, [...actions, ...rest]));
        expect(outcome).toBe('won');
        expect(moves).toBeGreaterThanOrEqual(game.par);
      }),
      { seed: 7, numRuns: THOROUGH ? 5 : 2 },
    );
  });
});

/** Returns the minimum cost by a search over all actions, including copies, drops and any pause. */
function findMinCost(start: AdversaryState): number | null {
  const id = ({ spec, pendingRequests, paused, activeBallot, promiseSenders }: AdversaryState) =>
    `${getStateKey(spec)} ${paused} ${activeBallot} ${promiseSenders} ${JSON.stringify(pendingRequests)}`;
  const best = new Map([[id(start), 0]]);
  const levels = [[start]];
  for (let moves = 0; moves < levels.length; moves += 1) {
    for (const state of levels[moves] ?? []) {
      if (countChosenValues(state) > 1) return moves;
      for (const action of adversaryEngine.enabled(state)) {
        // More than two copies add no behaviour.
        if (action.type === 'copy' && state.pendingRequests.some(({ copies }) => copies > 1))
          continue;
        const step = adversaryEngine.step(state, action);
        const sum = moves + countMoves(step.events);
        const key = id(step.state);
        if ((best.get(key) ?? Number.POSITIVE_INFINITY) <= sum) continue;
        best.set(key, sum);
        levels[sum] ??= [];
        levels[sum].push(step.state);
      }
    }
  }
  return null;
}

test('the solver’s reduced action set finds the same cost as all actions', () => {
  // Two members with quorums of one keep the full search small.
  const board = createModelConfig({ acceptors: 2, values: 2, ballots: 2, quorum1: 1, quorum2: 1 });
  const start = adversaryEngine.init(board, 0);
  const solution = solve(start)!;
  const moves = solution.reduce(
    ({ state, sum }, action) => {
      if (action.type === 'guess') return { state, sum };
      const step = adversaryEngine.step(state, action);
      return { state: step.state, sum: sum + countMoves(step.events) };
    },
    { state: start, sum: 0 },
  ).sum;
  expect(findMinCost(start)).toBe(moves);
});

test('after a disagreement the solver only guesses, even if a member is paused', () => {
  const game = adversaryChallenges[0]!;
  const { state } = playActions(game, getSolution(game).slice(0, -1)).at(-1)!;
  expect(solve({ ...state, paused: 0b100 })).toEqual([{ type: 'guess', rule: 'break-promise' }]);
});

test('the solver finds no violation if no rule is disabled', () => {
  const start = adversaryEngine.init(createModelConfig({ acceptors: 3, values: 2, ballots: 3 }), 0);
  expect(solve(start)).toBeNull();
});

/** Otherwise the final guess would be luck. */
test('captions distinguish the disabled rules', () => {
  const listCaptions = (id: string) => {
    const game = adversaryChallenges.find((one) => one.id === id)!;
    const frames = playActions(game, getSolution(game));
    return frames.map(({ state, events }) => game.scenario.engine.caption(state, events as []));
  };
  expect(listCaptions('saboteur-2').join(' ')).toMatch(
    /reports green from ballot 0\. R1 [^.]* proposes blue, its own/,
  );
  expect(listCaptions('saboteur-3').join(' ')).toMatch(
    /reports blue from ballot 1\. R2 [^.]* proposes green, which R0/,
  );
  expect(listCaptions('saboteur-4').join(' ')).toMatch(
    /R2 accepts blue in ballot 1\..*R2 accepts green in ballot 0\..*reports green from ballot 0/,
  );
});
