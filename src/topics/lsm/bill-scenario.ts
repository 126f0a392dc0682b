import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { type BillState, billEngine, writesOf } from './engine/bill/engine.ts';
import { UNIFORM_OVERWRITES } from './engine/sim/miniatures.ts';

/** Written at the beginning, and in files of level 2 at the end. */
const KEY = 217;
const LINES = 14;

/** The line that writes the key for the nth time. */
const written =
  (nth: number) =>
  ({ state }: { readonly state: BillState }) =>
    writesOf(state, KEY).length === nth;

export const bill: AnyScenario = defineScenario(billEngine, {
  id: 'bill',
  title: 'The bill for one kilobyte',
  summary: 'What a store writes until a kilobyte has come to rest: six times as much as its user.',
  config: { store: { ...UNIFORM_OVERWRITES.config, grain: 'compaction' }, key: KEY },
  seed: UNIFORM_OVERWRITES.seed,
  course: () => ({ type: 'write' }),
  maxFrames: LINES + 1,
  labels: {
    'written-once': written(1),
    'written-twice': written(2),
    'written-three-times': written(3),
    'written-four-times': written(4),
    end: ({ state }) => state.lines.length === LINES,
  },
  opening: {
    from: 0,
    prompt:
      'Your kilobyte has to sink to level 2. Files are never changed, only written anew. How much will the disk write for it?',
    buttonLabel: 'Write it',
  },
  figures: ['Bill'],
  poster: 'end',
});
