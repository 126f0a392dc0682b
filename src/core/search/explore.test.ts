import { describe, expect, test } from 'vitest';
import { jugsEngine } from '../testing/jugs.ts';
import { explore, exploreAll } from './explore.ts';

const withoutInvariants = { ...jugsEngine, invariants: {} };

describe('explore', () => {
  test('counts the jugs as TLC does: 97 generated, 16 distinct', () => {
    const result = exploreAll(withoutInvariants, { forbidden: null }, 1);
    expect(result).toMatchObject({ generated: 97, distinct: 16, complete: true, violation: null });
    expect(result.levels.reduce((a, b) => a + b, 0)).toBe(16);
    expect(result.levels.length - 1).toBe(result.depth);
  });

  test('finds the six moves that put four units in the large jug, and no fewer', () => {
    const { violation } = exploreAll(jugsEngine, { forbidden: 4 }, 1);
    expect(violation?.invariant).toBe('not four');
    expect(violation?.actions).toHaveLength(6);
    let state = jugsEngine.init({ forbidden: 4 }, 1);
    for (const action of violation!.actions) state = jugsEngine.step(state, action).state;
    expect(state.large).toBe(4);
  });

  test('an initial state that breaks an invariant is a counterexample of no moves', () => {
    const broken = { ...jugsEngine, invariants: { never: () => 'always broken' } };
    expect(exploreAll(broken, { forbidden: null }, 1).violation?.actions).toEqual([]);
  });

  test.each([
    [{ maxStates: 5 }, 'limit of 5 states'],
    [{ maxBytes: 200 }, 'MiB of memory'],
    [{ maxDepth: 2 }, 'no deeper than 2'],
  ])('names the limit that ended it: %o', (options, message) => {
    const result = exploreAll(withoutInvariants, { forbidden: null }, 1, options);
    expect(result.complete).toBe(false);
    expect(result.stopped).toContain(message);
  });

  test('counts the queued states towards its memory, however short their keys are', () => {
    // Every state is new, so most of them are queued. One takes about a kilobyte.
    let count = 0;
    const options = { stateKey: () => String(count++), maxBytes: 1e6 };
    const { distinct } = exploreAll(withoutInvariants, { forbidden: null }, 1, options);
    expect(distinct).toBeLessThan(1_500);
  });

  test('reports between slices, so that a caller can stop it', () => {
    const search = explore(withoutInvariants, { forbidden: null }, 1, { sliceSize: 4 });
    const first = search.next();
    expect(first.done).toBe(false);
    expect(first.value).toMatchObject({ depth: expect.any(Number) });
  });

  test('an identity that ignores a variable merges the states that differ in it', () => {
    const result = exploreAll(withoutInvariants, { forbidden: null }, 1, {
      stateKey: (s) => `${s.small + s.large}`,
    });
    expect(result.distinct).toBeLessThan(16);
  });
});
