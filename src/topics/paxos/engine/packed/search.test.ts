import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type ExploreOptions, exploreAll } from '#core/search/explore.ts';
import { runToEnd } from '#core/slices.ts';
import {
  halveSize,
  scaleRuns,
  scaleRunsToTenth,
  THOROUGH,
  thoroughOnly,
} from '#core/testing/thorough.ts';
import { checkAgreement } from '../spec/invariants.ts';
import { createModelConfig, type ModelOptions } from '../spec/model-config.ts';
import { getStateKey, specEngine } from '../spec/paxos.ts';
import type { ModelConfig, SpecState } from '../spec/types.ts';
import { type CheckOptions, createPackedEncoding, searchPacked } from './search.ts';
import { arbitraryModel, BROKEN_RULE_OPTIONS } from './testing/boards.ts';
import { createSymmetricKey } from './testing/rename.ts';

const SEED = 20_241;
const SMALL: ModelOptions = { acceptors: 3, values: 2, ballots: 2 };

const runPacked = (board: ModelConfig, options: CheckOptions = {}) =>
  runToEnd(searchPacked(board, options));

function runPlain(board: ModelConfig, options: ExploreOptions<SpecState> = {}, agreement = false) {
  const invariants: typeof specEngine.invariants = agreement ? { agreement: checkAgreement } : {};
  return exploreAll({ ...specEngine, invariants }, board, 1, { stateKey: getStateKey, ...options });
}

const createModel = (size: Partial<ModelOptions>) => createModelConfig({ ...SMALL, ...size });

describe('counts', () => {
  test.each<[string, Partial<ModelOptions>, [number, number, number]]>([
    ['one ballot', { ballots: 1 }, [73, 314, 9]],
    ['two ballots', { ballots: 2 }, [3_921, 23_563, 17]],
    ['three ballots', { ballots: 3 }, [185_369, 1_361_380, 25]],
    ['MCPaxos: one acceptor, one value', { acceptors: 1, values: 1 }, [25, 82, 9]],
    ...thoroughOnly<[string, Partial<ModelOptions>, [number, number, number]]>([
      'four ballots',
      { ballots: 4 },
      [8_220_065, 70_696_917, 33],
    ]),
  ])('%s', (_, size, [distinct, generated, depth]) => {
    expect(runPacked(createModel(size))).toMatchObject({
      distinct,
      generated,
      depth,
      complete: true,
      stopped: null,
      violation: null,
    });
  });

  test.each([[2, 443], [3, 17_153], ...thoroughOnly([4, 710_709])])(
    '%i ballots with symmetry reduction',
    (ballots, distinct) => {
      const result = runPacked(createModel({ ballots }), { symmetry: true });
      expect(result).toMatchObject({ distinct, complete: true, depth: 8 * ballots + 1 });
    },
  );

  test.each([2, ...thoroughOnly(3)])(
    '%i ballots, level by level, as the plain search',
    (ballots) => {
      const board = createModel({ ballots });
      const { levels, generated } = runPlain(board);
      expect(runPacked(board)).toMatchObject({ levels, generated });
    },
  );
});

describe('shortest agreement violation', () => {
  test.each<[Partial<ModelOptions>, number]>([
    [{ broken: 'skip-phase-1' }, 6],
    [{ broken: 'equivocate' }, 9],
    [{ quorum1: 1, quorum2: 2 }, 10],
    [{ quorum1: 2, quorum2: 1 }, 10],
    [{ broken: 'ignore-votes' }, 12],
    [{ broken: 'omit-votes' }, 12],
    [{ broken: 'break-promise' }, 12],
    [{ acceptors: 4, quorum1: 2, quorum2: 2 }, 12],
    [{ broken: 'amnesia' }, 13],
    [{ broken: 'copy-any', ballots: 3 }, 17],
    [{ broken: 'late-promises', ballots: 3 }, 9],
    [{ broken: 'lower-overwrites', ballots: 3 }, 17],
    [{ broken: 'one-number', ballots: 3 }, 18],
    [{ broken: 'prune' }, 13],
  ])('%o: %i moves, with and without symmetry', (size, moves) => {
    const board = createModel(size);
    for (const symmetry of [false, true]) {
      const { violation, complete, stopped, levels } = runPacked(board, { symmetry });
      expect(violation?.actions).toHaveLength(moves);
      expect({ complete, stopped }).toEqual({ complete: false, stopped: null });
      expect(levels).toHaveLength(moves + 1);
      const play = (state: SpecState, action: (typeof violation & object)['actions'][number]) =>
        specEngine.step(state, action).state;
      const end = violation!.actions.reduce(play, specEngine.init(board, 1));
      expect(checkAgreement(end)).toBe(violation!.message);
    }
  });

  test.each<Partial<ModelOptions>>([
    { broken: 'copy-any' },
    { broken: 'lower-overwrites' },
    { broken: 'one-number' },
    { broken: 'late-promises' },
    { quorum1: 1, quorum2: 3 },
    { quorum1: 3, quorum2: 1 },
  ])('there is none with %o', (size) => {
    expect(runPacked(createModel(size))).toMatchObject({ complete: true, violation: null });
  });
});

/** Compares all levels but the last, which may be incomplete. */
function expectSameLevels(one: readonly number[], other: readonly number[]): void {
  const completeLevels = Math.min(one.length, other.length) - 1;
  expect(one.slice(0, completeLevels)).toEqual(other.slice(0, completeLevels));
}

describe(`on random boards (fast-check seed ${SEED})`, () => {
  const MAX_STATES = 4_000;
  const MAX_COUNTED_STATES = THOROUGH ? MAX_STATES : 1_000;

  test('the same levels and generated states as the plain search', async () => {
    const coverage = { whole: 0, rules: new Set<unknown>() };
    const board = arbitraryModel({ acceptors: 4, values: 3, ballots: 3 });
    await fc.assert(
      fc.property(board, (model) => {
        const plainResult = runPlain(model, { maxStates: MAX_COUNTED_STATES });
        const packedResult = runPacked(model, { agreement: false, maxStates: MAX_COUNTED_STATES });
        expectSameLevels(packedResult.levels, plainResult.levels);
        if (!plainResult.complete) return;
        coverage.whole += 1;
        coverage.rules.add(model.broken);
        const { distinct, generated, levels } = plainResult;
        expect(packedResult).toMatchObject({ distinct, generated, levels, complete: true });
      }),
      { seed: SEED, numRuns: halveSize(250) },
    );
    expect(coverage.whole).toBeGreaterThan(halveSize(80));
    expect(coverage.rules.size).toBe(BROKEN_RULE_OPTIONS.length);
  });

  test('the same counterexample lengths as the plain search', async () => {
    const outcomes = { violated: 0, safe: 0 };
    const board = arbitraryModel({ acceptors: 4, values: 3, ballots: 3 });
    await fc.assert(
      fc.property(board, fc.boolean(), (model, symmetry) => {
        const plainResult = runPlain(model, { maxStates: MAX_STATES }, true);
        const packedResult = runPacked(model, { maxStates: 2 * MAX_STATES, symmetry });
        if (plainResult.violation) {
          expect(packedResult.violation?.actions).toHaveLength(
            plainResult.violation.actions.length,
          );
          outcomes.violated += 1;
        } else if (plainResult.complete) {
          expect(packedResult).toMatchObject({ complete: true, violation: null });
          outcomes.safe += 1;
        }
      }),
      { seed: SEED, numRuns: scaleRunsToTenth(500) },
    );
    expect(outcomes.violated).toBeGreaterThan(scaleRunsToTenth(30));
    expect(outcomes.safe).toBeGreaterThan(scaleRunsToTenth(50));
  });

  test('symmetry reduction matches the plain search up to permutations', async () => {
    let completeRuns = 0;
    const board = arbitraryModel({ acceptors: 3, values: 3, ballots: 2 });
    await fc.assert(
      fc.property(board, (model) => {
        const options = { stateKey: createSymmetricKey(model), maxStates: 300 };
        const plainResult = runPlain(model, options);
        const packedResult = runPacked(model, { symmetry: true, agreement: false, maxStates: 300 });
        expectSameLevels(packedResult.levels, plainResult.levels);
        if (!plainResult.complete) return;
        completeRuns += 1;
        const { distinct, generated, levels } = plainResult;
        expect(packedResult).toMatchObject({ distinct, generated, levels, complete: true });
      }),
      { seed: SEED, numRuns: scaleRuns(150) },
    );
    expect(completeRuns).toBeGreaterThan(scaleRuns(30));
  });
});

describe('limits', () => {
  test('stops at maxStates and reports the checked depth', () => {
    const result = runPacked(createModel({}), { maxStates: 100 });
    expect(result).toMatchObject({ distinct: 100, complete: false, violation: null });
    expect(result.levels).toEqual([1, 2, 7, 12, 29, 49]);
    expect(result.stopped).toBe(
      'It reached the limit of 100 states. It has checked every state within 4 moves, and 49 of those one move further.',
    );
  });

  test('completes if maxStates equals the state count', () => {
    expect(runPacked(createModel({}), { maxStates: 3_921 }).complete).toBe(true);
    expect(runPacked(createModel({}), { maxStates: 3_920 }).complete).toBe(false);
  });

  test('stops at maxBytes', () => {
    const { distinct, stopped } = runPacked(createModel({ ballots: 4 }), { maxBytes: 8 * 2 ** 20 });
    expect(distinct).toBeGreaterThan(50_000);
    expect(distinct).toBeLessThan(500_000);
    expect(stopped).toContain('the limit of 8 MiB');
  });

  test('reports progress every few thousand successors', () => {
    const work = searchPacked(createModel({ ballots: 3 }));
    let [reports, distinct, generated, depth] = [0, 0, 0, 0];
    for (let next = work.next(); !next.done; next = work.next()) {
      const { value } = next;
      expect(value.distinct).toBeGreaterThanOrEqual(distinct);
      expect(value.generated - generated).toBeLessThan(40_000);
      expect(value.depth).toBeGreaterThanOrEqual(depth);
      expect(value.queueLength!).toBeLessThanOrEqual(value.distinct);
      ({ distinct, generated, depth } = value);
      reports += 1;
    }
    expect(reports).toBeGreaterThan(100);
  });

  test('states with a part wider than a word are refused', () => {
    const wide = createModelConfig({ acceptors: 3, values: 2, ballots: 17 });
    expect(createPackedEncoding(wide)).toBeNull();
    expect(() => runPacked(wide)).toThrow('too wide');
  });

  test.each([
    [{ quorums1: [0] }, 'one or more'],
    [{ quorums2: [8] }, 'one or more'],
    [{ quorums1: [3, 3] }, 'twice'],
    [{ acceptors: 0 }, '1 to 20 acceptors'],
    [{ values: 0 }, '1 to 20 values'],
    [{ ballots: 1.5 }, '1 to 30 ballots'],
  ])('rejects the invalid model %o', (override, message) => {
    expect(() => runPacked({ ...createModel({}), ...override })).toThrow(message);
  });
});
