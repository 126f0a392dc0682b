import { type CourseContext, defineScenario, type ScenarioOf } from '#core/engine.ts';
import { type Fence, listLostWrites } from '../engine/lock.ts';
import {
  type LockBoardAction,
  type LockBoardState,
  lockBoardEngine,
  SLEEPER_ORDER,
} from '../engine/lock-board.ts';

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

const LABELS: LockScenario['labels'] = {
  start: ({ index }) => index === 0,
  read: ({ state }) => state.prefix === '11',
  asleep: ({ events }) => events.some(({ kind }) => kind === 'expired'),
  lost: ({ events }) => events.some(({ kind }) => kind === 'lost'),
  tiles: ({ state }) => state.showsTiles,
};
const CHOICES = ['No, the sleeper is always refused', 'Yes, a write can still be lost'] as const;

export const lockScenarios: readonly LockScenario[] = [
  defineScenario(lockBoardEngine, {
    id: 'holder-sleeps',
    title: 'The holder sleeps',
    summary: 'A lock runs out while its holder sleeps, and the holder wakes up and writes.',
    config: { fence: 'none' },
    course: createCourse([...[...SLEEPER_ORDER].map(toStep), showTiles('none')]),
    maxFrames: 200,
    phases: { 'A reads': 'start', 'A pauses': 'asleep', 'lost update': 'lost' },
    labels: LABELS,
    opening: {
      from: 'read',
      prompt: 'A has the lock, and has read the row. B wants it too. What if A dozes off now?',
      buttonLabel: 'Put A to sleep',
    },
    next: { buttonLabel: 'Check a token', scenario: 'half-a-fence', from: 0 },
    figures: ['Lock'],
    poster: 'tiles',
  }),
  defineScenario(lockBoardEngine, {
    id: 'half-a-fence',
    title: 'Half a fence',
    summary:
      'A fencing token stops the sleeper who wakes late, and lets in the one who wakes early.',
    config: { fence: 'write' },
    course: createCourse([
      ...[...SLEEPER_ORDER.slice(0, -1)].map(toStep),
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
        text: 'The store checks the token on every write. Can a write still be lost?',
        at: 'refused',
        reveal: 'lost',
        choices: () => CHOICES,
        answer: ({ state }) => CHOICES[listLostWrites(state.lock).length]!,
      },
    },
    opening: {
      from: 'overtaken',
      prompt: 'A slept past its lease, and B has written with token 2. A still holds token 1.',
      buttonLabel: 'Let A write',
    },
    storyPause: 'refused',
    figures: ['Lock'],
    poster: 'tiles',
  }),
];
