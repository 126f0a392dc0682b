import { expect, test } from 'vitest';
import { convertPlaywrightReport } from './reports.ts';
import { formatSummary } from './summary.ts';

const createSpec = (
  title: string,
  line: number,
  status: 'expected' | 'unexpected' | 'flaky' | 'skipped',
  durations: number[],
  annotations: { type: string; description: string }[] = [],
  expectedStatus = status === 'skipped' ? 'skipped' : 'passed',
) => ({
  title,
  file: 'e2e/a.spec.ts',
  line,
  tests: [
    { status, expectedStatus, annotations, results: durations.map((duration) => ({ duration })) },
  ],
});
const browserReport = convertPlaywrightReport({
  suites: [
    {
      title: 'e2e/a.spec.ts',
      specs: [
        createSpec('steps', 3, 'expected', [1000], [{ type: 'thorough', description: 'stills' }]),
        createSpec('draws', 5, 'skipped', [0], [{ type: 'thorough', description: 'stills' }]),
        createSpec('fails', 9, 'unexpected', [2000, 2000]),
        createSpec('prints', 20, 'skipped', [0], [{ type: 'skip', description: 'No WebKit.' }]),
      ],
      suites: [{ title: 'on a phone', specs: [createSpec('follows', 47, 'flaky', [5000, 500])] }],
    },
  ],
});
const check = {
  passed: 1,
  failed: 0,
  failedTests: [],
  retriedTests: [],
  skippedTests: [],
  notRun: 0,
  deferredCases: [],
  files: [],
};
const summary = formatSummary(
  [
    { name: 'types', seconds: 58.24, report: check },
    { name: 'cards', seconds: null, report: { ...check, passed: 0, failed: 1 } },
    { name: 'browser tests', seconds: 12, report: browserReport },
  ],
  90,
);
const findSection = (word: string) =>
  summary.split('\n\n').find((section) => section.includes(word))!;

test('a test that passed on its retry is named, apart from the failed ones', () => {
  expect(browserReport.retriedTests).toEqual(['e2e/a.spec.ts:47: on a phone > follows']);
  expect(findSection('retry')).toContain('a.spec.ts:47');
  expect(findSection('retry')).not.toContain('a.spec.ts:9');
  expect(findSection('Failed')).toContain('a.spec.ts:9');
});

test('each step has its time or is marked as not run, and the run has its total', () => {
  const lines = findSection('Steps').split('\n').slice(1);
  expect(lines).toEqual([
    expect.stringMatching(/58\.2 s +types$/),
    expect.stringMatching(/not run +cards$/),
    expect.stringMatching(/12\.0 s +browser tests.*FAILED/),
    expect.stringMatching(/90\.0 s.*1\.5 minutes/),
  ]);
});

test('a file’s time includes retries, and a skipped test has its reason', () => {
  expect(findSection('Slowest')).toMatch(/10\.5 s +e2e\/a\.spec\.ts/);
  expect(findSection('Skipped')).toMatch(/No WebKit\. \(1\)\n +e2e\/a\.spec\.ts:20/);
});

test('tests and checks that are left to a thorough run are counted apart from skipped tests', () => {
  expect(findSection('THOROUGH')).toContain('stills (2)');
  expect(findSection('Skipped')).not.toContain('a.spec.ts:5');
});

test('a run that stopped early says how many tests it did not run, and counts them as skipped', () => {
  const specs = [
    createSpec('fails', 3, 'unexpected', [1000, 1000]),
    createSpec('is interrupted', 5, 'skipped', [200], [], 'passed'),
    createSpec('never starts', 7, 'skipped', [], [], 'passed'),
    createSpec('prints', 9, 'skipped', [], [{ type: 'skip', description: 'No WebKit.' }]),
  ];
  const report = convertPlaywrightReport({ suites: [{ specs }] });
  const stopped = formatSummary([{ name: 'browser tests', seconds: 2, report }], 2);
  expect(stopped).toMatch(/Tests not run.*: 2\n\n0 passed, 1 failed, 3 skipped$/);
  expect(stopped).not.toContain('never starts');
  expect(summary).not.toContain('Tests not run');
});

test('the last line has the totals that CI reads', () => {
  expect(summary.split('\n').at(-1)).toBe('3 passed, 2 failed, 1 skipped');
});
