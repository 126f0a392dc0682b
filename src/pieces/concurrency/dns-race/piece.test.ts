import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectAgreement } from '#core/testing/comparison.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { collectStates } from '#core/testing/states.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import dnsRace, { CONFIG, isDown, type RaceConfig, type RaceState, raceEngine } from './piece.ts';

const search = (change: Partial<RaceConfig>) => collectStates(raceEngine, { ...CONFIG, ...change });

test('it has the states that TLC finds in AwsDNSRace.tla', async () => {
  const { distinct, generated, depth, states, violation } = search({});
  const answers = [
    ['distinct states', '495', `${distinct}`],
    ['states generated', '1131', `${generated}`],
    ['depth', '21', `${depth + 1}`],
    ['states without addresses', '32', `${states.filter(isDown).length}`],
    ['fewest moves to one', '11', `${violation?.actions.length}`],
  ] as const;
  const referenceSystem = 'TLC, on AwsDNSRace.tla of will62794/spectacle@6ff1c27';
  await expectAgreement(
    { referenceSystem, date: null, answers },
    join(import.meta.dirname, 'compared.json'),
  );
  expect(
    states.filter(({ taken, latest, highest }) => taken < latest && taken + 1 <= highest),
  ).toEqual([]);
});

test.each([
  [{ rule: 'recheck' }, 331, undefined],
  [{ rule: 'spare' }, 515, undefined],
  [{ rule: 'rollback' }, 495, 11],
  [{ workers: 3 }, 3640, 9],
] as const)('with %o there are %i states', (change, count, moves) => {
  const { distinct, violation } = search(change);
  expect([distinct, violation?.actions.length]).toEqual([count, moves]);
});

test('with the rollback rule no action restores the addresses', () => {
  const successors = search({ rule: 'rollback' })
    .states.filter(isDown)
    .flatMap((state) =>
      raceEngine.enabled(state).map((action) => raceEngine.step(state, action).state),
    );
  expect(new Set(successors.map(isDown))).toEqual(new Set([true]));
});

test.each([1, 2, 3, 4])('deleting from %i plans older on takes 4k + 3 moves', (minAge) => {
  expect(search({ minAge }).violation?.actions).toHaveLength(4 * minAge + 3);
});

test('the first scenario deletes plan 1 with its eleventh move, after plan 3 was applied', () => {
  const scenario = dnsRace.scenarios[0]!;
  const states = computeFrames(scenario, createMainRun(scenario)).map(
    ({ state }) => state as RaceState,
  );
  expect(states.findIndex(isDown)).toBe(11);
  expect(states[11]).toMatchObject({ active: 1, highest: 3, deleted: [1] });
});

test('the games have par 11 and 9', async () => {
  expect(await Promise.all(dnsRace.games.map(searchPar))).toEqual([11, 9]);
  expect(dnsRace.games.map(({ par }) => par)).toEqual([11, 9]);
});
