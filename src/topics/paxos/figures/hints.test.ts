import { describe, expect, test } from 'vitest';
import type { AnyScenario } from '../../../lab/engine.ts';
import { THOROUGH } from '../../../lab/testing/thorough.ts';
import { computeFrames, createMainRun } from '../../../lab/timeline.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { hintFor } from '../engine/game/hint.ts';
import { game } from '../engine/game/script.ts';
import type { GameState } from '../engine/game/types.ts';
import type { LogState } from '../engine/log/types.ts';
import { membersOf } from '../engine/spec/board.ts';
import { chosenAt } from '../engine/spec/chosen.ts';
import { BROKEN_RULES } from '../engine/spec/types.ts';
import { gameScenarios } from '../game-scenarios.ts';
import { logScenarios } from '../log-scenarios.ts';
import { answerView } from './answer-view.ts';
import { boardView, type GameFrame } from './board-view.ts';
import { answerOf as logAnswer } from './log-play.ts';
import { runOf } from './testing/frames.ts';

/** Whether those who are there can promise and vote without anybody's return. */
function isEnough({ config: { board }, away }: GameState): boolean {
  return [board.quorums1, board.quorums2].every((qs) => qs.some((q) => (q & away) === 0));
}

/** What the figure says in a state: a move that may be made, or that there is none, and why. */
function checkHint(frame: GameFrame, state: GameState): 'move' | 'none' | 'other' {
  const answer = answerView(state, boardView({ ...frame, state }, undefined), null);
  const about = `${answer.title}. ${answer.reasons.map(({ text }) => text).join(' ')}`;
  if (answer.kind === 'choice' || chosenAt(state.spec).length > 0) return 'other';
  if (answer.kind === 'done') {
    expect(about).toMatch(/^Nothing can win (now|until)/);
    return 'none';
  }
  expect(gameEngine.refusalReason(state, answer.move!), about).toBeNull();
  if (answer.move!.type === 'restart') expect(isEnough(state), about).toBe(false);
  return 'move';
}

describe.each(gameScenarios.map((scenario) => [scenario.id, scenario] as const))(
  '%s',
  (_, scenario) => {
    const all = computeFrames(scenario, createMainRun(scenario)) as readonly GameFrame[];
    const frames = all.filter((_, i) => THOROUGH || i % 3 === 2);

    test('a hint can be followed, whoever is away', () => {
      for (const frame of frames) {
        const everybody = 2 ** frame.state.config.board.acceptors;
        for (let away = 0; away < everybody; away += 1) checkHint(frame, { ...frame.state, away });
      }
    });

    test('a hint can be followed, whichever rule is off', () => {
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

/** The leader of the one ballot is away, and the others could vote if it had proposed. */
test('with one ballot and its leader gone the figure says that nothing can happen', () => {
  const { frames } = runOf('leader-dead');
  const frame = frames.at(-1)!;
  expect(answerView(frame.state, boardView(frame, undefined), null)).toMatchObject({
    title: 'Nothing can win until R0 is back',
    reasons: [{ text: 'Only R0 may propose in ballot 0, and there is no other ballot.' }],
    move: null,
  });
});

/** R1 and R4 are gone, and R0, R2 and R3 are a majority: any ballot that one of them leads will do. */
test('two of five may fall silent, and no hint wakes them', () => {
  const { engine, config } = gameScenarios.find(({ id }) => id === 'three-rivals')!;
  let state: GameState = engine.init(config, 0);
  const moves = game('ask 1\npromise 1: R2\ncrash R1\ncrash R4\nask 0\npromise 0: R0 R3');
  for (const action of moves) state = engine.step(state, action).state;
  const hint = hintFor(state)!;
  expect(hint.moves.map(({ type }) => type)).not.toContain('restart');
  expect(hint.ballot).toBe(2);
});

/** The state once some members have crashed. */
function without({ engine }: AnyScenario, state: LogState, away: number): LogState {
  let now = state;
  for (const member of membersOf(away)) {
    const crash = { type: 'crash', member };
    if (engine.refusalReason(now, crash) === null) now = engine.step(now, crash).state;
  }
  return now;
}

test.each(logScenarios.map((scenario) => [scenario.id, scenario] as const))(
  'a hint for the log can be followed: %s',
  (_, scenario) => {
    for (const { state } of computeFrames(scenario, createMainRun(scenario))) {
      for (let away = 0; away < 2 ** (state as LogState).members.length; away += 1) {
        const now = without(scenario, state as LogState, away);
        const { picks, title } = logAnswer(now, { tried: null, slot: null, member: null });
        const up = now.members.filter((m) => m.up).length;
        if (up <= now.members.length / 2) expect(title).not.toBe('Nothing is left to do');
        for (const { name, action } of picks) {
          if (name === 'hint') expect(scenario.engine.refusalReason(now, action)).toBeNull();
        }
      }
    }
  },
);
