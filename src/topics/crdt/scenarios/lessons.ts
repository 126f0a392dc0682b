import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { sessionEngine } from '../engine/session/engine.ts';
import { findElement, getReplica, isFullySynced } from '../engine/session/references.ts';
import type { SessionAction, SessionState } from '../engine/session/types.ts';
import {
  createScriptedSession,
  DEFAULT_ALGORITHMS,
  isFirstFrame,
  type SessionFrame,
  whenFirstAuthorHas,
  whenMerged,
} from './scripted-session.ts';

const REPLICAS = ['Ada', 'Ben'];
const setOnline = (author: number, online = true): SessionAction => ({
  type: 'online',
  author,
  online,
});
const afterEdits =
  (count: number) =>
  ({ state }: SessionFrame): boolean =>
    state.undoStack.length === count;

const twoEditors = defineScenario(sessionEngine, {
  ...createScriptedSession({
    script: {
      replicas: REPLICAS,
      steps: [
        { replica: 'Ada', at: 0, type: 'tea', backward: true },
        { replica: 'Ben', at: 0, type: 'jam', backward: true },
      ],
    },
    after: [setOnline(0), setOnline(1)],
    algorithms: DEFAULT_ALGORITHMS,
    detail: 'comparisons',
  }),
  id: 'two-editors',
  title: 'Your own text',
  summary: 'Two offline editors to type in. Step plays an example with “tea” and “jam”.',
  phases: { typing: 'start', merge: 'online' },
  labels: {
    start: isFirstFrame,
    online: ({ state }: SessionFrame) => state.online.every(Boolean),
    merged: whenMerged(1),
  },
  figures: ['Simulator'],
  poster: 'merged',
});

const shiftedIndex = defineScenario(sessionEngine, {
  ...createScriptedSession({
    script: { replicas: REPLICAS, steps: [] },
    after: [
      { type: 'edit', author: 0, at: { of: null, side: 'after' }, remove: [], text: 'tea' },
      setOnline(0, false),
      { type: 'edit', author: 0, at: { of: null, side: 'after' }, remove: [], text: 's' },
      { type: 'edit', author: 1, at: { of: [0, 3], side: 'after' }, remove: [], text: 'm' },
      setOnline(0),
    ],
    algorithms: ['causal-tree'],
    featured: 1,
    detail: 'edits',
    online: [true, true],
  }),
  id: 'shifted-index',
  title: 'Indexes and character IDs',
  summary: 'Two concurrent insertions name the characters before them, so the replicas converge.',
  phases: { online: 'start', 'offline edits': 'shared', merge: 'apart' },
  labels: {
    start: isFirstFrame,
    shared: ({ state }: SessionFrame) => state.undoStack.length === 1 && isFullySynced(state),
    apart: afterEdits(3),
    arrived: whenFirstAuthorHas(5),
    merged: whenMerged(3),
  },
  opening: {
    from: 'apart',
    prompt: 'Both replicas had “tea”. Ada has inserted “s” at index 0, and Ben “m” at index 3.',
    buttonLabel: 'Merge the edits',
  },
  nextPage: { buttonLabel: 'Merge by index', path: '/embed/crdt/by-index/' },
  isVariant: true,
  figures: ['Merge', 'Simulator'],
  poster: 'merged',
});

/** Describes where Fugue has attached Ada's latest character. */
function describeLatestPlace(state: SessionState): string {
  const { doc, log } = getReplica(state, 0, 0);
  const { side, parent } = findElement(doc, log.at(-1)!.operation.id)!;
  return `${side} child of “${findElement(doc, parent!)!.value}”`;
}

const fugueRule = defineScenario(sessionEngine, {
  ...createScriptedSession({
    script: {
      replicas: REPLICAS,
      steps: (
        [
          [0, 'a'],
          [1, 't'],
          [0, 'c'],
          [2, 'r'],
          [1, 'h'],
          [5, 's'],
        ] as const
      ).map(([at, insert]) => ({ replica: 'Ada', at, insert })),
    },
    algorithms: ['fugue'],
    featured: 1,
    detail: 'comparisons',
  }),
  id: 'fugue-rule',
  title: 'Fugue’s insertion rule',
  summary: 'Ada builds “charts” out of order, which uses both cases of Fugue’s rule.',
  phases: { example: 'start', exercise: 'cart' },
  labels: {
    start: isFirstFrame,
    a: afterEdits(1),
    at: afterEdits(2),
    cat: afterEdits(3),
    cart: afterEdits(4),
    chart: afterEdits(5),
    charts: afterEdits(6),
  },
  questions: {
    place: {
      text: 'Ada now types “h” between “c” and “a”, to make “chart”. Where does Fugue attach the new node?',
      at: 'cart',
      reveal: 'chart',
      choices: () => [
        'left child of “a”',
        'right child of “a”',
        'left child of “c”',
        'right child of “c”',
      ],
      answer: ({ state }) => describeLatestPlace(state),
    },
  },
  opening: {
    from: 'at',
    prompt: 'Ada has typed “at”. Next she inserts “c” at the start, and then “r” before “t”.',
    buttonLabel: 'Insert “c” and “r”',
  },
  figures: ['Rule', 'Simulator'],
  poster: 'cart',
});

/** Returns Ada's insertion after the character that she typed in this turn, or at the start. */
const insertAfter = (turn: number | null, text: string): SessionAction => ({
  type: 'edit',
  author: 0,
  at: { of: turn === null ? null : [0, turn], side: 'after' },
  remove: [],
  text,
});

const exerciseSession = createScriptedSession({
  script: { replicas: REPLICAS, steps: [] },
  after: [insertAfter(3, 'h')],
  algorithms: ['fugue'],
  featured: 1,
  detail: 'comparisons',
});

/** The question of `fugueRule` at a first frame, so that no earlier insertion suggests an answer. */
const fugueExercise = defineScenario(sessionEngine, {
  ...exerciseSession,
  config: {
    ...exerciseSession.config,
    start: {
      edits: [
        insertAfter(null, 'a'),
        insertAfter(1, 't'),
        insertAfter(null, 'c'),
        insertAfter(1, 'r'),
      ],
      caption: 'Ada’s text is “cart”. She is about to type “h” between “c” and “a”.',
    },
  },
  id: 'fugue-exercise',
  title: 'From “cart” to “chart”',
  summary: 'Ada types “h” between “c” and “a”, and Fugue’s rule picks its parent.',
  phases: { exercise: 'cart' },
  labels: { cart: isFirstFrame, chart: afterEdits(5) },
  questions: { place: fugueRule.questions!.place! },
  isVariant: true,
  figures: ['Rule', 'Simulator'],
  poster: 'chart',
});

/** Short runs that each show one idea. */
export const lessonScenarios: readonly AnyScenario[] = [
  twoEditors,
  shiftedIndex,
  fugueRule,
  fugueExercise,
];
