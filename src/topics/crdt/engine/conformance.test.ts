import { join } from 'node:path';
import { expect, test } from 'vitest';
import packageJson from '../../../../package.json' with { type: 'json' };
import type { Comparison } from '../../../lab/comparison.ts';
import { expectRecorded } from '../../../lab/testing/comparison.ts';
import { scaleRuns } from '../../../lab/testing/thorough.ts';
import type { Algorithm } from './algorithm.ts';
import { causalTree, fugue, fugueMax, rga, yata, yataList } from './plain/index.ts';
import {
  automergeEditors,
  automergeListEditors,
  diamondEditors,
  loroEditors,
  loroListEditors,
  type MakeEditors,
  ownEditors,
  yjsListEditors,
  yjsTextEditors,
} from './testing/editors.ts';
import {
  editedWordHistory,
  figure7History,
  firstDifference,
  type Mix,
  prependedHistory,
  randomHistory,
} from './testing/histories.ts';

const HISTORIES = 500;
/** Of each mix, against a library. */
const AGAINST_LIBRARY = scaleRuns(HISTORIES);

const MIXES: readonly Mix[] = [3, 4].flatMap((replicas) =>
  [false, true].map((deletes) => ({ replicas, deletes })),
);

type HistoryOf = typeof randomHistory;

/** A quarter each: what tells Fugue and FugueMax apart, what tells YATA and Fugue, and anything. */
const mixed: HistoryOf = (seed, mix) =>
  [figure7History, prependedHistory, editedWordHistory, randomHistory][seed % 4]!(seed, mix);

interface Compared {
  /** With the seed that makes it again. */
  readonly differences: readonly string[];
  /** What the last replica shows in the end: theirs, ours. */
  readonly texts: readonly (readonly [string, string])[];
}

function compare(
  ours: MakeEditors,
  theirs: MakeEditors,
  mix: Mix,
  historyOf: HistoryOf = mixed,
  count = HISTORIES,
): Compared {
  const differences: string[] = [];
  const texts: [string, string][] = [];
  for (let seed = 1; seed <= count; seed++) {
    const history = historyOf(seed, mix);
    const pair = [ours(mix.replicas), theirs(mix.replicas)] as const;
    const difference = firstDifference(history, ...pair);
    const last = mix.replicas - 1;
    texts.push([pair[1].text(last), pair[0].text(last)]);
    for (const editors of pair) editors.close();
    if (difference) differences.push(`seed ${seed}: ${difference}`);
  }
  return { differences, texts };
}

test('RGA and the causal tree show the same in random histories', () => {
  const [list, tree] = [ownEditors(rga), ownEditors(causalTree)];
  for (const mix of MIXES) expect(compare(list, tree, mix).differences).toEqual([]);
});

const LIBRARIES = [
  ['Automerge', '@automerge/automerge', causalTree, automergeEditors],
  ['Loro', 'loro-crdt', fugue, loroEditors],
  ['Diamond Types', 'diamond-types-node', fugueMax, diamondEditors],
  ['Yjs', 'yjs', yata, yjsTextEditors],
  ['Yjs lists', 'yjs', yataList, yjsListEditors],
] as const;

test.each([
  ['Automerge', causalTree, automergeListEditors],
  ['Loro', fugue, loroListEditors],
])('%s orders its lists as its texts', (_, own, theirs) => {
  for (const mix of MIXES) {
    expect(compare(ownEditors(own), theirs, mix, mixed, 60).differences).toEqual([]);
  }
});

/** As many of each mix are kept to be looked at. */
const KEPT = 10;

test.each(LIBRARIES)('%s shows the same in random histories', async (name, id, own, theirs) => {
  const answers: Comparison['answers'][number][] = [];
  let agreed = 0;
  for (const mix of MIXES) {
    const { differences, texts } = compare(ownEditors(own), theirs, mix, mixed, AGAINST_LIBRARY);
    expect(differences).toEqual([]);
    agreed += texts.length;
    const who = `${mix.replicas} people${mix.deletes ? ', with deletions' : ''}`;
    for (const [i, pair] of texts.slice(0, KEPT).entries()) {
      answers.push([`${who}, history ${i + 1}`, ...pair]);
    }
  }
  const file = join(
    import.meta.dirname,
    `../compared/${name.toLowerCase().replace(' ', '-')}.json`,
  );
  const referenceSystem = `${name} ${packageJson.devDependencies[id]}`;
  const total = AGAINST_LIBRARY * MIXES.length;
  expect(agreed).toBe(total);
  await expectRecorded({ referenceSystem, agreed, total, answers }, file);
});

/** Each is caught by one library or another, which shows that the comparison sees it. */
const MISTAKEN: readonly (readonly [string, Algorithm, MakeEditors, number])[] = [
  ['Fugue taken for FugueMax', fugue, diamondEditors, 10],
  ['FugueMax taken for Fugue', fugueMax, loroEditors, 10],
  ['FugueMax taken for YATA', fugueMax, yjsListEditors, 10],
];

for (const [mistake, algorithm, theirs, least] of MISTAKEN) {
  test(`${mistake} is noticed in histories like Figure 7`, () => {
    const mix = { replicas: 4, deletes: false };
    const found = compare(ownEditors(algorithm), theirs, mix, figure7History, 60);
    expect(found.differences.length).toBeGreaterThanOrEqual(least);
  });
}

test('a text taken for a list is noticed where letters are deleted', () => {
  const mix = { replicas: 3, deletes: true };
  const found = compare(ownEditors(yata), yjsListEditors, mix, editedWordHistory);
  expect(found.differences.length).toBeGreaterThan(10);
});

/** reearth/ygo#158 and #160. */
test.each([
  ['a Yjs text', yata, yjsTextEditors, 'YX'],
  ['a Yjs list', yataList, yjsListEditors, 'XY'],
])('beside a letter that is gone, %s has its own order', (_, algorithm, theirs, text) => {
  for (const make of [ownEditors(algorithm), theirs]) {
    const editors = make(3);
    editors.insert(2, 0, 'F');
    editors.send(2, 0);
    editors.erase(0, 0);
    editors.insert(0, 0, 'X');
    editors.insert(1, 0, 'Y');
    for (const [from, to] of [
      [1, 0],
      [2, 0],
      [0, 1],
    ] as const) {
      editors.send(from, to);
    }
    expect([editors.text(0), editors.text(1)]).toEqual([text, text]);
    editors.close();
  }
});

test.each([
  ['a Yjs text', yata, yjsTextEditors, 'am!BM'],
  ['a Yjs list', yataList, yjsListEditors, 'BMam!'],
  ['Loro', fugue, loroEditors, 'BMam!'],
])(
  'where a word is retyped and another added behind it, %s has its own order',
  (_, own, make, text) => {
    for (const editors of [ownEditors(own)(2), make(2)]) {
      const type = (r: number, at: number, word: string) =>
        [...word].forEach((letter, i) => void editors.insert(r, at + i, letter));
      type(0, 0, 'bm');
      editors.send(0, 1);
      type(0, 2, 'am!');
      for (let i = 0; i < 2; i += 1) editors.erase(1, 0);
      type(1, 0, 'BM');
      editors.send(0, 1);
      expect(editors.text(1)).toBe(text);
      editors.close();
    }
  },
);

test('three replicas are enough for Figure 7 to be noticed', () => {
  const mix = { replicas: 3, deletes: true };
  const found = compare(ownEditors(fugue), ownEditors(fugueMax), mix, figure7History);
  expect(found.differences.length).toBeGreaterThan(20);
});

test('what is typed in front of each other tells YATA and Fugue apart', () => {
  const mix = { replicas: 3, deletes: false };
  const found = compare(ownEditors(yata), ownEditors(fugue), mix, prependedHistory);
  expect(found.differences.length).toBeGreaterThan(5);
});
