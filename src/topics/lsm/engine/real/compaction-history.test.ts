import { expect, test } from 'vitest';
import { buildCompactionHistory, findCompaction } from './compaction-history.ts';
import { parseLog } from './testing/parse.ts';

function parseHistory(...lines: string[]) {
  return buildCompactionHistory(parseLog(lines.join('\n')));
}

const BEGIN = 'Compacting 4@0 + 1@1 files';
const END = 'Compacted 4@0 + 1@1 files => 9 bytes';

test('a merge keeps its outputs, and the flushes that came while it ran', () => {
  const { compactions, indexByOutput } = parseHistory(
    'Level-0 table #5: 7 bytes OK',
    BEGIN,
    'Level-0 table #8: 7 bytes OK',
    'Generated table #7@0: 1 keys, 9 bytes',
    END,
    'Level-0 table #9: 7 bytes OK',
  );
  expect(compactions).toEqual([
    { level: 0, files: [4, 1], manual: false, outputs: [7], flushes: [8], start: null, end: null },
  ]);
  expect(indexByOutput).toEqual({ 7: 0 });
});

test('an unfinished compaction is discarded, and its file numbers may be reused', () => {
  const { compactions, indexByOutput } = parseHistory(
    BEGIN,
    'Generated table #7@0: 1 keys, 9 bytes',
    'Recovering log #6',
    'Level-0 table #7: 7 bytes OK',
    'Delete type=0 #6',
    BEGIN,
    'Generated table #9@0: 1 keys, 9 bytes',
    END,
  );
  expect(compactions.map(({ outputs }) => outputs)).toEqual([[9]]);
  expect(indexByOutput).toEqual({ 9: 0 });
});

test('tables recovered at an opening are no flushes', () => {
  const { recoveredTables } = parseHistory(
    'Recovering log #6',
    'Level-0 table #7: 7 bytes OK',
    'Delete type=0 #6',
    'Level-0 table #9: 7 bytes OK',
  );
  expect(recoveredTables).toEqual({ 7: true });
});

test('a manual compaction is recognised by the preceding line', () => {
  const { compactions } = parseHistory(
    "Manual compaction at level-0 from (begin) .. (end); will stop at 'k' @ 5 : 1",
    BEGIN,
    END,
    'Manual compaction at level-0 from (begin) .. (end); will stop at (end)',
    BEGIN,
    END,
  );
  expect(compactions.map(({ manual }) => manual)).toEqual([true, false]);
});

test('a merge without outputs is found by its counts, after the last one met', () => {
  const kept = parseHistory(
    BEGIN,
    END,
    'Compacting 2@1 + 3@2 files',
    'Compacted 2@1 + 3@2 files => 0 bytes',
    BEGIN,
    END,
  );
  expect(findCompaction(kept, [], 0, [4, 1], -1)).toBe(0);
  expect(findCompaction(kept, [], 0, [4, 1], 0)).toBe(2);
  expect(findCompaction(kept, [], 1, [2, 3], -1)).toBe(1);
  expect(findCompaction(kept, [], 1, [2, 4], -1)).toBe(-1);
  expect(findCompaction(kept, [77], 0, [4, 1], -1)).toBe(-1);
});

test('a LOG without recognised events counts as absent', () => {
  expect(parseHistory('hello').hasEvents).toBe(false);
});
