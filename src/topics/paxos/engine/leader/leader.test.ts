import { describe, expect, test } from 'vitest';
import { gameEngine } from '../game/engine.ts';
import { heardBy } from '../game/messages.ts';
import type { GameAction, GameState } from '../game/types.ts';
import { disagreement } from '../spec/invariants.ts';
import { NONE } from '../spec/types.ts';
import { isSettled, leaderEngine, voterIn } from './engine.ts';
import { BALLOT, BOARD, LEADER, type Position, safeIn } from './position.ts';
import { traps, yearOfTraps } from './traps.ts';
import type { LeaderState } from './types.ts';

const [GREEN, BLUE, RED] = [0, 1, 2];
/** R3 has voted green itself; R2 reports blue from a later ballot. */
const OWN: Position = [
  [3, 1, GREEN],
  [0, NONE, NONE],
  [2, 2, BLUE],
];
const year = yearOfTraps();

/** Proposes a colour, and lets everybody vote who then would. */
function propose(position: Position, value: number): readonly LeaderState[] {
  const states = [
    leaderEngine.step(leaderEngine.init(position, 0), { type: 'choose', value }).state,
  ];
  for (;;) {
    const member = voterIn(states.at(-1)!);
    if (member === null) return states;
    states.push(leaderEngine.step(states.at(-1)!, { type: 'vote', member }).state);
  }
}

/** Phase 2a of Paxos.tla: the latest vote reported, and any value where there is none. */
function ruleFor(position: Position): readonly number[] {
  const highest = Math.max(...position.map(([, ballot]) => ballot));
  return highest === NONE
    ? [GREEN, BLUE, RED]
    : [position.find(([, ballot]) => ballot === highest)![2]];
}

test('what does no harm on any board is what the rule of Paxos allows', () => {
  const alike: Position = [
    [3, 0, RED],
    [4, 0, RED],
    [1, NONE, NONE],
  ];
  const nobody: Position = [0, 1, 2].map((at) => [[3, 0, 1][at]!, NONE, NONE]);
  for (const position of [OWN, alike, nobody, ...traps()]) {
    expect(safeIn(position)).toEqual(ruleFor(position));
  }
});

test('no game leads to two colours in one ballot', () => {
  const position = OWN.with(1, [0, 2, RED]) as [number, number, number][];
  expect(
    leaderEngine.refusalReason(leaderEngine.init(OWN, 0), { type: 'set-up', position }),
  ).toContain('No game');
});

describe('the positions of the days', () => {
  test('are all different, and neighbours have their votes in other places', () => {
    expect(new Set(year.map((position) => JSON.stringify(position))).size).toBe(year.length);
    expect(year.length).toBeGreaterThan(350);
    for (const [day, position] of year.slice(1).entries()) {
      const places = [year[day]!, position].map((one) =>
        one.map((report) => report.slice(0, 2)).join(),
      );
      expect(places[0]).not.toBe(places[1]);
    }
  });

  test('are lost by R3’s own colour, by what most report, and by what is heard first', () => {
    for (const position of year) {
      const votes = position.filter(([, ballot]) => ballot !== NONE);
      const [right] = ruleFor(position);
      const first = position.slice(1).find(([, ballot]) => ballot !== NONE)!;
      expect(first[2]).not.toBe(right);
      expect(position[0]![2]).not.toBe(right);
      expect(votes.filter(([, , value]) => value === right)).toHaveLength(1);
      for (const value of [GREEN, BLUE, RED]) {
        const end = propose(position, value).at(-1)!;
        expect(isSettled(end)).toBe(value === right);
        expect(disagreement(end.spec) === null).toBe(value === right);
      }
    }
  });
});

test('the board that is shown was come to by the rules, but for the one proposal', () => {
  for (const position of [OWN, ...traps()]) {
    for (const value of [GREEN, BLUE, RED].filter((one) => !ruleFor(position).includes(one))) {
      const [chosen, ...votes] = propose(position, value);
      expect(votes).toHaveLength(3);
      const before = replay(chosen!, position);
      const told = heardBy(before, BALLOT).map((m) => [m.acceptor, m.votedBallot, m.votedValue]);
      expect(told).toEqual(position.toSorted(([one], [other]) => one - other));
      expect(
        gameEngine.refusalReason(before, { type: 'propose', ballot: BALLOT, value }),
      ).toContain('may not');
      expect(
        gameEngine.refusalReason(before, {
          type: 'propose',
          ballot: BALLOT,
          value: ruleFor(position)[0]!,
        }),
      ).toBeNull();
      // Another colour has won, and R3 cannot know.
      expect(disagreement(before.spec)).toBeNull();
      expect(LEADER).toBe(position[0]![0]);
    }
  }
});

/** Plays everything on a leader's board that came before its proposal in the game of the article. */
function replay({ spec }: LeaderState, position: Position): GameState {
  const moves: GameAction[] = [];
  for (let ballot = 0; ballot < BOARD.ballots; ballot += 1) {
    const here = spec.messages.filter((m) => m.ballot === ballot);
    const order = position.map(([member]) => member);
    if (here.some((m) => m.type === '1a')) moves.push({ type: 'ask', ballot });
    const promised = here.flatMap((m) => (m.type === '1b' ? [m.acceptor] : []));
    promised.sort((one, other) => order.indexOf(one) - order.indexOf(other));
    moves.push(...promised.map((member): GameAction => ({ type: 'promise', ballot, member })));
    if (ballot === BALLOT) break;
    for (const m of here)
      if (m.type === '2a') moves.push({ type: 'propose', ballot, value: m.value });
    for (const m of here) {
      if (m.type === '2b') moves.push({ type: 'vote', ballot, member: m.acceptor, value: m.value });
    }
  }
  const start = gameEngine.init({ board: BOARD, replies: 'at-once' }, 0);
  return moves.reduce((state, move) => gameEngine.step(state, move).state, start);
}
