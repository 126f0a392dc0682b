import { type AnyScenario, defineScenario, type Frame } from '../../lab/engine.ts';
import { courseOf, mergingEngine, rewritten, waiting } from './engine/history/engine.ts';
import {
  type MergingAction,
  type MergingConfig,
  type MergingEvent,
  type MergingState,
  mergingShape,
  type Written,
} from './engine/history/types.ts';

export type MergingFrame = Frame<MergingState, MergingAction, MergingEvent>;

const [ADA, BEN] = [0, 1] as const;

function told(shared: readonly Written[], apart: readonly Written[]) {
  return {
    config: { authors: ['Ada', 'Ben'], shared, apart } satisfies MergingConfig,
    configSchema: mergingShape,
    maxFrames: 200,
    course: courseOf,
    labels: {
      start: ({ index }: MergingFrame) => index === 0,
      apart: ({ state: { history, config } }: MergingFrame) =>
        history.length === config.shared.length + config.apart.length,
      arrived: ({ events }: MergingFrame) => events[0]?.kind === 'arrived',
      merged: ({ state, events }: MergingFrame) =>
        events[0]?.kind === 'merged' && waiting(state).length === 0,
      dropped: ({ events }: MergingFrame) => events[0]?.kind === 'dropped',
    },
    figures: ['TimeMachine'],
    poster: 'merged',
  };
}

const oneTea = defineScenario(mergingEngine, {
  ...told(
    [[ADA, 0, 0, 'tea']],
    [
      [ADA, 0, 0, 'green '],
      [BEN, 3, 0, ', milk'],
    ],
  ),
  id: 'one-tea',
  title: 'Two people, one tea',
  summary: 'Ben writes at place 3, and on Ada’s side that place has moved.',
  opening: {
    from: 'apart',
    prompt:
      'Ben wrote “, milk” at place 3. Meanwhile Ada wrote “green ” at the start. Where does the milk go?',
    buttonLabel: 'Merge them',
  },
});

/** What is between strokes is written, and deleted again. */
const LIST =
  'Hut weekend: /Friday /Saturday at nine, /by car /by train. Bring /some bread /bread and cheese, /one lamp, /two lamps, /wine, /matches, a map, four cups, tea';

/** A text as two people write it, in turns and word by word. */
function writtenInTurns(text: string): readonly Written[] {
  const edits: Written[] = [];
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

const list = writtenInTurns(LIST);
const end = list.reduce((length, [, , remove, insert]) => length + insert.length - remove, 0);

const longPast = defineScenario(mergingEngine, {
  ...told(list, [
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

const BEFORE = ['green ', 'salt, ', 'rice, ', 'eggs, '];
const BEHIND = [', milk', ', figs', ', nuts', ', soap'];

const longFork = defineScenario(mergingEngine, {
  ...told(
    [[ADA, 0, 0, 'tea']],
    [
      ...BEFORE.map((text): Written => [ADA, 0, 0, text]),
      ...BEHIND.map((text, i): Written => [BEN, 3 + BEHIND.slice(0, i).join('').length, 0, text]),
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
      answer: ({ state }) => String(rewritten(state)),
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
