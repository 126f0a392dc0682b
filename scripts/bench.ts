import { existsSync } from 'node:fs';
import type { Browser } from '@playwright/test';
import { topics } from '#catalog/topics.ts';
import { runToEnd } from '#core/slices.ts';
import { getTopicPath } from '#core/topic.ts';
import { replayTrace } from '#topics/crdt/engine/replay/replay.ts';
import { createSampleTrace } from '#topics/crdt/engine/replay/sample.ts';
import { compileTrace } from '#topics/crdt/engine/replay/trace.ts';
import { UNIFORM_LOAD } from '#topics/lsm/engine/fast/loads.ts';
import { runFast } from '#topics/lsm/engine/fast/run.ts';
import { simCourse } from '#topics/lsm/engine/sim/course.ts';
import { simEngine } from '#topics/lsm/engine/sim/engine.ts';
import { checkModel } from '#topics/paxos/engine/packed/check.ts';
import { createModelConfig } from '#topics/paxos/engine/spec/model-config.ts';
import { INPUT_WORK } from './benchmarks/bench-inputs.ts';
import { measureLongRun } from './benchmarks/bench-long-runs.ts';
import { measureScrolling, SCROLLED_WINDOWS } from './benchmarks/bench-scrolling.ts';
import { withBuiltSite } from './benchmarks/bench-site.ts';
import { measureSteps, STEPPED_PAGES } from './benchmarks/bench-steps.ts';
import {
  getBlockingTime,
  measurePlaying,
  measureStarts,
  type PageTasks,
} from './benchmarks/bench-tasks.ts';
import { measureTimelineSteps } from './benchmarks/bench-timeline.ts';

/** One piece of work, done by an optimised engine and by the plain one that it has to agree with. */
interface EnginePair {
  readonly title: string;
  readonly fast: () => unknown;
  readonly plain: () => unknown;
}

/** Numbers of a reader's actions after which a simulator is measured. */
const ACTION_COUNTS = [200, 2000];
const ROUNDS = 3;
const INPUTS_PER_ROUND = 20;

const board = createModelConfig({ acceptors: 3, values: 2, ballots: 2 });
const trace = compileTrace(createSampleTrace());
const store = {
  ...UNIFORM_LOAD,
  workload: { ...UNIFORM_LOAD.workload, operations: 10_000 },
} as typeof UNIFORM_LOAD;

function runPlainStore(): void {
  let state = simEngine.init(store, 1);
  for (let action = simCourse(state); action !== null; action = simCourse(state)) {
    state = simEngine.step(state, action).state;
  }
}

const PAIRS: readonly EnginePair[] = [
  {
    title: 'Paxos: every state, two ballots',
    fast: () => runToEnd(checkModel(board)),
    plain: () => runToEnd(checkModel(board, { plain: true })),
  },
  {
    title: 'LSM: 10,000 operations',
    fast: () => runFast(store, 1),
    plain: runPlainStore,
  },
  {
    title: `CRDT: ${trace.editCount.toLocaleString('en')} edits with Fugue`,
    fast: () => runToEnd(replayTrace(trace, { algorithm: 'fugue' })),
    plain: () => runToEnd(replayTrace(trace, { algorithm: 'fugue', plain: true })),
  },
];

/** Milliseconds of the shortest of some rounds. */
function measureBest(work: () => unknown): number {
  const times = Array.from({ length: ROUNDS }, () => {
    globalThis.gc?.();
    const startTime = performance.now();
    work();
    return performance.now() - startTime;
  });
  return Math.min(...times);
}

const formatCell = (value: number): string =>
  value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 2 : 1 }).padStart(10);

type Row = readonly [string, ...number[]];

const printRow = ([name, ...values]: Row): void =>
  console.log(`${name.padEnd(40)}${values.map(formatCell).join('')}`);

function print([title, ...columns]: readonly string[], rows: readonly Row[] = []): void {
  console.log(`\n${title!.padEnd(40)}${columns.map((name) => name.padStart(10)).join('')}`);
  for (const row of rows) printRow(row);
}

function printEngines(): void {
  print(
    ['Engines', 'fast, ms', 'plain, ms', 'ratio'],
    PAIRS.map(({ title, fast, plain }) => {
      const [short, long] = [measureBest(fast), measureBest(plain)];
      return [title, short, long, long / short];
    }),
  );
}

function printInputs(): void {
  print(
    ['Work for one key or press', 'mean, ms', 'limit, ms'],
    INPUT_WORK.map(({ title, limitMs, prepare }) => {
      const handle = prepare();
      const roundMs = measureBest(() => {
        for (let input = 0; input < INPUTS_PER_ROUND; input += 1) handle(input);
      });
      return [title, roundMs / INPUTS_PER_ROUND, limitMs];
    }),
  );
}

/** Lists the simulators and pieces that `TOPICS` names, or else all. */
function selectPages(): typeof STEPPED_PAGES {
  return (process.env.TOPICS || 'all').split(',').flatMap((name) => {
    const pages = STEPPED_PAGES.filter(({ id, path }) =>
      [id, path.split('/')[1], 'all'].includes(name),
    );
    if (pages.length === 0)
      throw new Error(`TOPICS names “${name}”, which is no simulator or piece.`);
    return pages;
  });
}

async function printSteps(browser: Browser, ...origins: string[]): Promise<void> {
  const compared = origins.length > 1 ? ['before', 'its p95', 'ratio'] : [];
  print(['One step of a figure, ms', 'median', 'p95', ...compared]);
  for (const page of selectPages()) {
    const [now, before] = await measureSteps(browser, origins, page);
    const { median, p95 } = now!;
    const comparison = before ? [before.median, before.p95, median / before.median] : [];
    printRow([page.path, median, p95, ...comparison]);
  }
}

async function printScrolling(browser: Browser, ...origins: string[]): Promise<void> {
  const compared = origins.length > 1 ? ['before', 'ratio'] : [];
  print(['Scrolling through an article, ms', 'longest task', ...compared]);
  const ids = selectPages().map(({ id }) => id);
  const articles = topics.filter(({ id, article }) => article && ids.includes(id));
  for (const path of articles.map(getTopicPath)) {
    for (const viewport of SCROLLED_WINDOWS) {
      const urls = origins.map((origin) => origin + path);
      const [now, before] = await measureScrolling(browser, urls, viewport);
      printRow([`${path} ${viewport.width}`, now!, ...(before ? [before, now! / before] : [])]);
    }
  }
}

/** Runs a benchmark on the built site, and in turns on the build that `BEFORE` names. */
const compareBuilds = (
  run: (browser: Browser, ...origins: string[]) => Promise<void>,
): Promise<void> =>
  withBuiltSite((browser, origin) => {
    const { BEFORE } = process.env;
    if (!BEFORE) return run(browser, origin);
    return withBuiltSite((_, before) => run(browser, origin, before), BEFORE);
  });

const printLongRuns = (): Promise<void> =>
  withBuiltSite(async (browser, origin) => {
    print(['One step after random actions', 'actions', 'ms', 'heap, MB']);
    for (const page of selectPages().filter(({ presets }) => presets.length > 0)) {
      for (const count of ACTION_COUNTS) {
        const { actions, median, heapBytes } = await measureLongRun(browser, origin, page, count);
        printRow([page.path, actions, median, heapBytes / 1e6]);
        if (actions < count) break;
      }
    }
  });

async function printTimelineSteps(): Promise<void> {
  print(
    ['One of 200 steps of a Raft run', 'median, ms', 'p95, ms'],
    (await measureTimelineSteps()).map(({ title, median, p95 }) => [title, median, p95]),
  );
}

function printTasks(heading: string, pages: readonly PageTasks[]): void {
  print(
    [heading, 'blocking', 'longest', 'over 100'],
    pages.map(({ title, durations }) => [
      title,
      getBlockingTime(durations),
      Math.max(0, ...durations),
      durations.filter((duration) => duration > 100).length,
    ]),
  );
}

/**
 * Parts that can be named after `npm run bench --`. The default is all.
 *
 * - `engines` times optimized engines against their references, and `inputs` large inputs.
 * - `steps` times a step, `long-runs` one after many random actions, and `timeline` one with the
 *   Timeline open.
 * - `starts`, `playing` and `scrolling` measure the long tasks while a figure starts on a slow
 *   phone, Raft plays, or an article scrolls.
 *
 * `TOPICS=raft,saga` limits `steps`, `long-runs` and `scrolling`, and also takes `simulators` and
 * `pieces`. `BEFORE=<folder of another build>` adds ratios to `steps` and `scrolling`.
 */
const BENCHMARKS: Readonly<Record<string, () => void | Promise<void>>> = {
  engines: printEngines,
  inputs: printInputs,
  steps: () => compareBuilds(printSteps),
  'long-runs': printLongRuns,
  timeline: printTimelineSteps,
  starts: async () => printTasks('Tasks of a slow phone’s start, ms', await measureStarts()),
  playing: async () => printTasks('Tasks while Raft plays, ms', await measurePlaying()),
  scrolling: () => compareBuilds(printScrolling),
};

const known = Object.keys(BENCHMARKS);
const names = process.argv.length > 2 ? process.argv.slice(2) : known;
if (names.some((name) => !known.includes(name)))
  throw new Error(`The benchmarks are ${known.join(', ')}.`);
if (!existsSync('dist')) throw new Error('There is no built site: run npm run build first.');
for (const name of names) await BENCHMARKS[name]!();
