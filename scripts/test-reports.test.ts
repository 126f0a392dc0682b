import { expect, test } from 'vitest';
import { formatSkippedTests, formatSlowestFiles } from './test-reports.ts';

test('the slowest files come first, and no more than asked for', () => {
  const files = [
    { path: 'src/a.test.ts', seconds: 0.25 },
    { path: 'e2e/b.spec.ts', seconds: 101.04 },
    { path: 'src/c.test.ts', seconds: 7 },
  ];
  expect(formatSlowestFiles(files, 2).split('\n')).toEqual([
    '  101.0 s  e2e/b.spec.ts',
    '    7.0 s  src/c.test.ts',
  ]);
});

test('skipped tests are listed and counted by reason', () => {
  const tests = [
    { name: 'a', reason: 'No data.' },
    { name: 'b' },
    { name: 'c', reason: 'No data.' },
  ];
  expect(formatSkippedTests(tests).split('\n')).toEqual([
    '  No data. (2)',
    '    a',
    '    c',
    '  No reason is given. (1)',
    '    b',
  ]);
});
