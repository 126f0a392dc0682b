import { describe, expect, test } from 'vitest';
import { findViolation } from '../../../../lab/engine.ts';
import { boardOf } from '../spec/board.ts';
import { chosenAt } from '../spec/chosen.ts';
import type { BrokenRule } from '../spec/types.ts';
import { gameEngine } from './engine.ts';
import { rules } from './rules.ts';
import { game } from './script.ts';
import type { GameConfig, GameState } from './types.ts';

const { getRefusal } = rules;

const five: GameConfig = {
  board: boardOf({ acceptors: 5, values: 3, ballots: 6 }),
  replies: 'at-once',
};

function play(text: string, config = five): GameState {
  let state = gameEngine.init(config, 1);
  for (const action of game(text)) {
    const step = gameEngine.step(state, action);
    state = step.state;
    expect(gameEngine.caption(state, step.events)).toMatch(/\.$/);
    expect(findViolation(gameEngine, state)).toBeNull();
  }
  return state;
}

const RIVALS = `
  ask 1
  promise 1: R1 R3 R4
  propose 1 green
  vote 1: R1 R3
  ask 2
  promise 2: R2 R4 R0
  propose 2 blue
  vote 2: R2
  ask 3
  promise 3: R0 R3 R2
`;

describe('the board of three rival ballots', () => {
  const state = play(RIVALS);

  test('leaves R3 one colour, and says why not the others', () => {
    const refusal = getRefusal(state, { type: 'propose', ballot: 3, value: 0 })!;
    expect(refusal.title).toBe('R3 may not propose green');
    expect(refusal.rule).toBe('Copy the reported vote that has the highest ballot.');
    expect(refusal.reasons).toEqual([
      { text: 'R2 reports blue in ballot 2: the highest.', cells: [{ member: 2, ballot: 2 }] },
      { text: 'R3’s own green is from ballot 1: lower.', cells: [{ member: 3, ballot: 1 }] },
      {
        text: 'R1 and R4 may yet vote blue: both colours could win.',
        cells: [
          { member: 1, ballot: 2 },
          { member: 4, ballot: 2 },
        ],
      },
    ]);
    expect(getRefusal(state, { type: 'propose', ballot: 3, value: 1 })).toBeNull();
    expect(getRefusal(state, { type: 'propose', ballot: 3, value: 2 })?.reasons[1]?.text).toBe(
      'Nobody that R3 has heard voted red.',
    );
  });

  test('closes what was promised away', () => {
    const refusal = getRefusal(state, { type: 'vote', ballot: 1, member: 0, value: 0 });
    expect(refusal?.rule).toBe('Keep the promise: never vote in an earlier ballot.');
    expect(refusal?.reasons[0]).toEqual({
      text: 'R0 promised ballot 3, so ballot 1 is closed to it.',
      cells: [{ member: 0, ballot: 3 }],
    });
  });

  test('ends in blue', () => {
    const end = play(`${RIVALS}
      propose 3 blue
      vote 3: R3 R0 R2`);
    expect(chosenAt(end.spec)).toMatchObject([{ ballot: 3, value: 1 }]);
    expect(gameEngine.enabled(end).length).toBeGreaterThan(0);
  });
});

describe('a rule that is off', () => {
  const three = (broken: BrokenRule | null): GameConfig => ({
    board: boardOf({ acceptors: 3, values: 2, ballots: 3, broken }),
    replies: 'at-once',
  });
  const WON = `
    ask 0
    promise 0: R0 R1
    propose 0 green
    vote 0: R0 R1`;
  /** R2 votes in ballot 1, which it never promised, and then in ballot 0. */
  const DOWNWARDS = `
    ask 0
    promise 0: R0 R1
    ask 1
    promise 1: R0 R1
    propose 1 blue
    vote 1: R2`;

  test('lets a leader count promises for a ballot that it led before', () => {
    const propose = { type: 'propose', ballot: 2, value: 1 } as const;
    expect(getRefusal(play(WON, three(null)), propose)?.rule).toBe(
      'Propose only when a quorum has promised.',
    );
    const late = play(WON, three('late-promises'));
    expect(getRefusal(late, propose)).toBeNull();
    // R1 leads ballot 1, and nobody has promised it anything.
    expect(getRefusal(late, { ...propose, ballot: 1 })).not.toBeNull();
    const { state, events } = gameEngine.step(late, propose);
    expect(gameEngine.caption(state, events)).toContain('promises for ballot 0, which came late');
  });

  test('lets a member delete its votes, and only once a colour has won', () => {
    const prune = { type: 'prune', member: 0 } as const;
    expect(getRefusal(play(WON, three(null)), prune)?.rule).toBe(
      'Keep promise and votes, also when a colour has won.',
    );
    expect(getRefusal(play('ask 0\npromise 0: R0', three('prune')), prune)?.reasons[0]?.text).toBe(
      'No colour has won yet.',
    );
    const { spec } = gameEngine.step(play(WON, three('prune')), prune).state;
    expect([spec.maxBal[0], spec.maxVBal[0], spec.maxVal[0]]).toEqual([-1, -1, -1]);
  });

  test('leaves an earlier ballot open to whoever has voted, if a vote is no promise', () => {
    const promise = { type: 'promise', ballot: 0, member: 2 } as const;
    expect(getRefusal(play(DOWNWARDS, three(null)), promise)?.reasons[0]?.text).toBe(
      'R2 voted in ballot 1, so ballot 0 is closed to it.',
    );
    expect(getRefusal(play(DOWNWARDS, three('vote-no-promise')), promise)).toBeNull();
  });

  test('makes an old vote look new, if one number stands for promise and vote', () => {
    const { spec } = play(`${WON}\nask 1\npromise 1: R0`, three('one-number'));
    expect([spec.maxVBal[0], spec.maxVal[0]]).toEqual([1, 0]);
  });
});
