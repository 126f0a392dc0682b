import * as v from 'valibot';
import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { runInSlices } from '#core/slices.ts';
import { stallEngine } from '../engine/stalls/engine.ts';
import type { StallTimeline } from '../engine/stalls/timeline.ts';

const micros = v.pipe(v.number(), v.minValue(0), v.maxValue(1e16));
const span = { from: micros, to: micros };
const spans = <Entry extends v.GenericSchema>(entry: Entry) =>
  v.pipe(v.array(entry), v.readonly(), v.maxLength(2_000));

/** Schema of a timeline in a link; longer lists would not fit into one. */
const timelineSchema = v.object({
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

/** Factors relative to the disk of `MEASURED_TIMING`. */
export const DISK_SLOWDOWNS = [1, 4, 20, 60];

export const stallScenario: AnyScenario = defineScenario(stallEngine, {
  id: 'waits',
  title: 'Write stalls in a real LevelDB',
  summary: 'The LOG of a real LevelDB, with 77 write stalls and their cause.',
  load: async () => (await import('./recorded/Waits.recorded.ts')).default as StallTimeline,
  opening: {
    from: 0,
    prompt:
      'A LevelDB took 44,000 writes in two seconds. 77 of them stalled. What were they waiting for?',
    buttonLabel: 'Show the first stalls',
  },
  configSchema: timelineSchema,
  configInputs: {
    schema: v.strictObject({ slowdown: v.picklist(DISK_SLOWDOWNS) }),
    async compute(inputs: { readonly slowdown: number }) {
      const { simulateSlowDisk } = await import('../engine/stalls/slow-disk.ts');
      return { ...(await runInSlices(simulateSlowDisk(inputs.slowdown))), computedFrom: inputs };
    },
  },
  describeConfig: ({ maker }) => ({
    title: `Write stalls of a ${maker}`,
    summary: 'Every write stall, with its cause.',
  }),
  course: ({ selectedStalls, position }) =>
    position < selectedStalls.length ? { type: 'next' } : null,
  maxFrames: 200,
  phases: { 'write stalls': 0 },
  labels: {
    first: ({ state }) => state.position === 1,
    'during-a-merge': ({ state }) => {
      const wait = state.selectedStalls[state.position - 1];
      return state.timeline.merges.some(
        ({ from, to }) => wait && from <= wait.from && wait.to <= to,
      );
    },
  },
  figures: ['Waits'],
  poster: 0,
});
