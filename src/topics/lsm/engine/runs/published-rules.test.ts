/** Size-tiered compaction and lazy leveling, written a second time from their published rules. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pickLazyLeveling } from './lazy-leveling.ts';
import { pickSizeTiered, SIZE_TIERED_OPTIONS } from './size-tiered.ts';
import type { SortedRun } from './types.ts';

const SEED = 20_261_220;

const run = (number: number, bytes: number): SortedRun => ({
  number,
  bytes,
  minSeq: number,
  maxSeq: number,
});

/**
 * “The strategy joins tables whose size lies between half and one and a half times the average of
 * the group”: each table in turn, from the smallest, asks every group there is.
 */
function groupBySize(sizes: readonly number[], small: number): number[][] {
  const groups: number[][] = [];
  for (const size of [...sizes].sort((a, b) => a - b)) {
    const group = groups.find((members) => {
      const average = members.reduce((a, b) => a + b) / members.length;
      return (average / 2 < size && size < (3 * average) / 2) || Math.max(size, average) < small;
    });
    if (group) group.push(size);
    else groups.push([size]);
  }
  return groups;
}

test('size-tiered compaction merges the group of smallest tables that has four', async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.integer({ min: 1, max: 4000 }), { maxLength: 40 }),
      fc.constantFrom(0, 50, 500),
      (sizes, minSSTableBytes) => {
        const full = groupBySize(sizes, minSSTableBytes).filter(({ length }) => length >= 4);
        // A group of more than 32 tables contributes its oldest.
        const taken = full.map((group) =>
          group.sort((a, b) => sizes.indexOf(a) - sizes.indexOf(b)).slice(0, 32),
        );
        const averages = taken.map((group) => group.reduce((a, b) => a + b) / group.length);
        const least = taken[averages.indexOf(Math.min(...averages))];
        const runs = sizes.map((bytes, i) => run(i, bytes));
        const options = { ...SIZE_TIERED_OPTIONS, minSSTableBytes };
        const task = pickSizeTiered([runs], options);
        expect(task?.inputs.map(({ bytes }) => bytes)).toEqual(least);
      },
    ),
    { seed: SEED, numRuns: 2000 },
  );
});

/** The same tree as lists of sizes, by recursion from a level to the next. */
function arrive(levels: number[][], level: number, incoming: number[], ratio: number): number[][] {
  const own = levels[level] ?? [];
  const isLast = level > 0 && levels.slice(level + 1).every(({ length }) => length === 0);
  const sum = incoming.reduce((a, b) => a + b);
  if (isLast && own.length > 0 && own[0]! <= ratio ** (level + 1))
    return levels.with(level, [sum + own[0]!]);
  const moved = isLast && own.length > 0 ? levels.with(level, []).with(level + 1, own) : levels;
  const runs = [...(moved[level] ?? []), sum];
  const deeper = moved.slice(level + 1).some(({ length }) => length > 0);
  return runs.length >= ratio && (level === 0 || deeper)
    ? arrive(moved.with(level, []), level + 1, runs, ratio)
    : moved.with(level, runs);
}

test.each([2, 4, 10])('lazy leveling at ratio %d keeps one run in its last level', (ratio) => {
  let expected: number[][] = Array.from({ length: 12 }, () => []);
  let levels: SortedRun[][] = Array.from({ length: 12 }, () => []);
  for (let flush = 1; flush <= 600; flush++) {
    expected = arrive(expected, 0, [1], ratio);
    levels = levels.with(0, [run(flush, 1), ...levels[0]!]);
    for (;;) {
      const task = pickLazyLeveling(levels, { ratio, runBytes: 1 });
      if (!task) break;
      const bytes = task.inputs.reduce((sum, each) => sum + each.bytes, 0);
      levels = levels.map((runs) => runs.filter((each) => !task.inputs.includes(each)));
      levels = levels.with(task.outputLevel, [run(flush, bytes), ...levels[task.outputLevel]!]);
    }
    const sizes = levels.map((runs) => runs.map(({ bytes }) => bytes).reverse());
    expect(sizes, `after flush ${flush}`).toEqual(expected);
    const last = levels.findLast((runs, level) => level > 0 && runs.length > 0);
    expect(last?.length ?? 1).toBe(1);
  }
});
