import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Comparison } from '#core/comparison.ts';
import { exploreAll } from '#core/search/explore.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { openTimeline } from '#core/timeline.ts';
import twoPhaseCommit, { type CommitState, commitEngine, inferOutcome, isLocked } from './piece.ts';

/** Distinct states and depth that TLC prints for TwoPhase.tla, tlaplus/Examples@32a32c7. */
const TLC = [
  [2, 56, 8],
  [3, 288, 11],
  [4, 1_568, 14],
  [5, 8_832, 17],
] as const;

test('it has as many states as TLC finds', async () => {
  const answers = TLC.map(([participants, states, depth]): Comparison['answers'][number] => {
    const found = exploreAll(commitEngine, { participants, canFail: false }, 1);
    // TLC counts the first state as depth 1.
    const ours = `${found.distinct} states, depth ${found.depth + 1}`;
    return [`${participants} participants`, `${states} states, depth ${depth}`, ours];
  });
  const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
  expect(agreed).toBe(TLC.length);
  const comparison = {
    referenceSystem: 'TLC, the model checker of TLA+',
    agreed,
    total: TLC.length,
    answers,
  };
  const file = join(import.meta.dirname, 'compared.json');
  await expect(serializeComparison(comparison)).toMatchFileSnapshot(file);
});

/** Classifies the outcome of a coordinator failure in a state. */
function classifyFailure(state: CommitState): 'nothing' | 'a question' | 'locked rows' {
  if (!isLocked(state)) return 'nothing';
  return inferOutcome(state) ? 'a question' : 'locked rows';
}

test('of 288 states, 17 block the participants', () => {
  const states = new Map<string, CommitState>();
  exploreAll(commitEngine, { participants: 3, canFail: false }, 1, {
    stateKey(state) {
      const id = JSON.stringify(state);
      states.set(id, state);
      return id;
    },
  });
  const count = (outcome: string) =>
    [...states.values()].filter((s) => classifyFailure(s) === outcome).length;
  expect([count('nothing'), count('a question'), count('locked rows')]).toEqual([73, 198, 17]);
});

test('of the eleven moments of a commit, nine leave locked rows, and five of these for good', () => {
  const { frames } = openTimeline(twoPhaseCommit.scenarios[1]!).branches[0]!;
  const all = frames.map(({ state }) => classifyFailure(state));
  expect(all).toHaveLength(11);
  expect(all.filter((each) => each !== 'nothing')).toHaveLength(9);
  expect(all.filter((each) => each === 'locked rows')).toHaveLength(5);
});
