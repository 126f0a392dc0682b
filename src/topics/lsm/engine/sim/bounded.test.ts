/** Exhaustive search of a tiny store, and the shortest counterexample for each disabled rule. */
import { describe, expect, test } from 'vitest';
import { exploreAll } from '#core/search/explore.ts';
import { thoroughOnly } from '#core/testing/thorough.ts';
import type { DisabledRules } from '../tree/options.ts';
import { createBoundedEngine, getStateKey, type SearchBounds } from './bounded.ts';
import { createTinyConfig } from './breakable.ts';
import type { SimConfig } from './types.ts';

function tiny(rules: DisabledRules, grain: SimConfig['grain'], keys: number): SimConfig {
  return { ...createTinyConfig(rules, keys), grain };
}

function search(config: SimConfig, bounds: SearchBounds) {
  return exploreAll(createBoundedEngine(bounds), config, 1, { stateKey: getStateKey });
}

describe('every state of a tiny store keeps the invariants', () => {
  test.each<readonly [SimConfig['grain'], number, number]>([
    ['operation', 2, 2],
    ['entry', 2, 2],
    ...thoroughOnly(['operation', 2, 3] as const, ['operation', 1, 4] as const),
  ])('at %s grain, keys: %i, writes: %i', (grain, keys, writes) => {
    const bounds = { writes, snapshots: 1, crashes: true };
    const found = search(tiny({}, grain, keys), bounds);
    console.info(`${grain}, ${keys} keys, ${writes} writes: ${found.distinct} states`);
    expect(found.violation).toBeNull();
    expect(found.complete).toBe(true);
    expect(found.distinct).toBeGreaterThan(2000);
  });
});

describe('the shortest counterexample for each disabled rule', () => {
  const shortest = (rules: DisabledRules, bounds: SearchBounds) => {
    const { violation } = search(tiny(rules, 'operation', 1), bounds);
    return violation?.actions.map((action) =>
      action.type === 'operate' ? action.operation.kind : action.type,
    );
  };
  const toTable = ['rotate', 'flush', 'install'];

  test('an acknowledged write that was never logged is gone after a crash', () => {
    const bounds = { writes: 1, snapshots: 0, crashes: true };
    expect(shortest({ skipLog: true }, bounds)).toEqual(['put', 'crash', 'recover']);
  });

  test('a tombstone dropped too early lets the deleted value come back', () => {
    const bounds = { writes: 3, snapshots: 0, crashes: false };
    // One value reaches level 2, the next level 1, where the tombstone comes down on it alone.
    const steps = shortest({ dropTombstonesEarly: true }, bounds)!;
    const writes = steps.filter((step) => step === 'put' || step === 'delete');
    expect(writes).toEqual(['put', 'put', 'delete']);
    expect(steps.slice(-2)).toEqual(['pick', 'merge']);
  });

  test('a merge that ignores snapshots takes a value from under one', () => {
    const bounds = { writes: 3, snapshots: 1, crashes: false };
    const steps = shortest({ ignoreSnapshots: true }, bounds)!;
    expect(steps).toContain('snapshot');
    expect(steps.slice(-2)).toEqual(['pick', 'merge']);
    for (const step of toTable) expect(steps).toContain(step);
  });
});
