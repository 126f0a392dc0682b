import { expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
import { locateExternalData } from '#core/testing/recorded.ts';
import type { Algorithm } from '../algorithm.ts';
import { fugue, fugueMax } from '../plain/index.ts';
import { diamondEditors, loroEditors } from '../testing/editors.ts';
import {
  findFirstDifference,
  generateEditedWordHistory,
  generateFigure7History,
  generateRandomHistory,
  SeededRandom,
} from '../testing/histories.ts';
import type { EventGraph } from './graph.ts';
import {
  type ConformanceCase,
  loadExportedCases,
  loadRecordedCases,
} from './testing/conformance.ts';
import { walkerEditors } from './testing/editors.ts';
import { mergeEdits } from './testing/merge.ts';
import { createWalker } from './walker.ts';

const mergeToText = (history: EventGraph, order: readonly number[], algorithm: Algorithm = fugue) =>
  mergeEdits(createWalker(algorithm), history, order).text.join('');

const getOriginalOrder = ({ history }: ConformanceCase) => [...history.keys()];

function shuffleTopologically({ history }: ConformanceCase, seed: number): readonly number[] {
  const random = new SeededRandom(seed);
  const order: number[] = [];
  while (order.length < history.length) {
    const ready = getOriginalOrder({ history, text: '' }).filter(
      (edit) =>
        !order.includes(edit) && history[edit]!.parents.every((parent) => order.includes(parent)),
    );
    order.push(ready[random.nextInt(0, ready.length - 1)]!);
  }
  return order;
}

const recordedCases = loadRecordedCases();

test('1,000 random histories merge to the texts of the reference implementation', async () => {
  const answers = recordedCases.map((testCase, i) => {
    const { history, text } = testCase;
    const ours = mergeToText(history, getOriginalOrder(testCase));
    return [`history ${i + 1}, ${history.length} edits`, text, ours] as const;
  });
  const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
  expect(agreed).toBe(1_000);
  await expect(
    serializeComparison({
      referenceSystem: 'eg-walker-reference 7287f4b',
      date: '2026-12-26',
      agreed,
      total: answers.length,
      answers: answers.slice(0, 40),
    }),
  ).toMatchFileSnapshot('../../compared/eg-walker.json');
});

test('the order in which edits arrive changes nothing, also where one author wrote on two branches', () => {
  for (const [seed, testCase] of recordedCases.slice(0, 50).entries()) {
    expect(mergeToText(testCase.history, shuffleTopologically(testCase, seed + 1))).toBe(
      testCase.text,
    );
  }
});

test('the reference implementation orders as Fugue: FugueMax merges the fifth history otherwise', () => {
  const { history, text } = recordedCases[4]!;
  expect(mergeToText(history, [...history.keys()], fugueMax)).not.toBe(text);
});

test('the 1,000 histories of eg-walker’s authors merge to the texts that they have', ({ skip }) => {
  const data = locateExternalData('eg-walker/conformance.json.gz', 'eg-walker’s own histories');
  skip(data.isMissing, data.skipReason);
  const matching = loadExportedCases(data.url).filter(
    (testCase) => mergeToText(testCase.history, getOriginalOrder(testCase)) === testCase.text,
  );
  expect(matching).toHaveLength(1_000);
});

const LIBRARIES = [
  ['Diamond Types, which orders as FugueMax', fugueMax, diamondEditors],
  ['Loro, which orders as Fugue', fugue, loroEditors],
] as const;

/** Occasional deliveries make the walker build, clear and rebuild its internal state. */
test.each(LIBRARIES)('random histories read as in %s', (_, algorithm, theirs) => {
  const ours = walkerEditors(algorithm);
  for (let seed = 1; seed <= 600; seed++) {
    const generate = [generateFigure7History, generateEditedWordHistory, generateRandomHistory][
      seed % 3
    ]!;
    const mix = { replicas: 2 + (seed % 2) + (seed % 5 === 0 ? 1 : 0), hasDeletions: seed % 4 > 0 };
    const pair = [ours(mix.replicas), theirs(mix.replicas)] as const;
    const difference = findFirstDifference(generate(seed, mix), ...pair);
    for (const editors of pair) editors.close();
    expect(difference, `seed ${seed}`).toBeNull();
  }
});
