import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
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
import { type ConformanceCase, parseConformanceCases } from './testing/conformance.ts';
import { walkerEditors } from './testing/editors.ts';
import { mergeEdits } from './testing/merge.ts';
import { createWalker } from './walker.ts';

const fileAt = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/** All 1,000 histories, kept beside the repository. */
const FULL_SET_PATH = fileAt('../../../../../../shared/data/eg-walker/conformance.json.gz');
/** The first histories, and last the one on which Fugue and FugueMax differ. */
const SAMPLE_PATH = fileAt('testing/eg-walker-histories.json.gz');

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

const sampleCases = parseConformanceCases(new Uint8Array(await readFile(SAMPLE_PATH)));

test('50 histories of eg-walker’s authors merge to the texts that they have', () => {
  expect(sampleCases).toHaveLength(50);
  for (const testCase of sampleCases)
    expect(mergeToText(testCase.history, getOriginalOrder(testCase))).toBe(testCase.text);
});

test('the order in which edits arrive changes nothing, also where one author wrote on two branches', () => {
  for (const [seed, testCase] of sampleCases.entries()) {
    expect(mergeToText(testCase.history, shuffleTopologically(testCase, seed + 1))).toBe(
      testCase.text,
    );
  }
});

test('their order is Fugue’s: one of the histories tells it from FugueMax', () => {
  const { history, text } = sampleCases.at(-1)!;
  expect(mergeToText(history, [...history.keys()], fugueMax)).not.toBe(text);
});

const bytes = await readFile(FULL_SET_PATH).catch(() => null);
if (!bytes)
  console.warn(`Only 50 of eg-walker’s 1,000 histories are merged: there is no ${FULL_SET_PATH}.`);

describe.skipIf(!bytes)('all histories of eg-walker’s authors', () => {
  test('merge to the texts that they have', async () => {
    const all = parseConformanceCases(new Uint8Array(bytes!));
    const texts = all.map(
      (testCase) =>
        [testCase.text, mergeToText(testCase.history, getOriginalOrder(testCase))] as const,
    );
    const agreed = texts.filter(([theirs, ours]) => theirs === ours).length;
    expect(agreed).toBe(1_000);
    const answers = texts
      .slice(0, 40)
      .map((pair, i) => [`history ${i + 1}, ${all[i]!.history.length} edits`, ...pair] as const);
    const referenceSystem = 'eg-walker-reference 7287f4b';
    // Publication date of the histories.
    const date = '2023-11-01';
    await expect(
      serializeComparison({ referenceSystem, date, agreed, total: all.length, answers }),
    ).toMatchFileSnapshot('../../compared/eg-walker.json');
  }, 30_000);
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
