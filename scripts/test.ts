import { spawn } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pieceListings as pieces, topicListings as topics } from '#catalog/listings.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { listOmittedFeatures } from './features.ts';
import { readCurrentGroup, resolveFocus } from './focus.ts';
import {
  formatSkippedTests,
  formatSlowestFiles,
  readPlaywrightReport,
  readUnitReport,
  type SkippedTest,
  type TestFile,
  type TestReport,
} from './test-reports.ts';

/** Step of `npm test`. A static check counts as one test; test runners report their own counts. */
interface CheckStep {
  readonly name: string;
  readonly command: readonly string[];
  /** Reads the step's report; `null` if it wrote none. */
  readonly report?: () => TestReport | null;
  /** Names of the steps that must have passed. */
  readonly needs?: readonly string[];
}
interface StepResult {
  readonly status: number | null;
  readonly output: string;
}

const MAX_LISTED_FAILURES = 30;

// Resolved once, so that every worker of the browser tests lists the same tests.
const focusSetting = process.env.TOPICS ?? (THOROUGH ? 'all' : 'recent');
const focus = resolveFocus(focusSetting, { topics, pieces });
const group = process.env.GROUP ?? (focusSetting === 'all' ? 'all' : String(readCurrentGroup()));
const omittedFeatures = listOmittedFeatures(group).map(({ id }) => id);
const reports = join('.cache', 'reports');
const browserReport = join(reports, 'browser.json');

/** Mostly downloads, so it runs beside the checks that need no browser. */
const browsers: CheckStep = {
  name: 'browsers and the example talk',
  command: ['node', 'scripts/setup.mjs'],
};
/** Generates the content types that the type checks read. */
const sync: CheckStep = { name: 'types of the content', command: ['astro', 'sync'] };
const lint: CheckStep = { name: 'lint and format', command: ['biome', 'ci', '.'] };
/** Independent single-core checks, longest first. */
const checks: readonly CheckStep[] = [
  { name: 'build', command: ['astro', 'build'] },
  {
    name: 'types',
    command: ['svelte-check', '--tsconfig', './tsconfig.json', '--fail-on-warnings', '--tsgo'],
  },
  {
    name: 'types of Astro files',
    command: [
      'astro',
      'check',
      // The step `sync` has generated the types.
      '--noSync',
      '--tsconfig',
      'tsconfig.astro.json',
      '--minimumSeverity',
      'warning',
    ],
  },
  {
    name: 'format of Svelte and Astro files',
    command: ['prettier', '--check', '--cache', '--cache-location', '.cache/prettier', 'src'],
  },
  { name: 'import rules', command: ['depcruise', 'src', 'scripts', 'e2e', 'compat', '--config'] },
  { name: 'unused code', command: ['knip', '--no-progress'] },
  {
    name: 'code that only tests use',
    command: ['knip', '--production', '--files', '--exports', '--no-progress'],
  },
];
const unitTests: CheckStep = {
  name: 'unit tests',
  // A missing snapshot file fails instead of being written.
  command: [
    'vitest',
    'run',
    '--update=none',
    '--reporter=default',
    '--reporter=./scripts/unit-reporter.ts',
  ],
  report: readUnitReport,
};
const cards: CheckStep = {
  name: 'cards of articles',
  command: ['node', 'scripts/cards.ts', 'articles'],
  needs: ['build', browsers.name],
};
const browserTests: CheckStep = {
  name: 'browser tests',
  // One retry tolerates a time-out on a busy machine.
  command: ['playwright', 'test', '--retries=1'],
  report: () => readPlaywrightReport(browserReport),
  needs: ['build', browsers.name],
};

/** Runs a command. The output of a concurrent one is buffered instead of streamed. */
function execute(
  [command, ...args]: readonly string[],
  isConcurrent: boolean,
): Promise<StepResult> {
  return new Promise((resolve, reject) => {
    const child = spawn(join('node_modules', '.bin', command!), args, {
      stdio: isConcurrent ? ['ignore', 'pipe', 'pipe'] : 'inherit',
      env: {
        ...process.env,
        // The steps load the same modules many times.
        NODE_COMPILE_CACHE: join('.cache', 'node'),
        // The TypeScript compiler is written in Go, and is faster with fewer garbage collections.
        GOGC: '400',
        TOPICS: focus.join(','),
        GROUP: group,
        OMITTED_FEATURES: omittedFeatures.join(','),
      },
    });
    const output: Buffer[] = [];
    child.stdout?.on('data', (part) => output.push(part));
    child.stderr?.on('data', (part) => output.push(part));
    child.on('error', reject);
    child.on('close', (status) => resolve({ status, output: Buffer.concat(output).toString() }));
  });
}

async function run(step: CheckStep, isConcurrent = false): Promise<TestReport> {
  const started = performance.now();
  if (!isConcurrent) console.log(`\n── ${step.name}`);
  const { status, output } = await execute(step.command, isConcurrent);
  if (isConcurrent) console.log(`\n── ${step.name}\n${output}`);
  const succeeded = status === 0;
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  console.log(
    `── ${step.name}: ${succeeded ? 'passed' : `FAILED (status ${status})`} in ${seconds} s`,
  );
  const report = step.report?.() ?? {
    passed: +succeeded,
    failed: +!succeeded,
    failedTests: [],
    skippedTests: [],
    files: [],
  };
  // A runner can fail without a failed test, such as when a file does not load.
  return succeeded || report.failed > 0 ? report : { ...report, failed: 1 };
}

rmSync(reports, { recursive: true, force: true });
// Stale output of svelte-check for a deleted component would still be checked.
rmSync('.svelte-check', { recursive: true, force: true });
mkdirSync(reports, { recursive: true });
const failures = new Set<string>();
let passed = 0;
let failed = 0;
const files: TestFile[] = [];
const failedTests: string[] = [];
const skippedTests: SkippedTest[] = [];
function recordReport({ name }: CheckStep, report: TestReport): void {
  passed += report.passed;
  failed += report.failed;
  files.push(...report.files);
  failedTests.push(...report.failedTests);
  skippedTests.push(...report.skippedTests);
  if (report.failed > 0) failures.add(name);
}

const runConcurrently = async (step: CheckStep): Promise<void> =>
  recordReport(step, await run(step, true));

const browsersReady = runConcurrently(browsers);
await Promise.all([sync, lint].map(runConcurrently));
const queue = [...checks];
async function drainQueue(): Promise<void> {
  for (let step = queue.shift(); step; step = queue.shift()) await runConcurrently(step);
}
await Promise.all([drainQueue(), drainQueue()]);
async function runIfPossible(step: CheckStep, isConcurrent = false): Promise<void> {
  if (step.needs) await browsersReady;
  if (step.needs?.some((name) => failures.has(name))) {
    console.log(`\n── ${step.name}: not run, because it needs ${step.needs.join(' and ')}`);
    failed += 1;
  } else recordReport(step, await run(step, isConcurrent));
}
await Promise.all([runIfPossible(unitTests), runIfPossible(cards, true)]);
await runIfPossible(browserTests);
console.log(`\nSlowest test files:\n${formatSlowestFiles(files, 10)}`);
if (skippedTests.length > 0) console.log(`\nSkipped tests:\n${formatSkippedTests(skippedTests)}`);
console.log(
  `\nTopics and pieces with every browser test: ${focus.join(', ')}. TOPICS=all selects all.`,
);
console.log(`Group of the other topics and pieces: ${group}. GROUP=all selects all groups.`);
if (omittedFeatures.length > 0)
  console.log(`Features whose browser tests are in other groups: ${omittedFeatures.join(', ')}.`);
if (failures.size > 0) console.log(`\nFailed: ${[...failures].join(', ')}`);
for (const name of failedTests.slice(0, MAX_LISTED_FAILURES)) console.log(`  ${name}`);
console.log(`${passed} passed, ${failed} failed, ${skippedTests.length} skipped`);
process.exit(failed > 0 ? 1 : 0);
