import { availableParallelism, cpus } from 'node:os';
import type { SkippedTest, TestFile } from './reports.ts';
import type { StepResult } from './run-steps.ts';

const MAX_LISTED_FAILURES = 30;
const SLOWEST_FILES = 10;

const formatTime = (seconds: number, name: string): string =>
  `${seconds.toFixed(1).padStart(7)} s  ${name}`;

function formatStep({ name, seconds, report }: StepResult): string {
  if (seconds === null) return `  not run  ${name}`;
  return formatTime(seconds, report.failed > 0 ? `${name}: FAILED` : name);
}

const listSlowestFiles = (files: readonly TestFile[]): readonly string[] =>
  files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_FILES)
    .map(({ path, seconds }) => formatTime(seconds, path));

/** Lists the skipped tests below their reasons. */
function listSkippedTests(tests: readonly SkippedTest[]): readonly string[] {
  const groups = Map.groupBy(tests, ({ reason }) => reason ?? 'No reason is given.');
  return [...groups].flatMap(([reason, group]) => [
    `${reason} (${group.length})`,
    ...group.map(({ name }) => `  ${name}`),
  ]);
}

const countByArea = (areas: readonly string[]): readonly string[] =>
  Array.from(Map.groupBy(areas, String), ([area, { length }]) => `${area} (${length})`);

/** Formats a heading and its indented lines; nothing if there are no lines. */
const formatSection = (heading: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : `\n${heading}:\n${lines.map((line) => `  ${line}\n`).join('')}`;

/** Formats the end of a run's output. CI reads its last line, `N passed, N failed, N skipped`. */
export function formatSummary(results: readonly StepResult[], elapsedSeconds: number): string {
  const reports = results.map(({ report }) => report);
  const count = (key: 'passed' | 'failed' | 'notRun') =>
    reports.reduce((sum, each) => sum + each[key], 0);
  const skipped = reports.flatMap(({ skippedTests }) => skippedTests);
  const retried = reports.flatMap(({ retriedTests }) => retriedTests);
  const failed = reports.flatMap(({ failedTests }) => failedTests);
  const deferred = reports.flatMap(({ deferredCases }) => deferredCases);
  const notRun = count('notRun');
  const machine = `${availableParallelism()} cores of ${cpus()[0]?.model ?? 'an unknown processor'}`;
  const total = formatTime(elapsedSeconds, `in all (${(elapsedSeconds / 60).toFixed(1)} minutes)`);
  return [
    formatSection('Skipped tests', listSkippedTests(skipped)),
    formatSection(`Browser cases left to THOROUGH=1 (${deferred.length})`, countByArea(deferred)),
    formatSection('Slowest test files', listSlowestFiles(reports.flatMap(({ files }) => files))),
    formatSection(`Steps, some side by side, on ${machine}`, [...results.map(formatStep), total]),
    formatSection(`Tests that passed only on their retry (${retried.length})`, retried),
    formatSection(`Failed tests (${failed.length})`, failed.slice(0, MAX_LISTED_FAILURES)),
    notRun > 0 ? `\nTests not run after these failures, and counted as skipped: ${notRun}\n` : '',
    `\n${count('passed')} passed, ${count('failed')} failed, ${skipped.length + notRun} skipped`,
  ].join('');
}
