import { describe, expect, test } from 'vitest';
import type { AnyScenario } from '#core/engine.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { gameEngine } from '../../engine/game/engine.ts';
import { findHint } from '../../engine/game/hint.ts';
import { parseScript } from '../../engine/game/script.ts';
import type { GameState } from '../../engine/game/types.ts';
import type { LogState } from '../../engine/log/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { BROKEN_RULES } from '../../engine/spec/types.ts';
import { gameScenarios } from '../../scenarios/game.ts';
import { logScenarios } from '../../scenarios/log.ts';
import { createLogFeedback } from '../log/log-interaction.ts';
import { runScenario } from '../testing/frames.ts';
import { createBoardView, type GameFrame } from './board-view.ts';
import { createFeedbackView } from './feedback-view.ts';

/** Whether the running members contain a quorum of each phase. */
function hasRunningQuorums({ config: { board }, crashed }: GameState): boolean {
  return [board.quorums1, board.quorums2].every((qs) => qs.some((q) => (q & crashed) === 0));
}

/** Asserts that the panel offers a legal hint or explains why there is none. */
function checkHint(frame: GameFrame, state: GameState): 'move' | 'none' | 'other' {
  const answer = createFeedbackView(state, createBoardView({ ...frame, state }, undefined), null);
  const panelText = `${answer.title}. ${answer.reasons.map(({ text }) => text).join(' ')}`;
  if (answer.kind === 'choice' || listChosen(state.spec).length > 0) return 'other';
  if (answer.kind === 'done') {
    expect(panelText).toMatch(/^Nothing can win (now|until)/);
    return 'none';
  }
  expect(gameEngine.refusalReason(state, answer.hintAction!), panelText).toBeNull();
  if (answer.hintAction!.type === 'restart')
    expect(hasRunningQuorums(state), panelText).toBe(false);
  return 'move';
}

describe.each(gameScenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s',
  (_, scenario) => {
    const all = computeFrames(scenario, createMainRun(scenario)) as readonly GameFrame[];
    const frames = all.filter((_, i) => THOROUGH || i % 3 === 2);

    test('hints are legal for every set of crashed members', () => {
      for (const frame of frames) {
        const setCount = 2 ** frame.state.config.board.acceptors;
        for (let crashed = 0; crashed < setCount; crashed += 1)
          checkHint(frame, { ...frame.state, crashed });
      }
    });

    test('hints are legal for every disabled rule', () => {
      for (const frame of frames) {
        for (const broken of [null, ...BROKEN_RULES]) {
          const { config, spec } = frame.state;
          const board = { ...config.board, broken };
          const state = { ...frame.state, config: { ...config, board }, spec: { ...spec, board } };
          checkHint(frame, state);
        }
      }
    });
  },
);

/** The only ballot's leader has crashed before proposing. */
test('the panel reports an impasse if the only ballot’s leader has crashed', () => {
  const { frames } = runScenario('leader-dead');
  const frame = frames.at(-1)!;
  expect(createFeedbackView(frame.state, createBoardView(frame, undefined), null)).toMatchObject({
    title: 'Nothing can win until R0 is back',
    reasons: [{ text: 'Only R0 may propose in ballot 0, and there is no other ballot.' }],
    hintAction: null,
  });
});

/** R0, R2 and R3 remain a majority, so any ballot that one of them leads can decide. */
test('hints restart no member while three of five are running', () => {
  const { engine, config } = gameScenarios.find(({ id }) => id === 'three-rivals')!;
  let state: GameState = engine.init(config, 0);
  const moves = parseScript('ask 1\npromise 1: R2\ncrash R1\ncrash R4\nask 0\npromise 0: R0 R3');
  for (const action of moves) state = engine.step(state, action).state;
  const hint = findHint(state)!;
  expect(hint.moves.map(({ type }) => type)).not.toContain('restart');
  expect(hint.ballot).toBe(2);
});

/** Crashes the members of a bit set, as far as the engine allows. */
function crashMembers({ engine }: AnyScenario, state: LogState, crashed: number): LogState {
  let now = state;
  for (const member of listMembers(crashed)) {
    const crash = { type: 'crash', member };
    if (engine.refusalReason(now, crash) === null) now = engine.step(now, crash).state;
  }
  return now;
}

test.each(logScenarios.map((scenario) => [scenario.id, scenario] as const))(
  'log hints are legal: %s',
  (_, scenario) => {
    for (const { state } of computeFrames(scenario, createMainRun(scenario))) {
      for (let crashed = 0; crashed < 2 ** (state as LogState).members.length; crashed += 1) {
        const now = crashMembers(scenario, state as LogState, crashed);
        const { options, title } = createLogFeedback(now, {
          refusedAction: null,
          slot: null,
          member: null,
        });
        const up = now.members.filter((m) => m.isUp).length;
        if (up <= now.members.length / 2) expect(title).not.toBe('Nothing is left to do');
        for (const { name, action } of options) {
          if (name === 'hint') expect(scenario.engine.refusalReason(now, action)).toBeNull();
        }
      }
    }
  },
);
