import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { listChosen } from '../spec/chosen.ts';
import { createModelConfig } from '../spec/model-config.ts';
import type { BrokenRule } from '../spec/types.ts';
import { gameEngine } from './engine.ts';
import { rules } from './rules.ts';
import { parseScript } from './script.ts';
import type { GameConfig, GameState } from './types.ts';

const { getRefusal } = rules;

const FIVE_ACCEPTORS: GameConfig = {
  board: createModelConfig({ acceptors: 5, values: 3, ballots: 6 }),
  replies: 'at-once',
};

function play(text: string, config = FIVE_ACCEPTORS): GameState {
  let state = gameEngine.init(config, 1);
  for (const action of parseScript(text)) {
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

  test('allows R3 one value and explains the refusal of the others', () => {
    const refusal = getRefusal(state, { type: 'propose', ballot: 3, value: 0 })!;
    expect(refusal.title).toBe('R3 may not propose green');
    expect(refusal.rule).toBe('Adopt the reported value with the highest ballot.');
    expect(refusal.reasons).toEqual([
      { text: expect.stringMatching(/R2.*blue.*2/), cells: [{ member: 2, ballot: 2 }] },
      {
        text: expect.stringMatching(/R1 and R4.*blue/),
        cells: [
          { member: 1, ballot: 2 },
          { member: 4, ballot: 2 },
        ],
      },
    ]);
    expect(getRefusal(state, { type: 'propose', ballot: 3, value: 1 })).toBeNull();
    expect(getRefusal(state, { type: 'propose', ballot: 3, value: 2 })?.rule).toBe(refusal.rule);
  });

  test('refuses a vote below the promised ballot', () => {
    const refusal = getRefusal(state, { type: 'vote', ballot: 1, member: 0, value: 0 });
    expect(refusal?.rule).toBe('Never accept a ballot below the promised one.');
    expect(refusal?.reasons[0]).toEqual({
      text: 'R0 has promised ballot 3, so it rejects ballot 1.',
      cells: [{ member: 0, ballot: 3 }],
    });
  });

  test('chooses blue', () => {
    const end = play(`${RIVALS}
      propose 3 blue
      vote 3: R3 R0 R2`);
    expect(listChosen(end.spec)).toMatchObject([{ ballot: 3, value: 1 }]);
    expect(gameEngine.enabled(end).length).toBeGreaterThan(0);
  });
});

describe('a disabled rule', () => {
  const createConfig = (broken: BrokenRule | null): GameConfig => ({
    board: createModelConfig({ acceptors: 3, values: 2, ballots: 3, broken }),
    replies: 'at-once',
  });
  const GREEN_CHOSEN = `
    ask 0
    promise 0: R0 R1
    propose 0 green
    vote 0: R0 R1`;
  /** R2 votes in ballot 1, which it never promised, and then in ballot 0. */
  const VOTE_WITHOUT_PROMISE = `
    ask 0
    promise 0: R0 R1
    ask 1
    promise 1: R0 R1
    propose 1 blue
    vote 1: R2`;

  test('lets a leader count promises for a ballot that it led before', () => {
    const propose = { type: 'propose', ballot: 2, value: 1 } as const;
    expect(getRefusal(play(GREEN_CHOSEN, createConfig(null)), propose)?.rule).toBe(
      'Propose only when a quorum has promised.',
    );
    const late = play(GREEN_CHOSEN, createConfig('late-promises'));
    expect(getRefusal(late, propose)).toBeNull();
    // R1 leads ballot 1 and has received no promise.
    expect(getRefusal(late, { ...propose, ballot: 1 })).not.toBeNull();
    const { state, events } = gameEngine.step(late, propose);
    expect(gameEngine.caption(state, events)).toContain('old promises for ballot 0');
  });

  test('lets a member delete its votes, and only once a colour has won', () => {
    const prune = { type: 'prune', member: 0 } as const;
    expect(getRefusal(play(GREEN_CHOSEN, createConfig(null)), prune)?.rule).toBe(
      'Keep the state even after a value is chosen.',
    );
    expect(
      getRefusal(play('ask 0\npromise 0: R0', createConfig('prune')), prune)?.reasons[0]?.text,
    ).toBe('No value is chosen yet.');
    const { spec } = gameEngine.step(play(GREEN_CHOSEN, createConfig('prune')), prune).state;
    expect([spec.maxBal[0], spec.maxVBal[0], spec.maxVal[0]]).toEqual([-1, -1, -1]);
  });

  test('vote-no-promise allows a promise below an earlier vote', () => {
    const promise = { type: 'promise', ballot: 0, member: 2 } as const;
    expect(
      getRefusal(play(VOTE_WITHOUT_PROMISE, createConfig(null)), promise)?.reasons[0]?.text,
    ).toBe('R2 has accepted a value in ballot 1, so it rejects ballot 0.');
    expect(
      getRefusal(play(VOTE_WITHOUT_PROMISE, createConfig('vote-no-promise')), promise),
    ).toBeNull();
  });

  test('one-number renumbers a stored vote on a promise', () => {
    const { spec } = play(`${GREEN_CHOSEN}\nask 1\npromise 1: R0`, createConfig('one-number'));
    expect([spec.maxVBal[0], spec.maxVal[0]]).toEqual([1, 0]);
  });
});

describe('after two votes for red, the caption of a quorum', () => {
  const captionAfter = (first: string) => {
    const state = play(
      `ask 0\npromise 0: R0 R1 R2\npropose 0 red\nvote 0: R0 R1\nask 1\npromise 1: ${first} R3`,
    );
    const step = gameEngine.step(state, parseScript('promise 1: R4')[0]!);
    return gameEngine.caption(step.state, step.events);
  };
  test('excludes red if all three other members have promised', () => {
    expect(captionAfter('R2')).toContain('never choose red');
  });
  test('requires red if one of its voters has promised', () => {
    expect(captionAfter('R0')).toContain('must propose red');
  });
});
