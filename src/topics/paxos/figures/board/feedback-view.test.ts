import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { gameEngine } from '../../engine/game/engine.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import type { GameAction } from '../../engine/game/types.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { createBoardView, type GameFrame } from './board-view.ts';
import { createFeedbackView } from './feedback-view.ts';

const getPanel = (frame: GameFrame, refusedAction: GameAction | null = null) =>
  createFeedbackView(frame.state, createBoardView(frame, undefined), refusedAction);
const quorumFrame = runScenario('three-rivals').at('quorum');
const propose = (value: number): GameAction => ({ type: 'propose', ballot: 3, value });

describe('when R3 has its quorum', () => {
  test('blue is allowed, and each other option is labelled with a reason', () => {
    const { kind, title, options } = getPanel(quorumFrame);
    expect([kind, title]).toEqual(['choice', 'R3 may propose blue']);
    expect(options.map(({ isLegal, label }) => [isLegal, label])).toEqual([
      [false, 'older vote'],
      [true, 'propose blue'],
      [false, 'not reported'],
    ]);
    expect(options.map(({ action }) => action)).toEqual([0, 1, 2].map(propose));
  });

  test('green is refused with the rule, and with the cells that it comes from', () => {
    const refused = getPanel(quorumFrame, propose(0));
    expect(refused).toMatchObject({
      kind: 'refused',
      title: 'R3 may not propose green',
      rule: 'Copy the reported vote that has the highest ballot.',
      hintAction: null,
    });
    expect(refused.reasons.map((r) => r.cells)).toEqual([
      [{ member: 2, ballot: 2 }],
      [{ member: 3, ballot: 1 }],
      [
        { member: 1, ballot: 2 },
        { member: 4, ballot: 2 },
      ],
    ]);
    expect(refused.options.filter((option) => option.isLegal)).toHaveLength(1);
  });

  test('a refused promise or vote offers no colours', () => {
    expect(getPanel(quorumFrame, { type: 'promise', ballot: 1, member: 0 }).options).toEqual([]);
    expect(getPanel(quorumFrame, { type: 'vote', ballot: 1, member: 0, value: 0 })).toMatchObject({
      kind: 'refused',
      title: 'R0 may not vote green in ballot 1',
    });
  });
});

test('any value is allowed if no promise reports a vote', () => {
  const free = getPanel(runScenario('dead-leader').at('free'));
  expect(free.title).toBe('R1 may propose any colour');
  expect(free.reasons[0]!.text).toBe('Nobody in its quorum has voted before.');
  expect(free.options.every((option) => option.isLegal)).toBe(true);
});

test('any value is allowed if the members without votes form a quorum', () => {
  const { state } = runScenario('lost-accept').at('unheard');
  const step = gameEngine.step(state, { type: 'promise', ballot: 1, member: 0 });
  const free = getPanel({ ...step, index: 0, action: null } as unknown as GameFrame);
  expect(free.title).toBe('R1 may propose any colour');
  expect(free.reasons[0]!.text).toBe(
    'It need not count what R0 reported: the others are a quorum, and none of them had voted.',
  );
  expect(gameEngine.caption(step.state, step.events)).toContain(
    'R1 has its quorum even without those who have voted: it may propose any colour.',
  );
});

test('a legal hint is offered before the quorum is complete', () => {
  const before = getPanel(runScenario('three-rivals').at('own-promise'));
  expect(before.kind).toBe('hint');
  expect(
    gameEngine.refusalReason(
      runScenario('three-rivals').at('own-promise').state,
      before.hintAction!,
    ),
  ).toBeNull();
});

test('reports one chosen value, and two', () => {
  expect(getPanel(runScenario('three-rivals').at('decided'))).toMatchObject({
    kind: 'done',
    title: 'Blue has won',
    hintAction: null,
  });
  expect(getPanel(runScenario('amnesia').at('two-winners')).title).toBe('Two colours have won');
});

test('options in random games are legal exactly if the engine accepts them', () => {
  let optionCount = 0;
  fc.assert(
    fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(32), (setup, draws) => {
      const frame = playRandomGame(setup, draws).at(-1)!;
      const { kind, options, hintAction } = getPanel(frame);
      for (const { action, isLegal } of options) {
        expect(gameEngine.refusalReason(frame.state, action) === null).toBe(isLegal);
        optionCount += 1;
      }
      if (kind === 'hint') expect(gameEngine.refusalReason(frame.state, hintAction!)).toBeNull();
    }),
    { seed: SEED, numRuns: 400 },
  );
  expect(optionCount).toBeGreaterThan(20);
});
