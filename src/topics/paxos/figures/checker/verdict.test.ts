import { describe, expect, test } from 'vitest';
import { checkModel } from '../../engine/packed/check.ts';
import { createModelConfig, type ModelOptions } from '../../engine/spec/model-config.ts';
import type { CheckRequest } from '../../workers/check-service.ts';
import { describeCheckResult, findDisjointQuorums } from './verdict.ts';

const THREE_ACCEPTORS = { acceptors: 3, values: 2, ballots: 2 };

/** Searches a model and returns the text of the result. */
function getVerdict(size: ModelOptions, request: CheckRequest = {}): string {
  const board = createModelConfig(size);
  const search = checkModel(board, request);
  for (;;) {
    const next = search.next();
    if (next.done) return describeCheckResult(next.value, board);
  }
}

describe('the verdict', () => {
  test('of a sound model gives the state count and depth', () => {
    expect(getVerdict(THREE_ACCEPTORS)).toMatch(/^All 3,921 states.* 16 steps.*never chosen\.$/);
  });

  test('mentions a disabled rule that causes no violation', () => {
    expect(getVerdict({ ...THREE_ACCEPTORS, broken: 'copy-any' })).toMatch(
      /^All [\d,]+ states.* 16 steps.*never chosen, although a rule is off\.$/,
    );
  });

  test('of a violation counts moves and crashes separately', () => {
    expect(getVerdict({ ...THREE_ACCEPTORS, broken: 'skip-phase-1' })).toMatch(
      /^Safety violation.* after 6 steps\./,
    );
    expect(getVerdict({ ...THREE_ACCEPTORS, broken: 'amnesia' })).toMatch(
      /after 12 steps and a crash/,
    );
  });

  test('names a pair of disjoint quorums', () => {
    expect(getVerdict({ ...THREE_ACCEPTORS, quorum1: 1, quorum2: 2 })).toMatch(
      /after 10 steps.* R0 is disjoint .* R1 and R2\.$/,
    );
  });

  test('of a stopped search gives the reason and claims no completeness', () => {
    const verdict = getVerdict(THREE_ACCEPTORS, { maxStates: 500 });
    expect(verdict).toMatch(/limit of 500 states.*checked so far/);
    expect(verdict).not.toMatch(/^All/);
  });
});

test('findDisjointQuorums returns a pair without common members', () => {
  expect(findDisjointQuorums([0b011, 0b101], [0b001, 0b110])).toBeNull();
  expect(findDisjointQuorums([0b011, 0b100], [0b111, 0b011])).toEqual([0b100, 0b011]);
  expect(findDisjointQuorums([], [0b1])).toBeNull();
});
