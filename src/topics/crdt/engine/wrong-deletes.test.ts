import { expect, test } from 'vitest';
import type { Algorithm } from './algorithm.ts';
import { causalTree } from './plain/index.ts';
import { getTexts } from './replica.ts';
import { runScript, type Script, type ScriptStep } from './script.ts';
import { plainEditors } from './testing/editors.ts';
import {
  type Editors,
  findFirstDifference,
  generateEditedWordHistory,
} from './testing/histories.ts';
import { dropChildren, reattachToParent, reattachToRoot } from './wrong-deletes.ts';

const runSteps = (algorithm: Algorithm, steps: readonly ScriptStep[]) => {
  const script: Script = { replicas: ['Ada', 'Ben', 'Cleo'], steps };
  return getTexts(runScript(algorithm, script));
};

/** Both have “cat”. Ada deletes the a while Ben types behind it. */
const deletedUnderneath: readonly ScriptStep[] = [
  { replica: 'Ada', at: 0, insert: 'cat' },
  { sync: ['Ada', 'Ben'] },
  { replica: 'Ada', at: 1, delete: 1 },
  { replica: 'Ben', at: 2, insert: 'r' },
  { sync: ['Ada', 'Ben'] },
];

test('with a tombstone, a letter stays where it was typed when the one before it goes', () => {
  expect(runSteps(causalTree, deletedUnderneath).slice(0, 2)).toEqual(['crt', 'crt']);
});

test('deleting the children too loses the rest of the word, and what somebody else types', () => {
  expect(runSteps(dropChildren, deletedUnderneath.slice(0, 3))[0]).toBe('c');
  expect(runSteps(dropChildren, deletedUnderneath).slice(0, 2)).toEqual(['c', 'c']);
});

test('reattaching to the root makes letters jump to the start', () => {
  expect(runSteps(reattachToRoot, deletedUnderneath.slice(0, 3))[0]).toBe('tc');
  expect(runSteps(reattachToRoot, deletedUnderneath).slice(0, 2)).toEqual(['rtc', 'rtc']);
});

test('reattaching to the parent leaves the two with different texts', () => {
  expect(runSteps(reattachToParent, deletedUnderneath).slice(0, 2)).toEqual(['rct', 'crt']);
});

test('reattaching to the parent makes a letter jump over its new siblings', () => {
  const steps: readonly ScriptStep[] = [
    { replica: 'Ada', at: 0, insert: 'ac' },
    { sync: ['Ada', 'Ben'] },
    { replica: 'Ada', at: 1, insert: 'b' },
    { sync: ['Ada', 'Ben'] },
    { replica: 'Ben', at: 3, insert: 'd' },
    { replica: 'Ben', at: 2, delete: 1 },
  ];
  expect(runSteps(causalTree, steps)[1]).toBe('abd');
  expect(runSteps(reattachToParent, steps)[1]).toBe('adb');
});

function countDivergentHistories(algorithm: Algorithm): number {
  let count = 0;
  for (let seed = 1; seed <= 300; seed++) {
    const history = generateEditedWordHistory(seed, { replicas: 3, hasDeletions: true });
    // One set of editors is enough: nothing is compared but its own replicas.
    const editors = plainEditors(algorithm)(3);
    const idle: Editors = { ...editors, insert() {}, erase() {}, send() {} };
    if (findFirstDifference(history, editors, idle)) count += 1;
  }
  return count;
}

test('only reattaching to the parent makes replicas diverge', () => {
  expect(countDivergentHistories(dropChildren)).toBe(0);
  expect(countDivergentHistories(reattachToRoot)).toBe(0);
  expect(countDivergentHistories(reattachToParent)).toBeGreaterThan(0);
  expect(countDivergentHistories(causalTree)).toBe(0);
});
