import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Comparison } from '#core/comparison.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { discoverClassic } from './discovery/classic.ts';
import { DEVICE_KINDS, type DeviceKindId } from './kinds.ts';
import {
  formatCase,
  formatOutcome,
  KERNEL_VARIANTS,
  parseKernelLog,
  simulateCase,
} from './testing/kernel-case.ts';

/** Recorded output of `npm run test:kernel`. */
const KERNEL_LOG = readFileSync(join(import.meta.dirname, '../compared/linux.txt'), 'utf8');
const CELLS = parseKernelLog(KERNEL_LOG);
const titleOf = (id: DeviceKindId) => DEVICE_KINDS.find((kind) => kind.id === id)!.title;

test('every recorded pair has the same outcome as on Linux', async () => {
  const answers: Comparison['answers'][number][] = [];
  for (const [cell, seen] of CELLS.filter(([{ change }]) => change === null)) {
    const pair = `${titleOf(cell.a)} × ${titleOf(cell.b)}`;
    const label = `${pair}: ${cell.first.toUpperCase()} sends first`;
    answers.push([label, seen, formatOutcome(simulateCase(cell))]);
  }
  const total = answers.length;
  expect(total).toBe(98);
  expect(answers.filter(([, theirs, ours]) => theirs !== ours)).toEqual([]);
  const [, against, date] = /^(Linux \S+), (\S+)$/m.exec(KERNEL_LOG)!;
  await expect(
    serializeComparison({ referenceSystem: against!, date: date!, agreed: total, total, answers }),
  ).toMatchFileSnapshot('../compared/linux.json');
});

describe('recorded variants', () => {
  for (const change of Object.keys(KERNEL_VARIANTS)) {
    test(change, () => {
      const cells = CELLS.filter(([cell]) => cell.change === change);
      expect(cells.length).toBeGreaterThanOrEqual(2);
      for (const [cell, seen] of cells) {
        expect(`${formatCase(cell)}: ${formatOutcome(simulateCase(cell))}`).toBe(
          `${formatCase(cell)}: ${seen}`,
        );
      }
    });
  }
});

test('the classic test calls each router what it called the real one', () => {
  const verdicts = [...KERNEL_LOG.matchAll(/^classic test of (\S+): ([^:]+):/gm)];
  expect(verdicts).toHaveLength(7);
  for (const [, kind, seen] of verdicts) {
    expect(`${kind}: ${discoverClassic(kind as DeviceKindId, 1).verdict}`).toBe(`${kind}: ${seen}`);
  }
});
