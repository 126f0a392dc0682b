import { expect } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { logEngine } from '../engine.ts';
import type { LogAction } from '../rules.ts';
import type { LogConfig, LogState } from '../types.ts';

export const FIVE_MEMBERS: LogConfig = {
  members: 5,
  slots: 4,
  ballots: 10,
  commands: ['x=1', 'y=2', 'z=3'],
  crashes: 2,
  broken: null,
};

export const ask = (ballot: number): LogAction => ({ type: 'ask', ballot });
export const promise = (ballot: number, member: number): LogAction => ({
  type: 'promise',
  ballot,
  member,
});
export const submit: LogAction = { type: 'submit' };
export const propose = (ballot: number, slot: number, value: string): LogAction => ({
  type: 'propose',
  ballot,
  slot,
  value,
});
export const accept = (ballot: number, slot: number, member: number): LogAction => ({
  type: 'accept',
  ballot,
  slot,
  member,
});
export const crash = (member: number): LogAction => ({ type: 'crash', member });
export const learn = (member: number, slot: number): LogAction => ({ type: 'learn', member, slot });

/** Takes the actions, and checks the invariants after each. */
export function play(config: LogConfig, ...actions: readonly LogAction[]): LogState {
  return actions.reduce(
    (state, action) => {
      const next = logEngine.step(state, action).state;
      expect(findViolation(logEngine, next)).toBeNull();
      return next;
    },
    logEngine.init(config, 0),
  );
}

export const PHASE_1 = [ask(0), promise(0, 1), promise(0, 2)];
