import { expect, test } from 'vitest';
import { scaleRuns } from '#core/testing/thorough.ts';
import {
  createMutableReplicas,
  createPlainReplicas,
  findFirstDifference,
  generateTypingActions,
  type TestAction,
  type TestReplicas,
  toTestActions,
} from '../fast/testing/lockstep.ts';
import { ALGORITHMS } from '../plain/index.ts';
import {
  generateEditedWordHistory,
  generateFigure7History,
  generatePrependedHistory,
  generateRandomHistory,
} from '../testing/histories.ts';
import { ALGORITHM_IDS, type AlgorithmId, PlainText } from './plain-text.ts';

const createPlainTexts = (algorithm: AlgorithmId, replicas: number): TestReplicas =>
  createMutableReplicas(replicas, (r, send) => new PlainText(algorithm, r, send));

const GENERATORS = [
  generateFigure7History,
  generatePrependedHistory,
  generateEditedWordHistory,
  generateRandomHistory,
];

/**
 * Generates conflicts around one position for three seeds in four, and typed words for the rest.
 */
function generateActions(seed: number, replicas: number): readonly TestAction[] {
  const generate = GENERATORS[seed % GENERATORS.length]!;
  if (generate === generateRandomHistory) return generateTypingActions(seed, replicas, 30);
  return toTestActions(generate(seed, { replicas, hasDeletions: seed % 3 > 0 }));
}

function findDifferences(
  algorithm: AlgorithmId,
  createReference: (replicas: number) => TestReplicas,
) {
  const mismatches: string[] = [];
  for (let seed = 1; seed <= scaleRuns(800); seed++) {
    const replicas = 3 + (seed % 2);
    const [ours, theirs] = [createPlainTexts(algorithm, replicas), createReference(replicas)];
    const difference = findFirstDifference(generateActions(seed, replicas), ours, theirs);
    if (difference) mismatches.push(`seed ${seed}: ${difference}`);
  }
  return mismatches;
}

test('every plain algorithm has a text that changes in place', () => {
  expect(ALGORITHMS.map(({ id }) => id)).toEqual([...ALGORITHM_IDS]);
});

for (const algorithm of ALGORITHMS) {
  test(`${algorithm.title} in place is ${algorithm.title} in random histories`, () => {
    const id = algorithm.id as AlgorithmId;
    expect(findDifferences(id, (replicas) => createPlainReplicas(algorithm, replicas))).toEqual([]);
  });
}

test('the comparison distinguishes similar algorithms', () => {
  const [, , yata, yataList, fugue, fugueMax] = ALGORITHMS;
  for (const [id, algorithm] of [
    ['fugue-max', fugue!],
    ['fugue', fugueMax!],
    ['fugue-max', yata!],
    ['yata', yataList!],
  ] as const) {
    expect(
      findDifferences(id, (replicas) => createPlainReplicas(algorithm, replicas)).length,
    ).toBeGreaterThan(scaleRuns(10));
  }
});
