import * as v from 'valibot';
import { type CourseContext, defineScenario, type ScenarioOf } from '#core/engine.ts';
import { FENCES, type Fence, listLostWrites } from '../engine/lock.ts';
import {
  FENCE_SENTENCES,
  type LockBoardAction,
  type LockBoardState,
  lockBoardEngine,
  PAUSE_ORDER,
} from '../engine/lock-board.ts';
import { convertOrder, createOrderConfig, getNextLine, listLines } from '../engine/lock-orders.ts';

type LockScenario = ScenarioOf<typeof lockBoardEngine>;

/** Order in which A writes between B's read and B's write. */
const EARLY_WAKER_ORDER = '11221122';

const toStep = (digit: string): LockBoardAction => ({ type: 'step', worker: Number(digit) - 1 });
const showTiles = (fence: Fence): LockBoardAction => ({ type: 'tiles', fence });

/** Creates a course that takes the scripted actions, and after a what-if ends the selected order. */
const createCourse =
  (script: readonly LockBoardAction[]) =>
  ({ order, prefix }: LockBoardState, { actionCount, hasDeviated }: CourseContext) => {
    if (!hasDeviated) return script[actionCount] ?? null;
    return prefix === order ? null : toStep(order[prefix.length]!);
  };

/** Returns the position of a worker's next line in the program that has a lock. */
function getProgress({ lock, prefix }: LockBoardState, worker: number): number {
  const lines = listLines(createOrderConfig('none'));
  const next = getNextLine(lock.config, prefix, worker);
  return next ? lines.indexOf(next) : lines.length;
}

/** Repeats a scenario's orders, or the reader's, under another check. */
const defineSettings = (orders: readonly string[]): Partial<LockScenario> => ({
  configSchema: v.strictObject({ fence: v.picklist(FENCES), hasOwnSettings: v.literal(true) }),
  describeSettings: ({ fence, hasOwnSettings }) => [
    `${FENCE_SENTENCES[fence]}${hasOwnSettings ? '' : ' (example)'}`,
  ],
  settingActions: {
    types: ['tiles'],
    toConfig: ({ lock }) => ({ fence: lock.config.fence, hasOwnSettings: true }),
  },
  selectCourse({ fence, hasOwnSettings }) {
    if (!hasOwnSettings) return null;
    const script = orders
      .map((order) => convertOrder(order, createOrderConfig(fence)))
      .flatMap((order): LockBoardAction[] => [{ type: 'watch', order }, ...[...order].map(toStep)]);
    // The first order is selected from the start.
    return createCourse([...script.slice(1), showTiles(fence)]);
  },
  translateAction: (action, _, { lock }) =>
    action.type === 'watch'
      ? { ...action, order: convertOrder(action.order, lock.config) }
      : action,
  hasReached(state, { action, state: earlier }) {
    if (action?.type === 'watch')
      return state.prefix === '' && state.order === convertOrder(action.order, state.lock.config);
    if (action?.type !== 'step') return null;
    const before = { ...earlier, prefix: earlier.prefix.slice(0, -1) };
    return getProgress(state, action.worker) > getProgress(before, action.worker);
  },
});

const LABELS: LockScenario['labels'] = {
  start: ({ index }) => index === 0,
  read: ({ state }) => state.prefix === '11',
  asleep: ({ events }) => events.some(({ kind }) => kind === 'expired'),
  lost: ({ events }) => events.some(({ kind }) => kind === 'lost'),
  tiles: ({ state }) => state.showsTiles,
};
const CHOICES = [
  'No, the paused worker is always rejected',
  'Yes, a write can still be lost',
] as const;

export const lockScenarios: readonly LockScenario[] = [
  defineScenario(lockBoardEngine, {
    ...defineSettings([PAUSE_ORDER]),
    id: 'holder-sleeps',
    title: 'A paused lock holder',
    summary:
      'A lease expires while its holder is paused. The holder then resumes and overwrites newer data.',
    config: { fence: 'none' },
    course: createCourse([...[...PAUSE_ORDER].map(toStep), showTiles('none')]),
    maxFrames: 200,
    phases: { 'A reads': 'start', 'A pauses': 'asleep', 'lost update': 'lost' },
    labels: LABELS,
    opening: {
      from: 'read',
      prompt:
        'Worker A holds the lock and has read the row. What if A pauses until its lease expires?',
      buttonLabel: 'Pause A',
    },
    next: { buttonLabel: 'Add a fencing token', scenario: 'half-a-fence', from: 0 },
    figures: ['Lock'],
    poster: 'tiles',
  }),
  defineScenario(lockBoardEngine, {
    ...defineSettings([PAUSE_ORDER, EARLY_WAKER_ORDER]),
    id: 'half-a-fence',
    title: 'Fencing tokens on writes only',
    summary:
      'A token check on writes rejects a paused worker only after the new lock holder has written.',
    config: { fence: 'write' },
    course: createCourse([
      ...[...PAUSE_ORDER.slice(0, -1)].map(toStep),
      { type: 'watch', order: EARLY_WAKER_ORDER },
      ...[...EARLY_WAKER_ORDER].map(toStep),
      showTiles('write'),
    ]),
    maxFrames: 200,
    labels: {
      ...LABELS,
      overtaken: ({ state }) => state.prefix === '112222',
      refused: ({ events }) => events.some(({ kind }) => kind === 'refused'),
      admitted: ({ state }) => state.prefix === '11221',
    },
    questions: {
      fence: {
        text: 'The storage service checks the fencing token on every write. Can a write still be lost?',
        at: 'refused',
        reveal: 'lost',
        choices: () => CHOICES,
        answer: ({ state }) => CHOICES[listLostWrites(state.lock).length]!,
      },
    },
    opening: {
      from: 'overtaken',
      prompt:
        'A’s lease expired during a pause, and B has written with token 2. A still holds token 1.',
      buttonLabel: 'Let A write',
    },
    phases: { 'late write': 'start', 'early write': 'admitted' },
    storyPause: 'refused',
    figures: ['Lock'],
    poster: 'tiles',
  }),
];
