import { expect, test } from 'vitest';
import { createInitialState } from '../../engine/scheduler.ts';
import { analyzeSetup, type Setup } from '../../engine/simulator/setup.ts';
import { listSteps } from '../../engine/steps.ts';
import { SYSTEMS } from '../../engine/systems/levels.ts';
import { type CardView, createDoctorsView, isDoctorsCase } from './view.ts';

const SETUP: Setup = {
  id: 'doctors',
  system: 'postgresql-15',
  level: 'repeatable-read',
  again: true,
};

const listOnCall = ({ doctors }: CardView): string =>
  doctors.flatMap(({ name, isOnCall }) => (isOnCall ? [name] : [])).join();

/** Returns who is on call for T1, in the committed rows, and for T2. */
function readCards(level: string, order: string): readonly string[] {
  const start = createInitialState(analyzeSetup({ ...SETUP, level }).config);
  const sent = [...order].map((digit) => Number(digit) - 1);
  const { txns, committed } = createDoctorsView(listSteps(start, sent).at(-1)!.state);
  return [txns[0]!, committed, txns[1]!].map(listOnCall);
}

test.each([
  ['repeatable-read', '1', ['Ann,Bob', 'Ann,Bob', '']],
  ['repeatable-read', '1212', ['Bob', 'Ann,Bob', 'Ann']],
  ['repeatable-read', '121212', ['Bob', '', 'Ann']],
  ['repeatable-read', '1211', ['Bob', 'Bob', 'Ann,Bob']],
  ['read-committed', '1211', ['Bob', 'Bob', 'Bob']],
  ['serializable', '121212', ['Bob', 'Bob', '']],
  ['serializable', '1212122', ['Bob', 'Bob', 'Bob']],
])('at %s, the cards after %s show each view of the doctors', (level, order, expected) => {
  expect(readCards(level, order)).toEqual(expected);
});

test.each(SYSTEMS)('on $title, the cards agree with every outcome', ({ id: system, levels }) => {
  for (const { id: level } of levels) {
    const { config, outcomes } = analyzeSetup({ ...SETUP, system, level });
    for (const { sent, verdict } of outcomes) {
      const steps = listSteps(createInitialState(config), sent);
      const { txns, committed, isViolated } = steps
        .map(({ state }) => createDoctorsView(state))
        .at(-1)!;
      expect(isViolated).toBe(typeof verdict === 'string');
      expect(txns.map(({ transfer }) => transfer === 'commit')).toEqual(
        committed.doctors.map(({ isOnCall }) => !isOnCall),
      );
    }
  }
});

test('a fix changes the statements, so its run has no cards', () => {
  expect(isDoctorsCase(SETUP)).toBe(true);
  expect(isDoctorsCase({ ...SETUP, fix: 'for-update' })).toBe(false);
});
