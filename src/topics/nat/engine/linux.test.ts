import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Comparison } from '../../../lab/comparison.ts';
import { serializeComparison } from '../../../lab/testing/comparison.ts';
import { discoverClassic } from './discovery/classic.ts';
import { KINDS, type KindId } from './kinds.ts';
import { CHANGES, cellsIn, inWords, nameOf, outcomeOf } from './testing/cell.ts';

/** What `npm run test:kernel` saw Linux do, as it was printed. */
const SEEN = readFileSync(join(import.meta.dirname, '../compared/linux.txt'), 'utf8');
const CELLS = cellsIn(SEEN);
const titleOf = (id: KindId) => KINDS.find((kind) => kind.id === id)!.title;

test('every pair that Linux was asked about ends here as it did there', async () => {
  const answers: Comparison['answers'][number][] = [];
  for (const [cell, seen] of CELLS.filter(([{ change }]) => change === null)) {
    const pair = `${titleOf(cell.a)} × ${titleOf(cell.b)}`;
    const words = `${pair}: ${cell.first.toUpperCase()} sends first`;
    answers.push([words, seen, inWords(outcomeOf(cell))]);
  }
  const total = answers.length;
  expect(total).toBe(98);
  expect(answers.filter(([, theirs, ours]) => theirs !== ours)).toEqual([]);
  const [, against, date] = /^(Linux \S+), (\S+)$/m.exec(SEEN)!;
  await expect(
    serializeComparison({ referenceSystem: against!, date: date!, agreed: total, total, answers }),
  ).toMatchFileSnapshot('../compared/linux.json');
});

describe('what else Linux was asked about', () => {
  for (const change of Object.keys(CHANGES)) {
    test(change, () => {
      const cells = CELLS.filter(([cell]) => cell.change === change);
      expect(cells.length).toBeGreaterThanOrEqual(2);
      for (const [cell, seen] of cells) {
        expect(`${nameOf(cell)}: ${inWords(outcomeOf(cell))}`).toBe(`${nameOf(cell)}: ${seen}`);
      }
    });
  }
});

test('the classic test calls each router what it called the real one', () => {
  const verdicts = [...SEEN.matchAll(/^classic test of (\S+): ([^:]+):/gm)];
  expect(verdicts).toHaveLength(7);
  for (const [, kind, seen] of verdicts) {
    expect(`${kind}: ${discoverClassic(kind as KindId, 1).verdict}`).toBe(`${kind}: ${seen}`);
  }
});
