import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { runAllInterleavings, tallyOutcomes } from '../interleavings.ts';
import { createCaseConfig } from '../testing/recorded.ts';
import { findModel, listAllowedAnomalies, type ModelsState, modelsEngine } from './engine.ts';

const applySwitches = (...switches: readonly string[]): ModelsState =>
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
  expect(findModel(applySwitches(...switches))?.id).toBe(model);
});

/** Built-in case that reproduces each formal anomaly. */
const CASE_BY_ANOMALY = {
  'fractured-read': 'read-skew',
  'lost-update': 'lost-update',
  'long-fork': 'long-fork',
  'write-skew': 'skew-min',
  'read-only': 'read-only',
};

test.each([
  ['postgresql-15', 'serializable', applySwitches('TOTALVIS on')],
  ['mariadb-10.11', 'serializable', applySwitches('TOTALVIS on')],
  ['postgresql-15', 'repeatable-read', applySwitches('TOTALVIS on', 'TOTALVIS off')],
  ['duckdb-1.5', 'snapshot', applySwitches('TOTALVIS on', 'TOTALVIS off')],
])('%s at %s shows exactly the anomalies that its model allows', (system, level, model) => {
  const observed = Object.entries(CASE_BY_ANOMALY).flatMap(([id, name]) => {
    const { wrong } = tallyOutcomes(
      runToEnd(runAllInterleavings(createCaseConfig(name, system, level))),
    );
    return wrong.state + wrong.reads > 0 ? [id] : [];
  });
  expect(observed).toEqual(listAllowedAnomalies(model));
});
