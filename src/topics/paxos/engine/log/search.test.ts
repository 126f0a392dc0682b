import { describe, expect, test } from 'vitest';
import { exploreAll } from '#core/search/explore.ts';
import { thoroughOnly } from '#core/testing/thorough.ts';
import { logEngine } from './engine.ts';
import type { BrokenLogRule, LogConfig, LogState } from './types.ts';

/** Serializes a state without its configuration. */
const stateKey = ({ config: _, ...rest }: LogState) => JSON.stringify(rest);

const TWO_COMMANDS = ['x=1', 'y=2'];
const AGREEMENT = 'one value chosen in a slot';

function createConfig(change: Partial<LogConfig>): LogConfig {
  return {
    members: 3,
    slots: 2,
    ballots: 2,
    commands: ['x=1'],
    crashes: 0,
    broken: null,
    ...change,
  };
}

function search(change: Partial<LogConfig>) {
  return exploreAll(logEngine, createConfig(change), 0, { stateKey, maxStates: 1_500_000 });
}

describe('all states of a small log satisfy the invariants', () => {
  test.each<[string, Partial<LogConfig>]>([
    ['one command, two slots', {}],
    ...thoroughOnly<[string, Partial<LogConfig>]>(
      ['two commands, two slots', { commands: TWO_COMMANDS }],
      ['two commands, one slot, a crash', { slots: 1, commands: TWO_COMMANDS, crashes: 1 }],
    ),
    ['two commands, one slot', { slots: 1, commands: TWO_COMMANDS }],
    ['one command, two slots, a crash', { crashes: 1 }],
  ])('%s', (_, change) => {
    expect(search(change)).toMatchObject({ complete: true, stopped: null, violation: null });
  });
});

describe('a disabled rule violates an invariant', () => {
  test.each<[BrokenLogRule, Partial<LogConfig>, string, number]>([
    ['ignore-reports', {}, AGREEMENT, 9],
    ['skip-phase-1', { commands: TWO_COMMANDS }, AGREEMENT, 10],
    ['omit-votes', { commands: TWO_COMMANDS }, AGREEMENT, 13],
    ['break-promise', { commands: TWO_COMMANDS }, AGREEMENT, 12],
    ['apply-over-holes', { commands: TWO_COMMANDS }, 'the same commands in the same order', 9],
    ...thoroughOnly<[BrokenLogRule, Partial<LogConfig>, string, number]>([
      'copy-any',
      { commands: TWO_COMMANDS, ballots: 3 },
      AGREEMENT,
      15,
    ]),
  ])('%s', (broken, change, invariant, moves) => {
    const { violation } = search({ ...change, broken });
    expect(violation?.invariant).toBe(invariant);
    expect(violation?.actions).toHaveLength(moves);
  });
});
