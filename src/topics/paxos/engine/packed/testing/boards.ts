import * as fc from 'fast-check';
import { BROKEN_RULES, type BrokenRule, type ModelConfig } from '../../spec/types.ts';

export const BROKEN_RULE_OPTIONS: readonly (BrokenRule | null)[] = [null, ...BROKEN_RULES];

/**
 * Generates small models with arbitrary, possibly disjoint quorums and at most one disabled rule.
 */
export function arbitraryModel(max: {
  readonly acceptors: number;
  readonly values: number;
  readonly ballots: number;
}): fc.Arbitrary<ModelConfig> {
  return fc.integer({ min: 1, max: max.acceptors }).chain((acceptors) => {
    const quorums = fc.uniqueArray(fc.integer({ min: 1, max: 2 ** acceptors - 1 }), {
      minLength: 1,
      maxLength: 5,
    });
    return fc.record({
      acceptors: fc.constant(acceptors),
      values: fc.integer({ min: 1, max: max.values }),
      ballots: fc.integer({ min: 1, max: max.ballots }),
      quorums1: quorums,
      quorums2: quorums,
      broken: fc.constantFrom(...BROKEN_RULE_OPTIONS),
    });
  });
}
