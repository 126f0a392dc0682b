import * as v from 'valibot';
import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { waitsEngine } from './engine/waits/engine.ts';
import type { Story } from './engine/waits/story.ts';

const micros = v.pipe(v.number(), v.minValue(0), v.maxValue(1e16));
const span = { from: micros, to: micros };
const spans = <Entry extends v.GenericSchema>(entry: Entry) =>
  v.pipe(v.array(entry), v.readonly(), v.maxLength(2_000));

/** What a link may hold; longer ones do not fit into one. */
const storyShape = v.object({
  maker: v.picklist(['LevelDB', 'goleveldb', 'RocksDB', 'simulated LevelDB']),
  micros,
  flushes: spans(v.object(span)),
  merges: spans(v.object({ ...span, words: v.pipe(v.string(), v.maxLength(400)) })),
  waits: spans(
    v.object({
      ...span,
      cause: v.picklist(['memtable', 'level 0', 'backlog']),
      slowed: v.exactOptional(v.literal(true)),
      isOpen: v.exactOptional(v.literal(true)),
    }),
  ),
});

export const sampleWaits: AnyScenario = defineScenario(waitsEngine, {
  id: 'waits',
  title: 'Why writes wait',
  summary: 'The LOG of a real LevelDB, with 77 writes that had to wait, and why.',
  load: async () => (await import('./recorded/Waits.recorded.ts')).default as Story,
  opening: {
    from: 0,
    prompt: 'A LevelDB took 44,000 writes in two seconds. 77 of them had to wait. What for?',
    buttonLabel: 'Show the first waits',
  },
  configSchema: storyShape,
  describeConfig: ({ maker }) => ({
    title: `The waits of a ${maker}`,
    summary: 'Every time that writes had to wait, and what for.',
  }),
  course: ({ shown, at }) => (at < shown.length ? { type: 'next' } : null),
  maxFrames: 200,
  labels: {
    'during-a-merge': ({ state }) => {
      const wait = state.shown[state.at - 1];
      return state.story.merges.some(({ from, to }) => wait && from <= wait.from && wait.to <= to);
    },
  },
  figures: ['Waits'],
  poster: 0,
});
