import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Comparison } from '../../../../lab/comparison.ts';
import { runToEnd } from '../../../../lab/slices.ts';
import { serializeComparison } from '../../../../lab/testing/comparison.ts';
import { board } from '../boards.ts';
import { packedSearch } from './search.ts';

const COMPARED = join(import.meta.dirname, '../../compared');

/** What TLC said of a board, and the day on which it did. */
function askedOfTlc(file: string) {
  const text = readFileSync(join(COMPARED, `tlc/${file}.txt`), 'utf8');
  const number = (pattern: RegExp) => Number(pattern.exec(text)![1]);
  expect(text).toContain('No error has been found');
  return {
    date: /^Starting\.\.\. \((\S+)/m.exec(text)![1]!,
    found: {
      distinct: number(/, (\d+) distinct states found, 0 states left/),
      generated: number(/^(\d+) states generated/m),
      depth: number(/complete state graph search is (\d+)/),
    },
  };
}

const told = ({ distinct, generated, depth }: ReturnType<typeof askedOfTlc>['found']) =>
  [
    `${distinct.toLocaleString('en')} positions`,
    `${generated.toLocaleString('en')} moves`,
    `${depth} deep`,
  ].join(' · ');

test('TLC counts the same states of a specification of its own', async () => {
  const boards = [
    ['terms-1', '1 term, 2 entries', board([1, 2, 2]), false],
    ['terms-2', '2 terms, 1 entry', board([2, 1, 1]), false],
    ['tidy', '2 terms, 2 entries', board([2, 2, 2]), true],
  ] as const;
  const asked = boards.map(([file, name, config, tidy]) => {
    const { found, date } = askedOfTlc(file);
    const ours = runToEnd(packedSearch(config, { tidy }));
    expect(ours).toMatchObject({ ...found, violation: null });
    return { date, answer: [name, told(found), told(ours)] as const };
  });
  const answers: Comparison['answers'] = asked.map(({ answer }) => answer);
  const { date } = asked.at(-1)!;
  const comparison = {
    referenceSystem: 'TLC',
    date,
    agreed: answers.length,
    total: answers.length,
    answers,
  };
  await expect(serializeComparison(comparison)).toMatchFileSnapshot(join(COMPARED, 'tlc.json'));
});
