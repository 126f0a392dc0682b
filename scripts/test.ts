import { mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { type Plan, planRun } from './checks/plan.ts';
import { REPORTS } from './checks/reports.ts';
import { runSteps } from './checks/run-steps.ts';
import { formatSummary } from './checks/summary.ts';

/** Runs `npm test` (`quick`), and the scripts `test:all`, `test:changed` and `test:thorough`. */

function readPlan(): Plan {
  try {
    return planRun(process.argv.slice(2), process.env, process.cwd());
  } catch (error) {
    console.error((error as Error).message);
    process.exit(2);
  }
}

const { steps, description } = readPlan();
console.log(description);
rmSync(REPORTS, { recursive: true, force: true });
mkdirSync(REPORTS, { recursive: true });
const results = await runSteps(steps, availableParallelism());
console.log(`\n${description}\n${formatSummary(results, process.uptime())}`);
process.exitCode = results.some(({ report }) => report.failed > 0) ? 1 : 0;
