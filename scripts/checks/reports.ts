import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';

export const REPORTS = join('.cache', 'reports');
/** File that `unit-reporter.ts` writes. */
export const UNIT_REPORT = join(REPORTS, 'unit.json');
/** File that Playwright's JSON reporter writes. */
const BROWSER_REPORT = join(REPORTS, 'browser.json');
/** Type of the annotation that marks a browser test, or a check in one, as left to `THOROUGH=1`. */
export const DEFERRED_ANNOTATION = 'thorough';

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

/** Results of a test runner. A test is named by its file and title. */
export interface TestReport {
  /** Number of passed tests, including the retried ones. */
  readonly passed: number;
  readonly failed: number;
  readonly failedTests: readonly string[];
  /** Tests that failed, and then passed on their retry. */
  readonly retriedTests: readonly string[];
  readonly skippedTests: readonly SkippedTest[];
  /** Number of tests that did not start or end, because earlier failures stopped them. */
  readonly notRun: number;
  /** The area of each browser test or check that was left to `THOROUGH=1`. */
  readonly deferredCases: readonly string[];
  readonly files: readonly TestFile[];
}

/** Part of the report of Playwright's JSON reporter. Times are in milliseconds. */
export interface PlaywrightSuite {
  readonly title?: string;
  readonly suites?: readonly PlaywrightSuite[];
  readonly specs?: readonly {
    readonly title: string;
    readonly file: string;
    readonly line: number;
    readonly tests: readonly {
      readonly status: 'expected' | 'unexpected' | 'flaky' | 'skipped';
      readonly expectedStatus: string;
      readonly annotations: readonly { readonly type: string; readonly description?: string }[];
      readonly results: readonly { readonly duration: number }[];
    }[];
  }[];
}

interface BrowserTest extends SkippedTest, TestFile {
  readonly status: string;
  readonly deferredCases: readonly string[];
}

/** Lists the tests of a suite. `groups` are the titles of the `describe` blocks around it. */
function listTests(
  { specs = [], suites = [] }: PlaywrightSuite,
  groups: readonly string[],
): readonly BrowserTest[] {
  const own = specs.flatMap(({ title, file, line, tests }) =>
    tests.map(({ status, expectedStatus, annotations, results }) => ({
      name: `${file}:${line}: ${[...groups, title].join(' > ')}`,
      // Playwright also reports a test that it has not reached as skipped.
      status: status === 'skipped' && expectedStatus !== 'skipped' ? 'not run' : status,
      reason: annotations.find(({ type }) => type === 'skip')?.description,
      deferredCases: annotations
        .filter(({ type }) => type === DEFERRED_ANNOTATION)
        .map(({ description }) => description!),
      path: file,
      seconds: results.reduce((sum, { duration }) => sum + duration, 0) / 1000,
    })),
  );
  return [...own, ...suites.flatMap((suite) => listTests(suite, [...groups, suite.title!]))];
}

/** Converts a report of Playwright, whose top-level suites are files. */
export function convertPlaywrightReport({ suites = [] }: PlaywrightSuite): TestReport {
  const tests = suites.flatMap((file) => listTests(file, []));
  const withStatus = (status: string) => tests.filter((test) => test.status === status);
  const failedTests = withStatus('unexpected').map(({ name }) => name);
  const retriedTests = withStatus('flaky').map(({ name }) => name);
  return {
    passed: withStatus('expected').length + retriedTests.length,
    failed: failedTests.length,
    failedTests,
    retriedTests,
    skippedTests: withStatus('skipped')
      .filter(({ deferredCases }) => deferredCases.length === 0)
      .map(({ name, reason }) => ({ name, reason })),
    notRun: withStatus('not run').length,
    deferredCases: tests.flatMap(({ deferredCases }) => deferredCases),
    files: Array.from(
      Map.groupBy(tests, ({ path }) => path),
      ([path, some]) => ({ path, seconds: some.reduce((sum, { seconds }) => sum + seconds, 0) }),
    ),
  };
}

/** Reads a report and renames it, since a later step that crashes must not find it. */
function takeReport<Report>(path: string): Report | null {
  if (!existsSync(path)) return null;
  const report = JSON.parse(readFileSync(path, 'utf8')) as Report;
  renameSync(path, path.replace('.json', `-${Date.now()}.json`));
  return report;
}

/** Reads the report of the unit tests; `null` if there is none. */
export const readUnitReport = (): TestReport | null => takeReport(UNIT_REPORT);

/** Reads the report of the browser tests; `null` if there is none. */
export function readBrowserReport(): TestReport | null {
  const report = takeReport<PlaywrightSuite>(BROWSER_REPORT);
  return report && convertPlaywrightReport(report);
}
