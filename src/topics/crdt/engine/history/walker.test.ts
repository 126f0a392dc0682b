import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { serializeComparison } from '../../../../lab/testing/comparison.ts';
import type { Algorithm } from '../algorithm.ts';
import { fugue, fugueMax } from '../plain/index.ts';
import { diamondEditors, loroEditors } from '../testing/editors.ts';
import {
  Dice,
  editedWordHistory,
  figure7History,
  firstDifference,
  randomHistory,
} from '../testing/histories.ts';
import type { History } from './graph.ts';
import { type Conformance, conformanceOf } from './testing/conformance.ts';
import { walkerEditors } from './testing/editors.ts';
import { merge } from './testing/merge.ts';
import { startWalker } from './walker.ts';

const fileAt = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/** All of them, beside the repository. */
const ALL = fileAt('../../../../../../shared/data/eg-walker/conformance.json.gz');
/** The first ones, and last the one on which Fugue and FugueMax differ. */
const SOME = fileAt('testing/eg-walker-histories.json.gz');

const textOf = (history: History, order: readonly number[], algorithm: Algorithm = fugue) =>
  merge(startWalker(algorithm), history, order).text.join('');

const asWritten = ({ history }: Conformance) => [...history.keys()];

/** Another order in which each edit comes behind what its author had seen. */
function otherOrder({ history }: Conformance, seed: number): readonly number[] {
  const dice = new Dice(seed);
  const order: number[] = [];
  while (order.length < history.length) {
    const ready = asWritten({ history, text: '' }).filter(
      (edit) =>
        !order.includes(edit) && history[edit]!.parents.every((parent) => order.includes(parent)),
    );
    order.push(ready[dice.roll(0, ready.length - 1)]!);
  }
  return order;
}

const some = conformanceOf(new Uint8Array(await readFile(SOME)));

test('50 histories of eg-walker’s authors merge to the texts that they have', () => {
  expect(some).toHaveLength(50);
  for (const one of some) expect(textOf(one.history, asWritten(one))).toBe(one.text);
});

test('the order in which edits arrive changes nothing, also where one author wrote on two branches', () => {
  for (const [seed, one] of some.entries()) {
    expect(textOf(one.history, otherOrder(one, seed + 1))).toBe(one.text);
  }
});

test('their order is Fugue’s: one of the histories tells it from FugueMax', () => {
  const { history, text } = some.at(-1)!;
  expect(textOf(history, [...history.keys()], fugueMax)).not.toBe(text);
});

const bytes = await readFile(ALL).catch(() => null);
if (!bytes) console.warn(`Only 50 of eg-walker’s 1,000 histories are merged: there is no ${ALL}.`);

describe.skipIf(!bytes)('all histories of eg-walker’s authors', () => {
  test('merge to the texts that they have', async () => {
    const all = conformanceOf(new Uint8Array(bytes!));
    const texts = all.map((one) => [one.text, textOf(one.history, asWritten(one))] as const);
    const agreed = texts.filter(([theirs, ours]) => theirs === ours).length;
    expect(agreed).toBe(1_000);
    const answers = texts
      .slice(0, 40)
      .map((pair, i) => [`history ${i + 1}, ${all[i]!.history.length} edits`, ...pair] as const);
    const referenceSystem = 'eg-walker-reference 7287f4b';
    // When they were published.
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

/** People who hear from one another now and then, so that trees are built, dropped and built anew. */
test.each(LIBRARIES)('random histories read as in %s', (_, algorithm, theirs) => {
  const ours = walkerEditors(algorithm);
  for (let seed = 1; seed <= 600; seed++) {
    const historyOf = [figure7History, editedWordHistory, randomHistory][seed % 3]!;
    const mix = { replicas: 2 + (seed % 2) + (seed % 5 === 0 ? 1 : 0), deletes: seed % 4 > 0 };
    const pair = [ours(mix.replicas), theirs(mix.replicas)] as const;
    const difference = firstDifference(historyOf(seed, mix), ...pair);
    for (const editors of pair) editors.close();
    expect(difference, `seed ${seed}`).toBeNull();
  }
});
