import { definePiece } from '../../kit/piece.ts';
import { createPriorityCourse } from '../../kit/schedules.ts';
import {
  configSchema,
  getContext,
  getProgram,
  isFinished,
  type TaskConfig,
  type TaskState,
  taskEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: TaskState };

const describeConfig = ({ awaitsFirst, isPreemptive }: TaskConfig) => ({
  title: `${awaitsFirst ? 'Await' : 'Load'} first${isPreemptive ? ', preemptive' : ''}`,
  summary: 'Two tasks on one CPU each add a number to the same variable.',
});

/** Runs each task up to the same instruction, and then lets them finish in turn. */
const course = createPriorityCourse(taskEngine, (state: TaskState) => {
  const pause = getProgram(state.config).indexOf(state.config.isPreemptive ? 'LOAD' : 'AWAIT');
  const early = [0, 1].filter((task) => getContext(state, task).pc <= pause);
  return [...early, 0, 1].map((task) => ({ type: 'run', task }) as const);
});

const defineRun = (config: TaskConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course,
  labels: {
    suspended: ({ state }: AtFrame) => state.saved[1]!.pc > 0,
    stored: ({ state }: AtFrame) => state.total > 0,
    end: ({ state }: AtFrame) => isFinished(state),
  },
  phases: { 'both start': 0, 'both resume': 'suspended' },
  poster: 'end',
});

export default definePiece({
  ...listing,
  figureTitle: 'Two tasks on one CPU',
  hidesPresets: true,
  engine: taskEngine,
  runs: {
    'context-switch-await-first': {
      ...defineRun({ awaitsFirst: true, isPreemptive: false }),
      isNarrated: true,
      opening: {
        from: 0,
        prompt: 'Two tasks take turns on one CPU, to add 2 and 3 to total. Does total end at 5?',
        buttonLabel: 'Run both tasks',
      },
      next: { buttonLabel: 'Load first', scenario: 'context-switch', from: 0 },
    },
    'context-switch': {
      ...defineRun({ awaitsFirst: false, isPreemptive: false }),
      isNarrated: true,
      opening: {
        from: 3,
        prompt: 'Task 1 will add 2 to total, and task 2 will add 3. Must total end at 5?',
        buttonLabel: 'Run both tasks',
      },
      next: { buttonLabel: 'Try threads', scenario: 'context-switch-preemptive', from: 0 },
      expectedViolations: ['no-lost-update'],
    },
    'context-switch-preemptive': {
      ...defineRun({ awaitsFirst: true, isPreemptive: true }),
      expectedViolations: ['no-lost-update'],
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'Node.js',
    result:
      'A test runs both versions of the code as real async functions, in each of their six cooperative schedules. All 12 totals match our simulation.',
    limits:
      'Preemptive schedules are only counted, and not compared with real threads. The four instructions are a simplification, and f can finish at any time.',
  },
});
