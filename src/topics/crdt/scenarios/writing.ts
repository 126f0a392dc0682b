import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { sessionEngine } from '../engine/session/engine.ts';
import { isFullySynced } from '../engine/session/references.ts';
import type { AlgorithmId, Anchor, SessionAction, SessionConfig } from '../engine/session/types.ts';
import {
  createScriptedSession,
  DEFAULT_ALGORITHMS,
  isFirstFrame,
  type SessionFrame,
} from './scripted-session.ts';

/** The editors' algorithm first, then the one that differs most from it. */
const ALGORITHMS: readonly AlgorithmId[] = ['fugue', 'causal-tree', 'fugue-max', 'yata', 'rga'];

/** Returns options for two authors whose edits are delivered while both are online. */
const createWritingSession = (
  after: readonly SessionAction[],
  algorithms = ALGORITHMS,
  online = true,
) =>
  createScriptedSession({
    script: { replicas: ['Ada', 'Ben'], steps: [] },
    after,
    algorithms,
    featured: 1,
    detail: 'edits',
    online: [online, true],
  });

const RECONNECT: SessionAction = { type: 'online', author: 0, online: true };

const SHARED_TEXT = 'Hut weekend\nTrain at 9:12\n';
const end: Anchor = { of: null, side: 'before' };
const belowTrain: Anchor = { of: [0, SHARED_TEXT.length], side: 'after' };
const insertAction = (author: number, text: string, at = belowTrain): SessionAction => ({
  type: 'edit',
  author,
  at,
  remove: [],
  text,
});

const weekend = defineScenario(sessionEngine, {
  ...createWritingSession([
    insertAction(0, SHARED_TEXT, end),
    { type: 'online', author: 0, online: false },
    insertAction(0, 'matches, dry wood\n'),
    insertAction(1, 'soup and bread\n'),
    insertAction(0, 'For the fire\n'),
    insertAction(1, 'For the pot\n'),
    RECONNECT,
  ]),
  id: 'hut-weekend',
  title: 'Concurrent edits to a shared note',
  summary:
    'Ada is offline. She and Ben each add an item below the same line, then a heading above it.',
  phases: { online: 'start', 'offline edits': 3, merge: 'apart' },
  labels: {
    start: isFirstFrame,
    apart: ({ state }: SessionFrame) => state.undoStack.length === 5,
    merged: ({ state }: SessionFrame) => state.undoStack.length === 5 && isFullySynced(state),
  },
  opening: {
    from: 'apart',
    prompt: 'While Ada was offline, she and Ben both inserted two lines at the same position.',
    buttonLabel: 'Merge the edits',
  },
  figures: ['Simulator'],
  poster: 'merged',
});

const top: Anchor = { of: null, side: 'after' };

const tunnel = defineScenario(sessionEngine, {
  ...createWritingSession(
    [
      ...['bananas', 'apples', 'FRUIT'].map((line) => insertAction(0, `${line}\n`, top)),
      ...['cake', 'bread', 'BAKERY'].map((line) => insertAction(1, `${line}\n`, top)),
      RECONNECT,
    ],
    DEFAULT_ALGORITHMS,
    false,
  ),
  id: 'tunnel',
  title: 'A shopping list, edited offline',
  summary: 'Ada and Ben concurrently add lines at the top of one list.',
  phases: { 'offline edits': 'start', merge: 'apart' },
  labels: {
    start: isFirstFrame,
    'two-lines': ({ state }: SessionFrame) => state.undoStack.length === 2,
    'three-lines': ({ state }: SessionFrame) => state.undoStack.length === 3,
    apart: ({ state }: SessionFrame) => state.undoStack.length === 6,
    arrived: ({ events }: SessionFrame) => events[0]?.kind === 'delivered',
    merged: ({ state }: SessionFrame) => state.undoStack.length === 6 && isFullySynced(state),
  },
  opening: {
    from: 'apart',
    prompt: 'While Ada was offline, she and Ben each added three lines at the top of one list.',
    buttonLabel: 'Merge the lists',
  },
  figures: ['Merge', 'Simulator'],
  poster: 'merged',
});

/** `tunnel` with Fugue first, so that pictures and captions are about Fugue. */
const tunnelFugue = defineScenario(sessionEngine, {
  ...tunnel,
  config: { ...tunnel.config, algorithms: ALGORITHMS },
  id: 'tunnel-fugue',
  title: 'The shopping list in Fugue',
  summary: 'The lines that an author adds at the top form one subtree, so they stay together.',
  isVariant: true,
  poster: 'arrived',
});

/** `tunnel` in one algorithm. */
const lists = defineScenario(sessionEngine, {
  ...tunnel,
  config: { ...tunnel.config, algorithms: ['causal-tree'] },
  id: 'two-lists',
  title: 'Two lists, merged by a causal tree',
  summary: 'Both phones show the same list, but the apples are under “BAKERY”.',
  labels: { ...tunnel.labels, online: ({ state }: SessionFrame) => state.online.every(Boolean) },
  opening: {
    from: 'online',
    prompt: 'Each phone has three new lines, and Ada is back online. How will the lists merge?',
    buttonLabel: 'Merge the lists',
  },
  isVariant: true,
});

const listsFugue = defineScenario(sessionEngine, {
  ...lists,
  config: { ...lists.config, algorithms: ['fugue'] },
  id: 'two-lists-fugue',
  title: 'Two lists, merged by Fugue',
  summary: 'Both phones show the same list, and the apples are under “FRUIT”.',
});

/** Returns options for two authors who are apart, and whose merge is played run by run. */
function createPlayedMerge(edits: readonly SessionAction[], start?: SessionConfig['start']) {
  const session = createWritingSession([...edits, RECONNECT], DEFAULT_ALGORITHMS, false);
  return {
    ...session,
    config: { ...session.config, playsMerge: true, ...(start && { start }) } as const,
    labels: {
      start: isFirstFrame,
      online: ({ state }: SessionFrame) => state.online.every(Boolean),
      merged: ({ events }: SessionFrame) => events[0]?.kind === 'compared',
    },
    figures: ['Simulator'],
    poster: 'merged',
  };
}

const recipes = defineScenario(sessionEngine, {
  ...createPlayedMerge([], {
    edits: [
      insertAction(0, 'Bake for forty minutes, until the crust is golden.\n', top),
      insertAction(0, 'PLUM PIE\n', top),
      insertAction(1, 'Serve ice cold, with a handful of fresh mint.\n', top),
      insertAction(1, 'FRUIT PUNCH\n', top),
    ],
    caption:
      'Ada and Ben each wrote a sentence, and then a heading above it. Edit their texts, or reconnect.',
  }),
  id: 'two-recipes',
  title: 'Two recipes',
  summary: 'Ada and Ben each write a sentence offline, and then add a heading above it.',
  phases: { apart: 'start', merge: 'online' },
  opening: {
    from: 'start',
    prompt:
      'Ada and Ben each wrote a sentence, and then a heading above it. Will the recipes stay intact?',
    buttonLabel: 'Reconnect',
  },
});

export const emptyEditors = defineScenario(sessionEngine, {
  ...createPlayedMerge(
    [
      insertAction(0, 'Meet me at noon by the old clock tower.\n', top),
      insertAction(1, 'Bring an umbrella, because it looks like rain.\n', top),
    ],
    {
      edits: [],
      caption:
        'Ada is offline. Type a sentence in each editor and reconnect, or press Step for an example.',
    },
  ),
  id: 'two-sentences',
  title: 'Empty editors',
  summary: 'Two sentences that are typed forwards stay intact in both algorithms.',
  phases: { apart: 'start', merge: 'online' },
  isVariant: true,
});

const blank = defineScenario(sessionEngine, {
  ...createWritingSession([]),
  id: 'blank',
  title: 'An empty text, both online',
  summary: 'Two connected editors to type in.',
  labels: { start: isFirstFrame },
  isVariant: true,
  figures: ['Simulator'],
  poster: 'start',
});

/** Scenarios for free editing, with one frame per edit or delivery. */
export const writingScenarios: readonly AnyScenario[] = [
  tunnel,
  recipes,
  weekend,
  tunnelFugue,
  emptyEditors,
  blank,
  lists,
  listsFugue,
];
