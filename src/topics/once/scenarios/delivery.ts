import { type AnyScenario, defineScenario, type ScenarioOf } from '#core/engine.ts';
import {
  lateCommitEngine,
  listOutboxVerdicts,
  listSkippedRows,
} from '../engine/delivery/late-commit.ts';
import { offsetEngine } from '../engine/delivery/offset.ts';
import { CRASH, RESTART } from '../engine/delivery/queue.ts';
import {
  createScheduleCourse,
  type ScheduleConfig,
  type ScheduleState,
} from '../engine/delivery/schedule-engine.ts';

type Frame = { readonly state: ScheduleState<ScheduleConfig<string>> };

const SHARED_LABELS = { start: () => true, tiles: ({ state }: Frame) => state.showsOutcomes };
const isInMode =
  (mode: string) =>
  ({ state }: Frame) =>
    state.mode === mode;
const hasTaken =
  (steps: string) =>
  ({ state }: Frame) =>
    state.steps.includes(steps);
const COMMON = { maxFrames: 200, poster: 'tiles' };

const HIGHEST_CHOICES = ['No, the log loses nothing', 'Yes, even more often'] as const;
const highestIdQuestion: NonNullable<ScenarioOf<typeof lateCommitEngine>['questions']>[string] = {
  text: 'The relay reads the log. To spot repeats, the consumer remembers only the highest number it has seen. Are events still lost?',
  at: 'start',
  reveal: 'tiles',
  choices: () => HIGHEST_CHOICES,
  answer: ({ state }) => HIGHEST_CHOICES[Number(listOutboxVerdicts(state).includes('lost'))]!,
};

export const deliveryScenarios: readonly AnyScenario[] = [
  defineScenario(lateCommitEngine, {
    ...COMMON,
    id: 'late-commit',
    title: 'The late commit',
    summary: 'A row gets its number when it is inserted, and appears when it is committed.',
    figures: ['LateCommit'],
    config: { mode: 'id', plan: 'ABBRAR' },
    course: createScheduleCourse(['id', 'mark', 'xmin', 'log']),
    phases: { inserts: 'start', 'late commit': 'passed', 'other relays': 'marking' },
    labels: {
      ...SHARED_LABELS,
      passed: hasTaken('ABBR'),
      late: ({ state }) => listSkippedRows(state).length > 0,
      lost: hasTaken('ABBRAR'),
      marking: isInMode('mark'),
      xmin: isInMode('xmin'),
      log: isInMode('log'),
    },
    opening: {
      from: 'start',
      prompt:
        'The relay sends every row whose number is above the last one it sent. Nothing will crash. Does every event get out?',
      buttonLabel: 'Let both write',
    },
    nextPage: { buttonLabel: 'Lose one yourself', path: '/play/once/lose-an-event/' },
  }),
  defineScenario(lateCommitEngine, {
    ...COMMON,
    id: 'highest-id',
    title: 'Only the highest number',
    summary:
      'The log delivers every event, and a consumer that remembers one row number drops some.',
    figures: ['LateCommit'],
    config: { mode: 'log', plan: 'ABBAR', keepsHighestId: true },
    course: createScheduleCourse(['log', 'mark']),
    labels: { ...SHARED_LABELS, dropped: hasTaken('ABBAR'), marking: isInMode('mark') },
    questions: { highest: highestIdQuestion },
    isVariant: true,
  }),
  defineScenario(offsetEngine, {
    ...COMMON,
    id: 'offset',
    title: 'Three messages, one offset',
    summary: 'An offset acknowledges everything before it, finished or not.',
    figures: ['Offset'],
    config: { mode: 'cumulative', plan: `B${CRASH}${RESTART}` },
    course: createScheduleCourse(['cumulative', 'individual', 'contiguous']),
    phases: { work: 'start', crash: 'dead', 'all crash points': 'tiles' },
    labels: {
      ...SHARED_LABELS,
      passed: hasTaken('B'),
      dead: hasTaken(CRASH),
      lost: hasTaken(RESTART),
      'each-alone': isInMode('individual'),
      'no-gaps': isInMode('contiguous'),
    },
    opening: {
      from: 'start',
      prompt:
        'A worker handles three messages at once, and acknowledges each only when it is finished. B is the quickest. Is a crash safe?',
      buttonLabel: 'Finish B, pull the plug',
    },
  }),
];
