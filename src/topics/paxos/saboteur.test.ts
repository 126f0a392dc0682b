import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { assertWon, getGameStatus } from '../../lab/challenge.ts';
import { encodeRun, openLink } from '../../lab/link.ts';
import { runToEnd } from '../../lab/slices.ts';
import { type AnyFrame, computeFrames, createMainRun } from '../../lab/timeline.ts';
import { saboteurEngine, winnersIn } from './engine/saboteur/engine.ts';
import { fewestWords, movesIn } from './engine/saboteur/solve.ts';
import type { SaboteurAction, SaboteurState } from './engine/saboteur/types.ts';
import { boardOf } from './engine/spec/board.ts';
import { identify } from './engine/spec/paxos.ts';
import { saboteurs } from './saboteur.ts';

type Game = (typeof saboteurs)[number];

const played = ({ scenario }: Game, actions: readonly SaboteurAction[]): readonly AnyFrame[] =>
  computeFrames(scenario, {
    ...createMainRun(scenario),
    deviations: actions.map((action, at) => ({ at, action })),
  });
const solved = (state: SaboteurState) => runToEnd(fewestWords(state));

const shortestGames = new Map<Game, readonly SaboteurAction[]>();
/** A shortest game from the start. Its search takes seconds, so it runs once for each game. */
function shortestGame(game: Game): readonly SaboteurAction[] {
  const found = shortestGames.get(game) ?? solved(played(game, [])[0]!.state)!;
  shortestGames.set(game, found);
  return found;
}

/**
 * The shortest games of the specification, as TLC counts them. Here R0 has asked before the first
 * move, and machines that choose by themselves can never do it in fewer.
 */
const SHORTEST: Readonly<Record<string, number>> = {
  'break-promise': 12,
  'ignore-votes': 12,
  'copy-any': 17,
  'lower-overwrites': 17,
};

describe.each(saboteurs.map((game) => [game.id, game] as const))('%s', (_, game) => {
  const { board } = played(game, [])[0]!.state.spec;

  test('has the par that a search of all games proves, and no less than the specification allows', async () => {
    expect(await game.loadSolver()).toBe(fewestWords);
    const shortest = getGameStatus(game, played(game, shortestGame(game)));
    expect(shortest).toEqual({ moves: game.par, outcome: 'won' });
    expect(game.par).toBeGreaterThanOrEqual(SHORTEST[board.broken]! - 1);
  });

  test('a link replays a won game, and a wrong guess costs a move', async () => {
    const way = shortestGame(game);
    const wrong = saboteurs
      .map((other) => other.scenario.config.broken)
      .find((r) => r !== board.broken);
    const actions = way.toSpliced(-1, 0, { type: 'guess', rule: wrong } as SaboteurAction);
    expect(getGameStatus(game, played(game, actions))).toEqual({
      moves: game.par + 1,
      outcome: 'won',
    });
    const deviations = actions.map((action, at) => ({ at, action }));
    const a = encodeRun({ ...createMainRun(game.scenario), deviations });
    const { timeline, notice } = await openLink(game.scenario, new URLSearchParams({ a }));
    expect(notice).toBeNull();
    expect(() => assertWon(game, timeline.branches.at(-1)!.frames)).not.toThrow();
  });

  test('can be played on from anywhere, and is never shorter than par', () => {
    fc.assert(
      fc.property(fc.array(fc.nat({ max: 1000 }), { maxLength: 14 }), (draws) => {
        const actions: SaboteurAction[] = [];
        let state: SaboteurState = played(game, [])[0]!.state;
        for (const draw of draws) {
          const menu = saboteurEngine.enabled(state);
          const action = menu[draw % menu.length];
          if (!action) break;
          actions.push(action);
          state = saboteurEngine.step(state, action).state;
        }
        // From the start it is the shortest game, which is searched already.
        if (actions.length === 0) return;
        const rest = game.isWon(state) ? [] : solved(state);
        if (rest === null) return;
        const { moves, outcome } = getGameStatus(game, played(game, [...actions, ...rest]));
        expect(outcome).toBe('won');
        expect(moves).toBeGreaterThanOrEqual(game.par);
      }),
      { seed: 7, numRuns: 5 },
    );
  });
});

/** The fewest moves over every action there is: to copy, to lose, and to silence anybody, too. */
function fewestOfAll(start: SaboteurState): number | null {
  const id = ({ spec, mail, silent, leads, heard }: SaboteurState) =>
    `${identify(spec)} ${silent} ${leads} ${heard} ${JSON.stringify(mail)}`;
  const best = new Map([[id(start), 0]]);
  const levels = [[start]];
  for (let moves = 0; moves < levels.length; moves += 1) {
    for (const state of levels[moves] ?? []) {
      if (winnersIn(state) > 1) return moves;
      for (const action of saboteurEngine.enabled(state)) {
        // With two copies there is all that more of them could do.
        if (action.type === 'copy' && state.mail.some(({ copies }) => copies > 1)) continue;
        const step = saboteurEngine.step(state, action);
        const sum = moves + movesIn(step.events);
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

test('three kinds of move are enough for the search: all kinds together find nothing shorter', () => {
  // Two members that decide alone: a game short enough to look at with every action.
  const board = boardOf({ acceptors: 2, values: 2, ballots: 2, quorum1: 1, quorum2: 1 });
  const start = saboteurEngine.init(board, 0);
  const way = solved(start)!;
  const moves = way.reduce(
    ({ state, sum }, action) => {
      if (action.type === 'guess') return { state, sum };
      const step = saboteurEngine.step(state, action);
      return { state: step.state, sum: sum + movesIn(step.events) };
    },
    { state: start, sum: 0 },
  ).sum;
  expect(fewestOfAll(start)).toBe(moves);
});

test('while all rules are kept, two colours never win, whatever is carried, lost or silenced', () => {
  const start = saboteurEngine.init(boardOf({ acceptors: 3, values: 2, ballots: 3 }), 0);
  expect(solved(start)).toBeNull();
});

/** Else the question at the end would be one of luck. */
test('what the machines say is enough to tell the rules apart', () => {
  const told = (id: string) => {
    const game = saboteurs.find((one) => one.id === id)!;
    const frames = played(game, shortestGame(game));
    return frames.map(({ state, events }) => game.scenario.engine.caption(state, events as []));
  };
  expect(told('saboteur-2').join(' ')).toMatch(
    /last voted green, in ballot 0\. R1 has heard enough, and proposes blue, its own choice\./,
  );
  expect(told('saboteur-3').join(' ')).toMatch(
    /last voted blue, in ballot 1\. R2 has heard enough, and proposes green, as R0 voted\./,
  );
  expect(told('saboteur-4').join(' ')).toMatch(
    /R2 votes blue in ballot 1\..*R2 votes green in ballot 0\..*last voted green, in ballot 0/,
  );
});
