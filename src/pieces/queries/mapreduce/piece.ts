import { definePiece } from '../../kit/piece.ts';
import { configSchema, mapReduceCourse, mapReduceEngine } from './engine.ts';
import { isMap } from './job.ts';
import listing from './listing.ts';
import { type Attempt, isFinished, type Job } from './model.ts';

type AtFrame = { readonly state: Job };

const hasAttempt =
  (test: (attempt: Attempt) => boolean) =>
  ({ state }: AtFrame) =>
    state.attempts.some(test);

const LABELS = {
  counted: hasAttempt(({ status }) => status === 'done'),
  shuffled: hasAttempt(({ task }) => !isMap(task)),
  done: ({ state }: AtFrame) => isFinished(state),
};
const CRASH_LABELS = {
  ...LABELS,
  crashed: ({ state }: AtFrame) => state.crashes.length > 0,
  repeating: hasAttempt(({ kind }) => kind === 'again'),
  restarted: hasAttempt(({ kind, task }) => kind === 'again' && !isMap(task)),
};

const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your word count',
    summary: 'Four workers run the eight map tasks and four reduce tasks of a word count.',
  }),
  course: mapReduceCourse,
  labels: LABELS,
  phases: { map: 0, 'shuffle and reduce': 'shuffled' },
  poster: 'done',
};
const CRASH_PHASES = { map: 0, reduce: 'shuffled', 'run again': 'repeating' };

export default definePiece({
  ...listing,
  figureTitle: 'A word count on four workers',
  engine: mapReduceEngine,
  runs: {
    'mapreduce-normal': {
      ...RUN,
      title: 'No failure',
      summary:
        'Map tasks count words, the shuffle groups the counts by word, and reduce tasks add them up.',
      config: { fault: 'none', hasBackups: false },
      opening: {
        from: 4,
        prompt:
          'Eight map tasks have left their counts on four workers’ disks. How does the job get each word’s total?',
        buttonLabel: 'Shuffle and reduce',
      },
      next: { buttonLabel: 'Crash two workers', scenario: 'mapreduce', from: 5 },
    },
    mapreduce: {
      ...RUN,
      title: 'Two workers crash',
      config: { fault: 'two-crashes', hasBackups: false },
      labels: { ...CRASH_LABELS, second: ({ state }: AtFrame) => state.crashes.length === 2 },
      phases: CRASH_PHASES,
      opening: {
        from: 'shuffled',
        prompt:
          'All map tasks are complete. Next, workers D and C will crash. Which completed tasks must run again?',
        buttonLabel: 'Crash and recover',
      },
      next: { buttonLabel: 'Show a straggler', scenario: 'mapreduce-straggler', from: 0 },
    },
    'mapreduce-one-crash': {
      ...RUN,
      title: 'One worker crashes',
      summary: 'A worker crashes during a reduce task, and its completed map tasks run again.',
      config: { fault: 'crash', hasBackups: false },
      labels: CRASH_LABELS,
      phases: CRASH_PHASES,
    },
    'mapreduce-straggler': {
      ...RUN,
      title: 'A straggler',
      summary: 'One slow worker delays both phases of a MapReduce job.',
      config: { fault: 'straggler', hasBackups: false },
      next: { buttonLabel: 'Add backup tasks', scenario: 'mapreduce-backups', from: 0 },
    },
    'mapreduce-backups': {
      ...RUN,
      title: 'Backup tasks',
      summary: 'Free workers run second copies of a straggler’s tasks, and finish them first.',
      config: { fault: 'straggler', hasBackups: true },
      labels: { ...LABELS, backup: hasAttempt(({ kind }) => kind === 'backup') },
    },
  },
  check: {
    coverage: 'partial',
    part: 'tasks repeated after one crash',
    reference: 'Spark 4.1',
    result:
      'We ran this job five times in Spark 4.1.2, and killed a worker process each time. With its tasks on the same workers, the simulation repeats the same tasks as Spark. The totals match too.',
    limits:
      'The schedule, the times and backup tasks were not compared. They are simplified from the MapReduce paper. Real reduce tasks can start fetching while map tasks still run. The simulated master always repeats lost map tasks; Spark does so only if their output is needed. The simulated master detects crashes immediately and never crashes. A second crash was not reproduced.',
  },
});
