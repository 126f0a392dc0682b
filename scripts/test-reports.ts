import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** File that `unit-reporter.ts` writes. */
export const UNIT_REPORT = join('.cache', 'reports', 'unit.json');

export interface SkippedTest {
  /** File and title. */
  readonly name: string;
  readonly reason?: string | undefined;
}

export interface TestFile {
  readonly path: string;
  /** Time of all its tests; those of one file may run at once. */
  readonly seconds: number;
}

export interface TestReport {
  readonly passed: number;
  readonly failed: number;
  /** File and title of each failed test. */
  readonly failedTests: readonly string[];
  readonly skippedTests: readonly SkippedTest[];
  readonly files: readonly TestFile[];
}

/** Part of the report of Playwright's JSON reporter. Times are in milliseconds. */
interface PlaywrightReport {
  readonly stats: {
    readonly expected: number;
    readonly flaky: number;
    readonly unexpected: number;
  };
  readonly suites: readonly PlaywrightSuite[];
}
interface PlaywrightSuite {
  readonly file: string;
  readonly suites?: readonly PlaywrightSuite[];
  readonly specs: readonly {
    readonly title: string;
    readonly ok: boolean;
    readonly tests: readonly {
      readonly status: string;
      readonly annotations: readonly { readonly type: string; readonly description?: string }[];
      readonly results: readonly { readonly duration: number }[];
    }[];
  }[];
}

const read = <Report>(path: string): Report | null =>
  existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Report) : null;

/** Reads the report of the unit tests; `null` where there is none. */
export const readUnitReport = (): TestReport | null => read<TestReport>(UNIT_REPORT);

/** Reads a report of Playwright's JSON reporter; `null` where there is none. */
export function readPlaywrightReport(path: string): TestReport | null {
  const report = read<PlaywrightReport>(path);
  return (
    report && {
      passed: report.stats.expected + report.stats.flaky,
      failed: report.stats.unexpected,
      failedTests: report.suites.flatMap(listFailedSpecs),
      skippedTests: report.suites.flatMap(listSkippedSpecs),
      files: report.suites.map((suite) => ({
        path: suite.file,
        seconds: sumDurations(suite) / 1000,
      })),
    }
  );
}

function listFailedSpecs({ file, specs, suites = [] }: PlaywrightSuite): readonly string[] {
  const own = specs.filter(({ ok }) => !ok).map(({ title }) => `${file}: ${title}`);
  return [...own, ...suites.flatMap(listFailedSpecs)];
}

function listSkippedSpecs({ file, specs, suites = [] }: PlaywrightSuite): readonly SkippedTest[] {
  const own = specs.flatMap(({ title, tests }) =>
    tests
      .filter(({ status }) => status === 'skipped')
      .map(({ annotations }) => ({
        name: `${file}: ${title}`,
        reason: annotations.find(({ type }) => type === 'skip')?.description,
      })),
  );
  return [...own, ...suites.flatMap(listSkippedSpecs)];
}

function sumDurations({ specs, suites = [] }: PlaywrightSuite): number {
  const results = specs.flatMap(({ tests }) => tests.flatMap((test) => test.results));
  const own = results.reduce((sum, { duration }) => sum + duration, 0);
  return suites.reduce((sum, suite) => sum + sumDurations(suite), own);
}

/** The files that took longest, one a line. */
export function formatSlowestFiles(files: readonly TestFile[], count: number): string {
  return files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, count)
    .map(({ path, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${path}`)
    .join('\n');
}

/** Lists the skipped tests below their reasons. */
export function formatSkippedTests(tests: readonly SkippedTest[]): string {
  const groups = Map.groupBy(tests, ({ reason }) => reason ?? 'No reason is given.');
  return [...groups]
    .flatMap(([reason, group]) => [
      `  ${reason} (${group.length})`,
      ...group.map(({ name }) => `    ${name}`),
    ])
    .join('\n');
}
