import { expect, test } from 'vitest';
import type { Algorithm } from './algorithm.ts';
import { causalTree, fugue, fugueMax, rga, yata } from './plain/index.ts';
import { getTexts } from './replica.ts';
import { runScript, type Script, type ScriptStep } from './script.ts';
import { createFullSync, PRESETS, type PresetAlgorithm } from './testing/presets.ts';

const COLUMNS: readonly (readonly [Algorithm, PresetAlgorithm])[] = [
  [causalTree, 'causal-tree'],
  [rga, 'causal-tree'],
  [yata, 'yata'],
  [fugue, 'fugue'],
  [fugueMax, 'fugue-max'],
];

/** Returns the final text, and asserts that all replicas agree on it. */
function getConvergedText(algorithm: Algorithm, script: Script): string {
  const texts = new Set(getTexts(runScript(algorithm, script)));
  expect([...texts]).toHaveLength(1);
  return [...texts][0]!;
}

for (const { title, script, texts } of PRESETS) {
  for (const [algorithm, column] of COLUMNS) {
    test(`${title}: ${algorithm.title} ends with “${texts[column]}”`, () => {
      expect(getConvergedText(algorithm, script)).toBe(texts[column]);
    });
  }
}

function createSyncedScript(replicas: readonly string[], steps: readonly ScriptStep[]): Script {
  return { replicas, steps: [...steps, ...createFullSync(replicas)] };
}

test('Yjs interleaves a laptop and a phone in one order of ids only', () => {
  const steps: readonly ScriptStep[] = [
    { replica: 'phone', at: 0, insert: 'b' },
    { send: ['phone', 'laptop'] },
    { replica: 'laptop', at: 0, insert: 'a' },
    { replica: 'other', at: 0, insert: 'x' },
  ];
  expect(getConvergedText(yata, createSyncedScript(['laptop', 'other', 'phone'], steps))).toBe(
    'axb',
  );
  expect(getConvergedText(yata, createSyncedScript(['phone', 'other', 'laptop'], steps))).toBe(
    'abx',
  );
});

test('three replicas are enough to tell Fugue and FugueMax apart', () => {
  const script = createSyncedScript(
    ['a', 'c', 'b'],
    [
      { replica: 'a', at: 0, insert: 'A' },
      { replica: 'b', at: 0, insert: 'B' },
      { replica: 'c', at: 0, insert: 'C' },
      { send: ['a', 'b'] },
      { send: ['c', 'a'] },
      { replica: 'a', at: { after: 'A' }, insert: 'X' },
      { replica: 'b', at: { after: 'A' }, insert: 'Y' },
    ],
  );
  expect(getConvergedText(fugue, script)).toBe('AXYCB');
  expect(getConvergedText(fugueMax, script)).toBe('AYXCB');
});

test('Fugue separates W from its right origin, and FugueMax does not', () => {
  const script = createSyncedScript(
    ['l', 'y', 'z', 'w', 'x'],
    [
      { replica: 'z', at: 0, insert: 'Z' },
      { send: ['z', 'l'] },
      { send: ['z', 'y'] },
      { replica: 'l', at: 0, insert: 'L' },
      { replica: 'y', at: 0, insert: 'Y' },
      { send: ['l', 'x'] },
      { replica: 'x', at: { after: 'L' }, insert: 'X' },
      { send: ['l', 'w'] },
      { send: ['y', 'w'] },
      { replica: 'w', at: { after: 'L' }, insert: 'W' },
    ],
  );
  expect(getConvergedText(fugue, script)).toBe('LWXYZ');
  expect(getConvergedText(fugueMax, script)).toBe('LXWYZ');
});

test('a causal tree does not interleave words with disjoint timestamps', () => {
  const steps: readonly ScriptStep[] = [
    { replica: 'early', at: 0, type: 'bread', backward: true },
    { replica: 'late', at: 0, insert: '....' },
    { replica: 'late', at: 0, delete: 4 },
    { replica: 'late', at: 0, type: 'cakes', backward: true },
  ];
  expect(getConvergedText(causalTree, createSyncedScript(['early', 'late'], steps))).toBe(
    'cakesbread',
  );
});

/** Four insertions at three replicas are the smallest history that distinguishes the two. */
test('Fugue and FugueMax differ in four letters already', () => {
  const script: Script = {
    replicas: ['Ada', 'Ben', 'Cleo'],
    steps: [
      { replica: 'Ada', at: 0, insert: 'A' },
      { send: ['Ada', 'Cleo'] },
      { replica: 'Cleo', at: { after: 'A' }, insert: 'C' },
      { replica: 'Ben', at: 0, insert: 'B' },
      { send: ['Ben', 'Ada'] },
      { replica: 'Ada', at: { after: 'A' }, insert: 'X' },
      ...createFullSync(['Ada', 'Ben', 'Cleo']),
    ],
  };
  expect(getTexts(runScript(fugue, script))).toEqual(['AXCB', 'AXCB', 'AXCB']);
  expect(getTexts(runScript(fugueMax, script))).toEqual(['ACXB', 'ACXB', 'ACXB']);
});
