import { expect, test } from 'vitest';
import type { FrameOf } from '#core/engine.ts';
import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser } from '#core/testing/random-runs.ts';
import { getScenario } from '#core/topic.ts';
import type { BoardAction, boardEngine } from './engine/board.ts';
import { type BoardConfig, getOutcome, listCases, listOutcomes } from './engine/board-state.ts';
import { applyEdit, findEditFault } from './engine/edits.ts';
import { type Cut, isBad } from './engine/failures.ts';
import { FIXES, findFixFault, hasFix, toggleFix } from './engine/fixes.ts';
import { FAULTS, findBlocker } from './engine/handler.ts';
import { checksKey, LINE_KINDS, toProgram } from './engine/program.ts';
import { finishRun, getNextMove, startRun } from './engine/run.ts';
import { hasRetried, isEmptyCommit, isReconnection, skipsAllWork } from './engine/step-facts.ts';
import { createSequenceView } from './figures/sequence-view.ts';
import { simulator } from './simulator.ts';
import { once } from './topic.ts';

type Frame = FrameOf<typeof boardEngine>;

const presets = [...simulator.presets, 'outbox', 'relay'].map((id) => getScenario(once, id));

/** Turns switches, and moves a line or the response. */
function chooseConfig(preset: BoardConfig, { draw, pick }: Chooser): BoardConfig {
  const { intro: _intro, plannedCuts: _cuts, ...settings } = preset;
  let config: BoardConfig = { ...settings, faults: FAULTS, hasOwnSettings: true };
  for (const fix of FIXES) {
    const isOffered = !findFixFault(config, fix) && !(config.isRelay && fix === 'outbox');
    if (isOffered && draw(hasFix(config, fix) ? 6 : 2) === 0) config = toggleFix(config, fix);
  }
  const { program } = config;
  const from = pick([draw(program.length), program.indexOf('answer')]);
  const edit = { kind: 'move', from, to: draw(program.length) } as const;
  return {
    ...config,
    program: findEditFault(program, edit) ? program : applyEdit(program, edit),
    client: pick(['repeats', 'repeats', 'once'] as const),
  };
}

/** Plays a request to its end, or starts one with up to two failures. */
function chooseActions({ state: { subject, run } }: Frame, { draw, pick }: Chooser): BoardAction[] {
  if (run && getNextMove(subject, run))
    return [draw(12) === 0 ? { type: 'fault', fault: pick(FAULTS) } : { type: 'advance' }];
  const cases = listCases(subject);
  const first = pick(cases);
  // The menus put both failures in the handler, or both in the relay.
  const isInRelay = ({ after }: Cut) => after >= subject.program.length;
  const second = pick(cases.filter((cut) => isInRelay(cut) === isInRelay(first)));
  return [{ type: 'watch', cuts: draw(2) === 0 ? [first] : [first, second] }];
}

/** Returns the line that a frame has run, with the attempt that ran it. */
function getLineStep({ state: { subject, run }, events: [step] }: Frame) {
  if (!run || step?.kind !== 'transition' || step.transition.kind !== 'line') return null;
  const index = step.transition.attempt;
  return { ...step, subject, run, index, attempt: run[step.actor]!.attempts[index]! };
}

checkClaims<Frame, BoardConfig>(
  { presets, runs: 2000, length: 50, chooseConfig, chooseActions },
  {
    'a COMMIT commits only a transaction that is open': (frame, { frames }) => {
      const step = getLineStep(frame);
      if (step?.line !== 'commit' || step.result !== 'done') return null;
      const before = frames[frame.index - 1]!.state.run!.handler.attempts[step.index]!;
      return [isEmptyCommit(step.run.history), before.transaction === null];
    },
    'a relay reconnects to mark its row if its connection was closed': (frame) => {
      const step = getLineStep(frame);
      if (step?.line !== 'answer') return null;
      const isRelay = step.actor === 'relay' || step.subject.isRelay === true;
      return [
        isReconnection(step.subject, step.run.history),
        isRelay && step.attempt.fault?.kind === 'h',
      ];
    },
    'an attempt that skips the work runs no line with an effect, before or after': (frame) => {
      const step = getLineStep(frame);
      if (step?.result !== 'duplicate' || !checksKey(step.line)) return null;
      const { program } = step.subject;
      const { executed, status } = finishRun(step.subject, step.run).handler.attempts[step.index]!;
      const hasWorked = executed.some((i) => LINE_KINDS[program[i]!].effect);
      // An attempt that fails does not show what it would have run.
      if (!hasWorked && (status === 'crashed' || executed.at(-1) !== program.length - 1))
        return null;
      return [skipsAllWork(program, step.position), !hasWorked];
    },
    'an attempt waits only for a paused one': (frame) => {
      const step = getLineStep(frame);
      if (step?.result !== 'blocked') return null;
      const { handler } = step.run;
      return ['paused', handler.attempts[findBlocker(handler, step.index)]?.status];
    },
    'a finished run has a red count exactly if its case is wrong': (frame) => {
      const { subject, run } = frame.state;
      if (!run || getNextMove(subject, run)) return null;
      const { lanes } = createSequenceView(subject, { run, hasStarted: true, isLive: true });
      return [lanes.some(({ isWrong }) => isWrong), isBad(getOutcome(subject, run.cuts).verdict)];
    },
  },
);

test('an outbox row without its order makes the count of orders red', () => {
  const subject = {
    program: toProgram('event order answer'),
    client: 'once',
    faults: FAULTS,
  } as const;
  const run = finishRun(subject, startRun(subject, [{ after: 1, fault: 'x' }]));
  const { lanes } = createSequenceView(subject, { run, hasStarted: true, isLive: false });
  expect(lanes.filter(({ isWrong }) => isWrong).map(({ id }) => id)).toEqual(['database']);
});

test('the client retries only if the failure precedes the response', () => {
  const subject = {
    program: toProgram('answer charge'),
    client: 'repeats',
    faults: ['x'],
  } as const;
  expect(listOutcomes(subject).slice(0, 2).map(hasRetried)).toEqual([true, false]);
});
