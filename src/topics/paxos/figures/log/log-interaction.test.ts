import { expect, test } from 'vitest';
import type { AnyScenario } from '#core/engine.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import type { LogState } from '../../engine/log/types.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { logScenarios } from '../../scenarios/log.ts';
import { createLogFeedback } from './log-interaction.ts';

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
