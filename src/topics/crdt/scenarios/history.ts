import { type AnyScenario, defineScenario, type Frame } from '#core/engine.ts';
import {
  countTransforms,
  getNextAction,
  listUnmergedEdits,
  mergingEngine,
} from '../engine/history/engine.ts';
import {
  type EditTuple,
  type MergingAction,
  type MergingConfig,
  type MergingEvent,
  type MergingState,
  mergingConfigSchema,
} from '../engine/history/types.ts';

export type MergingFrame = Frame<MergingState, MergingAction, MergingEvent>;

const [ADA, BEN] = [0, 1] as const;

function createScenarioOptions(shared: readonly EditTuple[], apart: readonly EditTuple[]) {
  return {
    config: { authors: ['Ada', 'Ben'], shared, apart } satisfies MergingConfig,
    configSchema: mergingConfigSchema,
    maxFrames: 200,
    course: getNextAction,
    labels: {
      start: ({ index }: MergingFrame) => index === 0,
      apart: ({ state: { history, config } }: MergingFrame) =>
        history.length === config.shared.length + config.apart.length,
      arrived: ({ events }: MergingFrame) => events[0]?.kind === 'arrived',
      merged: ({ state, events }: MergingFrame) =>
        events[0]?.kind === 'merged' && listUnmergedEdits(state).length === 0,
      dropped: ({ events }: MergingFrame) => events[0]?.kind === 'dropped',
    },
    figures: ['TimeMachine'],
    poster: 'merged',
  };
}

const oneTea = defineScenario(mergingEngine, {
  ...createScenarioOptions(
    [[ADA, 0, 0, 'tea']],
    [
      [ADA, 0, 0, 'green '],
      [BEN, 3, 0, ', milk'],
    ],
  ),
  id: 'one-tea',
  phases: { 'concurrent edits': 'start', merge: 'arrived' },
  title: 'Two people, one tea',
  summary: 'Ben writes at place 3, and on Ada’s side that place has moved.',
  opening: {
    from: 'apart',
    prompt:
      'Ben wrote “, milk” at place 3. Meanwhile Ada wrote “green ” at the start. Where does the milk go?',
    buttonLabel: 'Merge them',
  },
});

/** Text between a pair of slashes is typed and then deleted. */
const LIST =
  'Hut weekend: /Friday /Saturday at nine, /by car /by train. Bring /some bread /bread and cheese, /one lamp, /two lamps, /wine, /matches, a map, four cups, tea';

/** Returns the edits of two authors who write a text in turns, word by word. */
function createAlternatingEdits(text: string): readonly EditTuple[] {
  const edits: EditTuple[] = [];
  let at = 0;
  for (const [i, part] of text.split('/').entries()) {
    const author = i % 4 < 2 ? ADA : BEN;
    const words = part.split(/(?<= )/);
    for (const word of words) {
      edits.push([author, at, 0, word]);
      at += word.length;
    }
    if (i % 2 === 0) continue;
    at -= part.length;
    edits.push([author, at, part.length, '']);
  }
  return edits;
}

const list = createAlternatingEdits(LIST);
const end = list.reduce((length, [, , remove, insert]) => length + insert.length - remove, 0);

const longPast = defineScenario(mergingEngine, {
  ...createScenarioOptions(list, [
    [ADA, end - 3, 0, 'green '],
    [BEN, end, 0, ', milk'],
  ]),
  id: 'long-past',
  title: 'A long past, and a short fork',
  summary:
    'The CRDT keeps every letter of a long list; eg-walker builds a tree for the last two edits.',
  opening: {
    from: 'apart',
    prompt:
      'This list took them many edits. Then each adds one more, apart. How much of the past does it take to merge these two?',
    buttonLabel: 'Merge them',
  },
});

const PREPENDED_ITEMS = ['green ', 'salt, ', 'rice, ', 'eggs, '];
const APPENDED_ITEMS = [', milk', ', figs', ', nuts', ', soap'];

const longFork = defineScenario(mergingEngine, {
  ...createScenarioOptions(
    [[ADA, 0, 0, 'tea']],
    [
      ...PREPENDED_ITEMS.map((text): EditTuple => [ADA, 0, 0, text]),
      ...APPENDED_ITEMS.map(
        (text, i): EditTuple => [BEN, 3 + APPENDED_ITEMS.slice(0, i).join('').length, 0, text],
      ),
    ],
  ),
  id: 'long-fork',
  title: 'A long fork',
  summary: 'Four edits meet four, and operational transformation rewrites sixteen places.',
  questions: {
    places: {
      text: 'Offline, Ada has made four edits and Ben four. How many places does operational transformation rewrite to merge them?',
      at: 'apart',
      reveal: 'merged',
      choices: () => ['4', '8', '16', '24'],
      answer: ({ state }) => String(countTransforms(state)),
    },
  },
  opening: {
    from: 'apart',
    prompt:
      'Ada and Ben have each written four times, without hearing from one another. How many places have to be rewritten?',
    buttonLabel: 'Merge them',
  },
});

export const historyScenarios: readonly AnyScenario[] = [oneTea, longPast, longFork];
