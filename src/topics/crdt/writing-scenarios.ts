import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { sessionEngine } from './engine/session/engine.ts';
import type { AlgorithmId, Anchor, SessionAction } from './engine/session/types.ts';
import { haveAll } from './engine/session/words.ts';
import { ALL, begins, type SessionFrame, told } from './told.ts';

/** The one in the editors first, and next to it the one that differs most. */
const ALGORITHMS: readonly AlgorithmId[] = ['fugue', 'causal-tree', 'fugue-max', 'yata', 'rga'];

/** Two who write, and hear of each other as long as both are online. */
const together = (after: readonly SessionAction[], algorithms = ALGORITHMS, online = true) =>
  told({
    script: { replicas: ['Ada', 'Ben'], steps: [] },
    after,
    algorithms,
    featured: 1,
    detail: 'edits',
    online: [online, true],
  });

const shared = 'Hut weekend\nTrain at 9:12\n';
const end: Anchor = { of: null, side: 'before' };
const belowTrain: Anchor = { of: [0, shared.length], side: 'after' };
const writes = (author: number, text: string, at = belowTrain): SessionAction => ({
  type: 'edit',
  author,
  at,
  remove: [],
  text,
});

const weekend = defineScenario(sessionEngine, {
  ...together([
    writes(0, shared, end),
    { type: 'online', author: 0, online: false },
    writes(0, 'matches, dry wood\n'),
    writes(1, 'soup and bread\n'),
    writes(0, 'For the fire\n'),
    writes(1, 'For the pot\n'),
    { type: 'online', author: 0, online: true },
  ]),
  id: 'hut-weekend',
  title: 'Two people plan a weekend',
  summary:
    'Both write below the same line, one of them offline: first what to bring, then its heading.',
  labels: {
    start: begins,
    apart: ({ state }: SessionFrame) => state.edits.length === 5,
    merged: ({ state }: SessionFrame) => state.edits.length === 5 && haveAll(state),
  },
  opening: {
    from: 'apart',
    prompt:
      'Ada is on the train and offline. She and Ben have both written below the same line. What will the text be when they are connected again?',
    buttonLabel: 'Connect them',
  },
  figures: ['Editors', 'Trees'],
  poster: 'merged',
});

const top: Anchor = { of: null, side: 'after' };

const tunnel = defineScenario(sessionEngine, {
  ...together(
    [
      ...['bananas', 'apples', 'FRUIT'].map((line) => writes(0, `${line}\n`, top)),
      ...['cake', 'bread', 'BAKERY'].map((line) => writes(1, `${line}\n`, top)),
      { type: 'online', author: 0, online: true },
    ],
    ALL,
    false,
  ),
  id: 'tunnel',
  title: 'A shopping list, and a tunnel',
  summary: 'Two people write at the top of one list while they cannot reach each other.',
  labels: {
    start: begins,
    apart: ({ state }: SessionFrame) => state.edits.length === 6,
    merged: ({ state }: SessionFrame) => state.edits.length === 6 && haveAll(state),
  },
  opening: {
    from: 'apart',
    prompt:
      'Both have written at the top of one list. What will it say when the phones meet again?',
    buttonLabel: 'Leave the tunnel',
  },
  figures: ['Lists', 'Editors', 'Trees'],
  poster: 'merged',
});

const blank = defineScenario(sessionEngine, {
  ...together([]),
  id: 'blank',
  title: 'An empty text, for two',
  summary: 'Nothing is typed yet: that is yours to do.',
  labels: { start: begins },
  isVariant: true,
  figures: ['Editors', 'Trees', 'Order'],
  poster: 'start',
});

/** A text that people write in as they would anywhere. */
export const writingScenarios: readonly AnyScenario[] = [tunnel, weekend, blank];
