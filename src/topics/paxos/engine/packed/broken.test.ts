import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { createModelConfig } from '../spec/model-config.ts';
import type { BrokenRule } from '../spec/types.ts';
import { searchPacked } from './search.ts';

const TLC_OUTPUT_DIR = join(import.meta.dirname, '../../compared/tlc/broken');

/** Reads TLC's result for `Broken.tla`: state counts, or the length of the counterexample. */
function readTlcResult(name: string) {
  const text = readFileSync(join(TLC_OUTPUT_DIR, `${name}.txt`), 'utf8');
  const moves = text.match(/^State \d+:/gm)?.length;
  if (moves) return { moves: moves - 1 };
  const [, generated, distinct] =
    /^(\d+) states generated, (\d+) distinct states found, 0 states left/m.exec(text)!;
  const [, depth] = /complete state graph search is (\d+)/.exec(text)!;
  return { generated: Number(generated), distinct: Number(distinct), depth: Number(depth) };
}

/** Compares the bugs of real systems with Lamport's specification, modified likewise. */
test.each<[BrokenRule, number]>([
  ['vote-no-promise', 2],
  ['vote-no-promise', 3],
  ['lower-overwrites', 2],
  ['lower-overwrites', 3],
  ['one-number', 2],
  ['one-number', 3],
  ['late-promises', 2],
  ['late-promises', 3],
  ['prune', 2],
  ['count-twice', 2],
])('%s, %i ballots: matches TLC', (broken, ballots) => {
  const board = createModelConfig({ acceptors: 3, values: 2, ballots, broken });
  const { violation, distinct, generated, depth } = runToEnd(searchPacked(board));
  const actual = violation ? { moves: violation.actions.length } : { generated, distinct, depth };
  expect(actual).toEqual(readTlcResult(`${broken}-${ballots}`));
});

test('count-twice without the invariant: the whole state graph matches TLC', () => {
  const board = createModelConfig({ acceptors: 3, values: 2, ballots: 2, broken: 'count-twice' });
  const { distinct, generated, depth } = runToEnd(searchPacked(board, { agreement: false }));
  expect({ generated, distinct, depth }).toEqual(readTlcResult('count-twice-2-all'));
});
