import { writeFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { type TestReport, UNIT_REPORT } from './reports.ts';

const getName = (test: TestCase): string => `${test.module.relativeModuleId}: ${test.fullName}`;

/** Writes the report for the summary. Vitest's JSON reporter omits the reason of a skipped test. */
export default class UnitReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const tests = modules.flatMap(({ children }) => [...children.allTests()]);
    const failedTests = tests.filter((test) => test.result().state === 'failed').map(getName);
    const report: TestReport = {
      passed: tests.filter((test) => test.result().state === 'passed').length,
      failed: failedTests.length,
      failedTests,
      retriedTests: [],
      skippedTests: tests.flatMap((test) => {
        const result = test.result();
        return result.state === 'skipped' ? [{ name: getName(test), reason: result.note }] : [];
      }),
      notRun: 0,
      deferredCases: [],
      files: modules.map((module) => ({
        path: module.relativeModuleId,
        seconds: module.diagnostic().duration / 1000,
      })),
    };
    writeFileSync(UNIT_REPORT, JSON.stringify(report));
  }
}
