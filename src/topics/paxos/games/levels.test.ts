import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getGameStatus, getMoveRefusal } from '#core/challenge.ts';
import { changeConfig } from '#core/configure.ts';
import { runToEnd } from '#core/slices.ts';
import { playMoves } from '#core/testing/play-game.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { getBranch, openTimeline } from '#core/timeline.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { parseScript } from '../engine/game/script.ts';
import { changeSetting } from '../engine/game/settings.ts';
import { SEED } from '../figures/testing/frames.ts';
import { scenarios } from '../scenarios/index.ts';
import { BRIEFINGS } from './briefings.ts';
import { explainStoppedAttack } from './failures.ts';
import { GREEN_CHOSEN, THREE_BLOCKED } from './goals.ts';
import { levelChallenges } from './level-games.ts';
import { getLevelNumber, isWinnable, LEVELS, type Level } from './levels.ts';

const open = (level: Level) => openTimeline(scenarios.find(({ id }) => id === level.scenario)!);
const listFrames = (level: Level) => open(level).branches[0]!.frames.slice(level.start);
const numbered = LEVELS.map((level) => [getLevelNumber(level), level] as const);

test.each(numbered)('level %i starts where its game starts', (_, level) => {
  const { engine, config, seed } = level.game.scenario;
  expect(listFrames(level)[0]!.state).toEqual(engine.init(config, seed));
});

describe.each(numbered.filter(([, level]) => isWinnable(level)))('level %i', (number, level) => {
  const { game } = level;

  test('par equals the result of a search', async () => {
    expect(game.par).toBe(await searchPar(game));
  });

  test('its scenario plays a solution', () => {
    const frames = listFrames(level);
    const played = frames.slice(0, frames.findIndex(({ state }) => game.isWon(state)) + 1);
    const { moves, outcome } = getGameStatus(game, played);
    expect(outcome).toBe('won');
    // The released duel also delivers one accept message in each of its three blocked ballots.
    expect(moves).toBe(game.par + (number === 8 ? 3 : 0));
  });
});

test('the pars of the new games follow from the sizes of the quorums', () => {
  const { normalRun, splitVote, twoReports, duel } = levelChallenges;
  // Prepare, three deliveries and three promises, the proposal, and three deliveries.
  expect(normalRun.par).toBe(1 + 3 + 3 + 1 + 3);
  // After four votes some value has two, and the fifth could be its third.
  expect(splitVote.par).toBe(5);
  expect(twoReports.par).toBe(2 + 1 + 2);
  // Three ballots up to their proposal, and phase 1 of a fourth.
  expect(duel.par).toBe(3 * (1 + 2 + 1) + (1 + 2));
});

test.each([
  ['normalRun', [0]],
  ['duel', [0, 1, 2, 3]],
] as const)('the hints of %s start the lowest ballots', async (name, ballots) => {
  const { scenario, loadSolver } = levelChallenges[name];
  const moves = runToEnd((await loadSolver())(gameEngine.init(scenario.config, scenario.seed)))!;
  expect(moves.flatMap((move) => (move.type === 'ask' ? move.ballot : []))).toEqual(ballots);
});

test('level 7 cannot be won', async () => {
  const [level] = LEVELS.filter((each) => !isWinnable(each));
  expect(getLevelNumber(level!)).toBe(7);
  const solve = await level!.game.loadSolver();
  expect(runToEnd(solve(listFrames(level!)[0]!.state))).toBeNull();
});

test('an acceptor of level 7 can crash, and restarts with its state in the same move', () => {
  const { game } = LEVELS[6]!;
  const frames = playMoves(game, [
    ...parseScript('ask 0\npromise 0: R1'),
    { type: 'crash', member: 1 },
  ]);
  expect(frames.at(-1)!.state).toMatchObject({ crashed: 0, spec: { maxBal: [-1, 0, -1] } });
  expect(getGameStatus(game, frames).moves).toBe(3);
});

test('the levels have the names of the article’s headings, and each has a briefing', () => {
  const headings = readFileSync('content/paxos-board-game.mdx', 'utf8').match(
    /(?<=^## )Level .*/gm,
  );
  expect(numbered.map(([number, { name }]) => `Level ${number}: ${name}`)).toEqual(headings);
  expect(BRIEFINGS).toHaveLength(LEVELS.length);
});

test('the article lists the rules in order, by the names on their cards', () => {
  const listed = readFileSync('content/paxos-board-game.mdx', 'utf8').match(
    /(?<=^\d\. \*\*).*?(?=\.\*\*)/gm,
  );
  expect(listed).toEqual(LEVELS.flatMap(({ rule }) => rule?.name ?? []));
});

function replayWithRule(number: number): ReturnType<typeof getBranch> {
  const level = LEVELS[number - 1]!;
  const { removes, adaptAction } = level.rule!;
  const timeline = open(level);
  const change = { setting: 'rule', rule: removes!, isOn: true } as const;
  const replayed = changeConfig(timeline, {
    config: changeSetting(timeline.scenario.config, change),
    branch: 0,
    frame: timeline.branches[0]!.frames.length - 1,
    isLiteral: true,
    adaptAction,
    explainRefusal: explainStoppedAttack,
  });
  return getBranch(replayed.timeline, replayed.branch);
}

test.each([
  [3, /R1 may not propose blue.*R1 has reported green\.$/],
  [5, /R2 may not propose green.*reported blue.*highest/],
  [6, /R1 may not propose blue.*R1 has reported green\.$/],
])('with its rule, the solution of level %i stops at the move that it forbids', (number, stop) => {
  expect(replayWithRule(number).stop?.message).toMatch(stop);
});

test('with its rule, the late accept message of level 4 is delivered and rejected', () => {
  const { frames, stop } = replayWithRule(4);
  expect(stop).toBeUndefined();
  expect(frames.flatMap(({ events }) => events)).toContainEqual({
    kind: 'ignore',
    message: '2a',
    ballot: 0,
    member: 1,
    value: 0,
  });
});

test.each([
  ['level 1', levelChallenges.normalRun, GREEN_CHOSEN],
  ['level 8', levelChallenges.duel, THREE_BLOCKED],
])('the bound of the search for %s never overestimates', async (_, game, goal) => {
  // That follows if it is 0 at the goal, and no move lowers it by more than 1.
  let wins = 0;
  const walk = (draws: readonly number[]) => {
    let state = gameEngine.init(game.scenario.config, 1);
    for (const draw of draws) {
      const moves = gameEngine.enabled(state).filter((each) => !getMoveRefusal(game, state, each));
      const next = moves.map((move) => gameEngine.step(state, move).state);
      const bounds = next.map(goal.distance);
      const bound = goal.distance(state);
      if (goal.isReached(state)) {
        expect(bound).toBe(0);
        wins += 1;
      }
      if (next.length === 0) return;
      expect(Math.min(...bounds) + 1).toBeGreaterThanOrEqual(bound);
      // Most moves go towards the goal, so that the walks reach it.
      const best = next.filter((_, index) => bounds[index] === Math.min(...bounds));
      const choices = draw % 4 === 0 ? next : best;
      state = choices[(draw >> 2) % choices.length]!;
    }
  };
  await fc.assert(fc.property(fc.array(fc.nat(999), { minLength: 30, maxLength: 30 }), walk), {
    seed: SEED,
    numRuns: scaleRuns(60),
  });
  expect(wins).toBeGreaterThan(0);
});
