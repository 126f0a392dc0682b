import { describe, expect, test } from 'vitest';
import { gameEngine } from '../game/engine.ts';
import { listReceivedPromises } from '../game/messages.ts';
import type { GameAction, GameState } from '../game/types.ts';
import { checkAgreement } from '../spec/invariants.ts';
import { NONE } from '../spec/types.ts';
import { listDailyPositions, listMisleadingPositions } from './daily-positions.ts';
import { getNextVoter, isSolved, leaderEngine } from './engine.ts';
import { BALLOT, LEADER, listSafeValues, MODEL, type Position } from './position.ts';
import type { LeaderState } from './types.ts';

const [GREEN, BLUE, RED] = [0, 1, 2];
/** R3 has voted green itself; R2 reports blue from a later ballot. */
const OUTDATED_OWN_VOTE: Position = [
  [3, 1, GREEN],
  [0, NONE, NONE],
  [2, 2, BLUE],
];
const dailyPositions = listDailyPositions();

/** Proposes a value and applies all votes that follow. */
function propose(position: Position, value: number): readonly LeaderState[] {
  const states = [
    leaderEngine.step(leaderEngine.init(position, 0), { type: 'choose', value }).state,
  ];
  for (;;) {
    const member = getNextVoter(states.at(-1)!);
    if (member === null) return states;
    states.push(leaderEngine.step(states.at(-1)!, { type: 'vote', member }).state);
  }
}

/** Phase 2a of Paxos.tla: the latest vote reported, and any value where there is none. */
function listPhase2aValues(position: Position): readonly number[] {
  const highest = Math.max(...position.map(([, ballot]) => ballot));
  return highest === NONE
    ? [GREEN, BLUE, RED]
    : [position.find(([, ballot]) => ballot === highest)![2]];
}

test('the values safe in every history are those that Phase2a allows', () => {
  const equalVotes: Position = [
    [3, 0, RED],
    [4, 0, RED],
    [1, NONE, NONE],
  ];
  const noVotes: Position = [0, 1, 2].map((at) => [[3, 0, 1][at]!, NONE, NONE]);
  for (const position of [OUTDATED_OWN_VOTE, equalVotes, noVotes, ...listMisleadingPositions()]) {
    expect(listSafeValues(position)).toEqual(listPhase2aValues(position));
  }
});

test('refuses a position with two values in one ballot', () => {
  const position = OUTDATED_OWN_VOTE.with(1, [0, 2, RED]) as [number, number, number][];
  expect(
    leaderEngine.refusalReason(leaderEngine.init(OUTDATED_OWN_VOTE, 0), {
      type: 'set-up',
      position,
    }),
  ).toContain('No run');
});

describe('daily positions', () => {
  test('are distinct, and consecutive days differ in voters or ballots', () => {
    expect(new Set(dailyPositions.map((position) => JSON.stringify(position))).size).toBe(
      dailyPositions.length,
    );
    expect(dailyPositions.length).toBeGreaterThan(350);
    for (const [day, position] of dailyPositions.slice(1).entries()) {
      const places = [dailyPositions[day]!, position].map((one) =>
        one.map((report) => report.slice(0, 2)).join(),
      );
      expect(places[0]).not.toBe(places[1]);
    }
  });

  test('make R3’s own, the most frequent and the first reported value unsafe', () => {
    for (const position of dailyPositions) {
      const votes = position.filter(([, ballot]) => ballot !== NONE);
      const [safeValue] = listPhase2aValues(position);
      const first = position.slice(1).find(([, ballot]) => ballot !== NONE)!;
      expect(first[2]).not.toBe(safeValue);
      expect(position[0]![2]).not.toBe(safeValue);
      expect(votes.filter(([, , value]) => value === safeValue)).toHaveLength(1);
      for (const value of [GREEN, BLUE, RED]) {
        const end = propose(position, value).at(-1)!;
        expect(isSolved(end)).toBe(value === safeValue);
        expect(checkAgreement(end.spec) === null).toBe(value === safeValue);
      }
    }
  });
});

test('the revealed history is legal up to the unsafe proposal', () => {
  for (const position of [OUTDATED_OWN_VOTE, ...listMisleadingPositions()]) {
    for (const value of [GREEN, BLUE, RED].filter(
      (one) => !listPhase2aValues(position).includes(one),
    )) {
      const [chosen, ...votes] = propose(position, value);
      expect(votes).toHaveLength(3);
      const before = replay(chosen!, position);
      const reported = listReceivedPromises(before, BALLOT).map((m) => [
        m.acceptor,
        m.votedBallot,
        m.votedValue,
      ]);
      expect(reported).toEqual(position.toSorted(([one], [other]) => one - other));
      expect(
        gameEngine.refusalReason(before, { type: 'propose', ballot: BALLOT, value }),
      ).toContain('may not');
      expect(
        gameEngine.refusalReason(before, {
          type: 'propose',
          ballot: BALLOT,
          value: listPhase2aValues(position)[0]!,
        }),
      ).toBeNull();
      // Another value is chosen, which R3's promises do not reveal.
      expect(checkAgreement(before.spec)).toBeNull();
      expect(LEADER).toBe(position[0]![0]);
    }
  }
});

/** Replays in `gameEngine` all actions that precede R3's proposal. */
function replay({ spec }: LeaderState, position: Position): GameState {
  const moves: GameAction[] = [];
  for (let ballot = 0; ballot < MODEL.ballots; ballot += 1) {
    const messages = spec.messages.filter((m) => m.ballot === ballot);
    const order = position.map(([member]) => member);
    if (messages.some((m) => m.type === '1a')) moves.push({ type: 'ask', ballot });
    const promised = messages.flatMap((m) => (m.type === '1b' ? [m.acceptor] : []));
    promised.sort((one, other) => order.indexOf(one) - order.indexOf(other));
    moves.push(...promised.map((member): GameAction => ({ type: 'promise', ballot, member })));
    if (ballot === BALLOT) break;
    for (const m of messages)
      if (m.type === '2a') moves.push({ type: 'propose', ballot, value: m.value });
    for (const m of messages) {
      if (m.type === '2b') moves.push({ type: 'vote', ballot, member: m.acceptor, value: m.value });
    }
  }
  const start = gameEngine.init({ board: MODEL, replies: 'at-once' }, 0);
  return moves.reduce((state, move) => gameEngine.step(state, move).state, start);
}
