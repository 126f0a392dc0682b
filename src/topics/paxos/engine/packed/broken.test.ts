import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { boardOf } from '../spec/board.ts';
import type { BrokenRule } from '../spec/types.ts';
import { packedSearch } from './search.ts';

const FOLDER = join(import.meta.dirname, '../../compared/tlc/broken');

/** What TLC said of `Broken.tla` with a rule off: all states, or the moves to two chosen values. */
function askedOfTlc(rule: BrokenRule, ballots: number) {
  const text = readFileSync(join(FOLDER, `${rule}-${ballots}.txt`), 'utf8');
  const moves = text.match(/^State \d+:/gm)?.length;
  if (moves) return { moves: moves - 1 };
  const [, generated, distinct] =
    /^(\d+) states generated, (\d+) distinct states found, 0 states left/m.exec(text)!;
  const [, depth] = /complete state graph search is (\d+)/.exec(text)!;
  return { generated: Number(generated), distinct: Number(distinct), depth: Number(depth) };
}

/** The rules that real systems have left out, beside Lamport's own specification without them. */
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
])('%s, %i ballots: as TLC says', (broken, ballots) => {
  const board = boardOf({ acceptors: 3, values: 2, ballots, broken });
  const { violation, distinct, generated, depth } = runToEnd(packedSearch(board));
  const found = violation ? { moves: violation.actions.length } : { generated, distinct, depth };
  expect(found).toEqual(askedOfTlc(broken, ballots));
});
