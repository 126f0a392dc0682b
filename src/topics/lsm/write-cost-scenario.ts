import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { UNIFORM_OVERWRITES } from './engine/sim/presets.ts';
import {
  findKeyWrites,
  type WriteCostState,
  writeCostEngine,
} from './engine/write-costs/engine.ts';

/** Key that is put at the start of the run and ends up in level 2. */
const TRACKED_KEY = 217;
const TABLE_WRITE_COUNT = 14;

/** Matches the frame in which the key is written to a table for the nth time. */
const isNthKeyWrite =
  (nth: number) =>
  ({ state }: { readonly state: WriteCostState }) =>
    findKeyWrites(state, TRACKED_KEY).length === nth;

export const writeCostScenario: AnyScenario = defineScenario(writeCostEngine, {
  id: 'bill',
  title: 'The bill for one kilobyte',
  summary: 'What a store writes until a kilobyte has come to rest: six times as much as its user.',
  config: { store: { ...UNIFORM_OVERWRITES.config, grain: 'compaction' }, key: TRACKED_KEY },
  seed: UNIFORM_OVERWRITES.seed,
  course: () => ({ type: 'write' }),
  maxFrames: TABLE_WRITE_COUNT + 1,
  labels: {
    'written-once': isNthKeyWrite(1),
    'written-twice': isNthKeyWrite(2),
    'written-three-times': isNthKeyWrite(3),
    'written-four-times': isNthKeyWrite(4),
    end: ({ state }) => state.tableWrites.length === TABLE_WRITE_COUNT,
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
