import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { gameEngine } from '../../engine/game/engine.ts';
import { parseScript } from '../../engine/game/script.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import type { GameAction } from '../../engine/game/types.ts';
import { createModelConfig } from '../../engine/spec/model-config.ts';
import type { GameFrame } from '../board/game-view.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { createFormalPage } from './formal-view.ts';
import type { FormalPage } from './log-formal.ts';

const rivals = runScenario('three-rivals');
const quorum = rivals.at('quorum');
const getPage = (id: string, frame: number) => {
  const { frames } = runScenario(id);
  return createFormalPage(frames[frame - 1] ?? null, frames[frame]!, null);
};

/** The variables of each member, and the names of those that have changed. */
const formatColumns = ({ memberNames, rows }: FormalPage) =>
  memberNames.map((_, member) => rows.map(({ cells }) => cells[member]!.text).join(' '));
const listChangedVariables = ({ memberNames, rows }: FormalPage) =>
  memberNames.map((_, member) =>
    rows.filter(({ cells }) => cells[member]!.changed).map((r) => r.name),
  );

describe('the frame at which R3 has its quorum', () => {
  const view = createFormalPage(rivals.frames[quorum.index - 1]!, quorum, null);

  test('is Phase1b of R2, with true conjuncts and its effects', () => {
    expect(view.name).toBe('Phase1b(R2), m.bal = 3');
    expect(view.conditions.map((c) => c.formula)).toEqual([
      '3 ∈ Ballot',
      '∃ m ∈ msgs : m.type = "1a" ∧ m.bal = 3',
      '3 > maxBal[R2]',
    ]);
    expect(view.conditions.every((c) => c.holds)).toBe(true);
    expect(view.effects).toEqual([
      'maxBal′[R2] = 3',
      'Send([type |-> "1b", acc |-> R2, bal |-> 3, mbal |-> 2, mval |-> blue])',
    ]);
  });

  test('the three variables of every member, the changed one marked', () => {
    expect(formatColumns(view)).toEqual([
      ...['3 -1 None', '1 1 green', '3 2 blue', '3 1 green', '2 -1 None'],
    ]);
    expect(listChangedVariables(view)).toEqual([[], [], ['maxBal[a]'], [], []]);
    expect(view.legend).toContain('3 of type 1a, 9 of type 1b, 2 of type 2a, 3 of type 2b');
  });

  test('green is not enabled, by one conjunct and no other', () => {
    const green: GameAction = { type: 'propose', ballot: 3, value: 0 };
    const refusedPage = createFormalPage(rivals.frames[quorum.index - 1]!, quorum, green);
    expect([refusedPage.name, refusedPage.note]).toEqual([
      'Phase2a(3, green)',
      'was tried, and is not enabled.',
    ]);
    const failing = refusedPage.conditions.filter((c) => !c.holds && !c.isDisabled);
    expect(failing.map((c) => c.formula)).toEqual([
      'Q1bv = {} ∨ ∃ m ∈ Q1bv : m.mval = green ∧ ∀ n ∈ Q1bv : m.mbal ≥ n.mbal',
    ]);
    expect(refusedPage.effects).toEqual([]);
  });

  test('a vote in a closed ballot fails by maxBal, and by that alone', () => {
    const vote: GameAction = { type: 'vote', ballot: 1, member: 0, value: 0 };
    const failing = createFormalPage(null, quorum, vote).conditions.filter((c) => !c.holds);
    expect(failing.map((c) => c.formula)).toEqual(['1 ≥ maxBal[R0]']);
  });
});

test('the first frame is Init, and the others are named after their actions', () => {
  expect(getPage('clean', 0)).toMatchObject({ name: 'Init', conditions: [], effects: [] });
  expect([1, 2, 5, 6].map((frame) => getPage('clean', frame).name)).toEqual([
    'Phase1a(0)',
    'Phase1b(R0), m.bal = 0',
    'Phase2a(0, green)',
    'Phase2b(R0), m.bal = 0',
  ]);
  expect(formatColumns(getPage('clean', 6))[0]).toBe('0 0 green');
  expect(listChangedVariables(getPage('clean', 6))[0]).toEqual(['maxVBal[a]', 'maxVal[a]']);
});

test('a delivery maps to the action that it triggers, or to UNCHANGED', () => {
  const { labels } = runScenario('by-letter');
  expect(getPage('by-letter', 2).name).toBe('Phase1b(R0), m.bal = 0');
  expect(getPage('by-letter', 10).name).toBe('Phase2b(R0), m.bal = 0');
  for (const label of ['heard', 'lost', 'too-late']) {
    expect(getPage('by-letter', labels[label]!)).toMatchObject({
      name: 'UNCHANGED vars',
      conditions: [],
      effects: [],
    });
  }
});

test('with omit-votes the 1b message reports no vote', () => {
  const board = createModelConfig({ acceptors: 3, values: 2, ballots: 2, broken: 'omit-votes' });
  const state = gameEngine.init({ board, replies: 'at-once' }, 0);
  const frames: GameFrame[] = [{ index: 0, state, action: null, events: [] }];
  const script = 'ask 0\npromise 0: R0 R1\npropose 0 green\nvote 0: R1\nask 1\npromise 1: R1';
  for (const action of parseScript(script))
    frames.push({ index: frames.length, action, ...gameEngine.step(frames.at(-1)!.state, action) });
  expect(createFormalPage(frames.at(-2)!, frames.at(-1)!, null).effects.at(-1)).toContain(
    'mbal |-> -1, mval |-> None',
  );
});

test('a disabled conjunct is listed as disabled', () => {
  const { frames, labels } = runScenario('many-columns');
  const { conditions } = getPage('many-columns', 1);
  expect(frames[1]!.action!.type).toBe('propose');
  expect(labels['red-wins']).toBeGreaterThan(1);
  expect(conditions.filter((c) => c.isDisabled).map((c) => c.formula.slice(0, 5))).toEqual([
    ...['∃ Q ∈', 'Q1bv '],
  ]);
});

test('every step of a sound random game has true conjuncts and matching effects', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(28), (setup, draws) => {
      const frames = playRandomGame(setup, draws);
      for (const frame of frames.slice(1)) {
        const before = frames[frame.index - 1]!;
        const view = createFormalPage(before, frame, null);
        expect(view.conditions.every((c) => c.holds)).toBe(true);
        const sent = frame.state.spec.messages.length - before.state.spec.messages.length;
        if (sent > 0) expect(view.effects.at(-1)).toMatch(/^Send\(\[type \|-> "[12][ab]"/);
        if (view.name === 'UNCHANGED vars') {
          expect(sent).toBe(0);
          expect(listChangedVariables(view).flat()).toEqual([]);
        }
      }
    }),
    { seed: SEED, numRuns: 300 },
  );
});
