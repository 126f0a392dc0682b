import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { Comparison } from '../comparison.ts';
import { THOROUGH } from './thorough.ts';

/** Serialises a comparison with one case a line, for readable diffs. */
export function serializeComparison({ answers, ...rest }: Comparison): string {
  const head = JSON.stringify({ ...rest, answers: [] }, null, 2).slice(0, -'[]\n}'.length);
  const lines = answers.map((answer) => `\n    ${JSON.stringify(answer)}`);
  return `${head}[${lines.join(',')}\n  ]\n}\n`;
}

/**
 * Checks a comparison of random runs against its file (an absolute path): entirely in a thorough
 * run, otherwise without the counts.
 */
export async function expectRecorded(comparison: Comparison, file: string): Promise<void> {
  if (THOROUGH) return expect(serializeComparison(comparison)).toMatchFileSnapshot(file);
  const { referenceSystem, answers } = comparison;
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
    referenceSystem,
    answers,
  });
}

/** Expects equal results in all answers, and stores the comparison in a file (an absolute path). */
export async function expectAgreement(
  comparison: Omit<Comparison, 'agreed' | 'total'> & { readonly total?: number },
  file: string,
): Promise<void> {
  const { answers, total = answers.length, ...rest } = comparison;
  expect(answers.filter(([, theirs, ours]) => theirs !== ours)).toEqual([]);
  await expect(serializeComparison({ ...rest, agreed: total, total, answers })).toMatchFileSnapshot(
    file,
  );
}
