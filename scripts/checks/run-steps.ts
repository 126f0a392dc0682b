import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { TestReport } from './reports.ts';

/** Command of a test run. A static check counts as one test; test runners report their own counts. */
export interface Step {
  readonly name: string;
  /** A program in `node_modules/.bin`, and its arguments. */
  readonly command: readonly string[];
  /** Reads the step's report; `null` if it wrote none. */
  readonly readReport?: () => TestReport | null;
  /** Steps of earlier stages that must have passed. */
  readonly needs?: readonly Step[];
}

/** Steps that start in order, with at most `width` running at once. */
export interface Stage {
  readonly steps: readonly Step[];
  readonly width: number;
}

export interface StepResult {
  readonly name: string;
  /** Elapsed time; `null` if the step was not run, because a step that it needs failed. */
  readonly seconds: number | null;
  readonly report: TestReport;
}

const ENVIRONMENT = {
  ...process.env,
  // The steps load the same modules many times.
  NODE_COMPILE_CACHE: join('.cache', 'node'),
  // The TypeScript compiler is written in Go, and is faster with fewer garbage collections.
  GOGC: '400',
  // Astro would otherwise write its telemetry settings to the home directory.
  ASTRO_TELEMETRY_DISABLED: '1',
};

const createCheckReport = (hasPassed: boolean): TestReport => ({
  passed: hasPassed ? 1 : 0,
  failed: hasPassed ? 0 : 1,
  failedTests: [],
  retriedTests: [],
  skippedTests: [],
  files: [],
});

/** Runs a step's command, and resolves with its exit status. Buffered output is printed at the end. */
function execute({ name, command }: Step, isBuffered: boolean): Promise<number | null> {
  const [program, ...args] = command;
  if (!isBuffered) console.log(`\n── ${name}`);
  return new Promise((resolve, reject) => {
    const child = spawn(join('node_modules', '.bin', program!), args, {
      stdio: isBuffered ? ['ignore', 'pipe', 'pipe'] : 'inherit',
      env: ENVIRONMENT,
    });
    const output: Buffer[] = [];
    child.stdout?.on('data', (part) => output.push(part));
    child.stderr?.on('data', (part) => output.push(part));
    child.on('error', reject);
    child.on('close', (status) => {
      if (isBuffered) console.log(`\n── ${name}\n${Buffer.concat(output)}`);
      resolve(status);
    });
  });
}

async function runStep(step: Step, isBuffered: boolean): Promise<StepResult> {
  const started = performance.now();
  const status = await execute(step, isBuffered);
  const seconds = (performance.now() - started) / 1000;
  const hasPassed = status === 0;
  const outcome = hasPassed ? 'passed' : `FAILED (status ${status})`;
  console.log(`── ${step.name}: ${outcome} in ${seconds.toFixed(1)} s`);
  const report = step.readReport?.() ?? createCheckReport(hasPassed);
  // A runner can fail without a failed test, such as when a file does not load.
  const failed = hasPassed ? report.failed : Math.max(1, report.failed);
  return { name: step.name, seconds, report: { ...report, failed } };
}

/** Runs the stages one after another, and continues after a failure. Results are in the steps' order. */
export async function runStages(stages: readonly Stage[]): Promise<readonly StepResult[]> {
  const results = new Map<Step, StepResult>();
  for (const { steps, width } of stages) {
    const queue = steps.values();
    const work = async (): Promise<void> => {
      for (const step of queue) {
        const isBlocked = step.needs?.some((needed) => results.get(needed)!.report.failed > 0);
        const result = isBlocked
          ? { name: step.name, seconds: null, report: createCheckReport(false) }
          : await runStep(step, width > 1);
        results.set(step, result);
      }
    };
    await Promise.all(Array.from({ length: width }, work));
  }
  return stages.flatMap(({ steps }) => steps.map((step) => results.get(step)!));
}
