import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  hasEnded,
  type WorkflowConfig,
  type WorkflowState,
  workflowCourse,
  workflowEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: WorkflowState };

const RUN = {
  configSchema,
  describeConfig: ({ crash, code, sendsKey }: WorkflowConfig) => ({
    title: `Crash ${crash.replace(':', ' ')}, ${code} code${sendsKey ? ', with a key' : ''}`,
    summary: 'A second process resumes a workflow from its history.',
  }),
  course: workflowCourse,
  labels: {
    recorded: ({ state }: AtFrame) => state.history.length === 2,
    crashed: ({ state }: AtFrame) => state.crashed !== null,
    end: ({ state }: AtFrame) => hasEnded(state),
  },
  phases: { 'process 1': 0, 'process 2': 'crashed' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'An order survives a crash',
  engine: workflowEngine,
  runs: {
    'durable-execution': {
      ...RUN,
      title: 'Crash between two steps',
      config: { crash: 'after:charge', code: 'same', sendsKey: false },
      labels: {
        ...RUN.labels,
        replayed: ({ state }: AtFrame) => state.process.marks[1] === 'replayed',
      },
      opening: {
        from: 'recorded',
        prompt:
          'The customer has been charged. If process 1 crashes and the workflow restarts, does the customer pay twice?',
        buttonLabel: 'Crash and replay',
      },
      next: { buttonLabel: 'Crash earlier', scenario: 'durable-execution-twice', from: 3 },
    },
    'durable-execution-twice': {
      ...RUN,
      title: 'Crash before recording a step',
      summary: 'A step that ran but was not recorded runs again after the crash.',
      config: { crash: 'in:charge', code: 'same', sendsKey: false },
      next: { buttonLabel: 'Send a key', scenario: 'durable-execution-key', from: 5 },
    },
    'durable-execution-key': {
      ...RUN,
      title: 'Send an idempotency key',
      summary: 'A service that recognizes a repeated call returns its first result again.',
      config: { crash: 'in:charge', code: 'same', sendsKey: true },
      next: { buttonLabel: 'Change the code', scenario: 'durable-execution-deploy', from: 4 },
    },
    'durable-execution-deploy': {
      ...RUN,
      title: 'Restart with new code',
      summary: 'Replay fails if the new code calls different steps than the history has.',
      config: { crash: 'after:charge', code: 'changed', sendsKey: false },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'DBOS 5.3',
    result:
      'In each of four runs, DBOS 5.3.0 caused the same side effects as the figure, in the same order. In the one run where the figure’s replay fails, DBOS also stopped at check().',
    limits:
      'We did not run Temporal or test idempotency keys. Timers, signals, retries of failed steps and parallel steps are not modelled.',
  },
});
