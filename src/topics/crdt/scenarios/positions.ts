import { type AnyScenario, defineScenario, type FrameOf } from '#core/engine.ts';
import { positionEngine } from '../engine/positions/engine.ts';
import {
  type Addressing,
  type PositionState,
  type PositionStep,
  toText,
} from '../engine/positions/types.ts';

export type PositionFrame = FrameOf<typeof positionEngine>;

function createOptions(addressing: Addressing, sharedText: string, steps: readonly PositionStep[]) {
  const typedCount = steps.findLastIndex((step) => 'value' in step) + 1;
  return {
    config: { addressing, sharedText, steps },
    maxFrames: steps.length + 1,
    course: (state: PositionState) => positionEngine.enabled(state)[0] ?? null,
    labels: {
      start: ({ index }: PositionFrame) => index === 0,
      typed: ({ index }: PositionFrame) => index === typedCount,
      received: ({ events }: PositionFrame) => events[0]?.kind === 'received',
      merged: ({ index }: PositionFrame) => index === steps.length,
    },
    phases: { typing: 'start', merge: 'received' },
    figures: ['Positions'],
    poster: 'merged',
  };
}

const ADA_TYPES_S: PositionStep = { author: 0, index: 0, value: 's' };
const CONCURRENT_EDITS: readonly PositionStep[] = [
  ADA_TYPES_S,
  { author: 1, index: 3, value: 'm' },
  { deliverTo: [1] },
  { deliverTo: [0] },
];

export const byIndex = defineScenario(positionEngine, {
  ...createOptions('index', 'tea', CONCURRENT_EDITS),
  id: 'by-index',
  title: 'Merging by index',
  summary: 'Ada’s insertion shifts her text, so Ben’s concurrent index points to another place.',
  opening: {
    from: 'start',
    prompt: 'Both replicas have “tea”. Ada will insert “s” at index 0, and Ben “m” at index 3.',
    buttonLabel: 'Edit and merge',
  },
  next: { buttonLabel: 'Merge by ID', scenario: 'by-id', from: 2 },
});

const inTurn = defineScenario(positionEngine, {
  ...createOptions('index', 'tea', [
    ADA_TYPES_S,
    { deliverTo: [1] },
    { author: 1, index: 4, value: 'm' },
    { deliverTo: [0] },
  ]),
  id: 'index-in-turn',
  title: 'Indexes, one edit at a time',
  summary: 'An index works if each author has received all earlier edits.',
  phases: { Ada: 'start', Ben: 'typed' },
  opening: {
    from: 'start',
    prompt: 'Both replicas have “tea”. Ada will add “s” at the start, and then Ben “m” at the end.',
    buttonLabel: 'Edit in turn',
  },
  next: { buttonLabel: 'Edit concurrently', scenario: 'by-index', from: 1 },
  isVariant: true,
});

export const byId = defineScenario(positionEngine, {
  ...createOptions('id', 'tea', CONCURRENT_EDITS),
  id: 'by-id',
  title: 'Merging by character ID',
  summary: 'An operation names the character before it, which both replicas can find.',
  isVariant: true,
});

const type = (author: 0 | 1, word: string): readonly PositionStep[] =>
  [...word].map((value, index) => ({ author, index, value }));

const twoWords = createOptions('fraction', '', [
  ...type(0, 'milk'),
  ...type(1, 'eggs'),
  { deliverTo: [0, 1] },
]);

const fractional = defineScenario(positionEngine, {
  ...twoWords,
  labels: {
    ...twoWords.labels,
    'first-word': ({ state }: PositionFrame) => toText(state.texts[0]!) === 'milk',
  },
  id: 'fractional',
  title: 'Fractional indexing',
  summary: 'Each letter gets a number between its neighbours. Two concurrent words interleave.',
  // Seeds 1 to 1,000 all interleave the words. This one also leaves room between the letters.
  seed: 16705,
  questions: {
    order: {
      text: 'Ada has typed “milk” and Ben “eggs”, both forwards. Which text do the replicas have after the merge?',
      at: 'typed',
      reveal: 'merged',
      choices: () => ['milkeggs', 'eggsmilk', 'meiglgks', 'Two different texts'],
      answer: ({ state }) => toText(state.texts[0]!),
    },
  },
  opening: {
    from: 'start',
    prompt:
      'Ada will type “milk” and Ben “eggs”. Each letter gets a number between its neighbours.',
    buttonLabel: 'Type and merge',
  },
});

/** Scenarios about the position that an operation carries. */
export const positionScenarios: readonly AnyScenario[] = [byIndex, inTurn, byId, fractional];
