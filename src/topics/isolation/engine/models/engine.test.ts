import { expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { everyOrder, tallyOf } from '../orders.ts';
import { configOf } from '../testing/recorded.ts';
import { allowedBy, type ModelsState, modelOf, modelsEngine } from './engine.ts';

const after = (...switches: readonly string[]): ModelsState =>
  switches.reduce<ModelsState>(
    (state, each) => {
      const [axiom, on] = each.split(' ');
      return modelsEngine.step(state, { type: 'switch', axiom: axiom as 'PREFIX', on: on === 'on' })
        .state;
    },
    { axioms: [] },
  );

test.each<[string | undefined, ...string[]]>([
  ['RA'],
  ['CC', 'TRANSVIS on'],
  ['PC', 'PREFIX on'],
  ['PSI', 'TRANSVIS on', 'NOCONFLICT on'],
  ['SI', 'TOTALVIS on', 'TOTALVIS off'],
  ['SER', 'TOTALVIS on'],
  ['PSI', 'TOTALVIS on', 'PREFIX off'],
  [undefined, 'NOCONFLICT on'],
])('%s', (model, ...switches) => {
  expect(modelOf(after(...switches))?.id).toBe(model);
});

/** The accidents that are cases of two databases too. */
const CASES = {
  'fractured-read': 'read-skew',
  'lost-update': 'lost-update',
  'long-fork': 'long-fork',
  'write-skew': 'skew-min',
  'read-only': 'read-only',
};

test.each([
  ['postgresql-15', 'serializable', after('TOTALVIS on')],
  ['mariadb-10.11', 'serializable', after('TOTALVIS on')],
  ['postgresql-15', 'repeatable-read', after('TOTALVIS on', 'TOTALVIS off')],
  ['duckdb-1.5', 'snapshot', after('TOTALVIS on', 'TOTALVIS off')],
])('%s at %s lets happen what its model allows', (system, level, model) => {
  const happens = Object.entries(CASES).flatMap(([id, name]) => {
    const { wrong } = tallyOf(runToEnd(everyOrder(configOf(name, system, level))));
    return wrong.state + wrong.reads > 0 ? [id] : [];
  });
  expect(happens).toEqual(allowedBy(model));
});
