import * as v from 'valibot';
import { getConfiguredScenario } from '#core/configure.ts';
import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  type SpaceGrowthRun,
  spaceGrowthCourse,
  spaceGrowthEngine,
} from '../engine/space-growth/engine.ts';

/** Loads a recorded run, so that a page need not simulate 360 MB of writes for its first frame. */
async function loadRecording(name: 'wide' | 'narrow'): Promise<SpaceGrowthRun> {
  const { default: growths } = await import('./recorded/Growth.recorded.ts');
  return growths[name];
}

export const SMALL_MEMTABLE_MB = 4;
export const LARGE_MEMTABLE_MB = 16;
/** Range of the number of records in a round. */
export const ROUND_LENGTHS = { min: 100, max: 1000, step: 100 };

const inputsSchema = v.strictObject({
  records: v.pipe(
    v.number(),
    v.minValue(ROUND_LENGTHS.min),
    v.maxValue(ROUND_LENGTHS.max),
    v.integer(),
  ),
  megabytes: v.picklist<number[]>([SMALL_MEMTABLE_MB, LARGE_MEMTABLE_MB]),
});
type GrowthInputs = v.InferOutput<typeof inputsSchema>;

async function computeGrowth(
  inputs: GrowthInputs,
): Promise<SpaceGrowthRun & { computedFrom: GrowthInputs }> {
  const { recordGrowth } = await import('../engine/space-growth/record.ts');
  return { ...recordGrowth(inputs.records, inputs.megabytes * 2 ** 20), computedFrom: inputs };
}

const createRecordedScenario = (
  id: string,
  title: string,
  summary: string,
  prompt: string,
  name: 'wide' | 'narrow',
): AnyScenario =>
  defineScenario(spaceGrowthEngine, {
    id,
    title,
    summary,
    load: () => loadRecording(name),
    opening: { from: 0, prompt, buttonLabel: 'Run forty rounds' },
    configInputs: { schema: inputsSchema, compute: computeGrowth },
    describeConfig: ({ records }) => ({
      title: 'Your rounds',
      summary: `Forty rounds of ${records} records.`,
    }),
    course: spaceGrowthCourse,
    maxFrames: 60,
    phases: { 'rounds of writes and deletes': 0 },
    labels: {
      'first-merge': ({ events }) => events.some(({ kind }) => kind === 'merge'),
      end: ({ state }) => state.round === state.growth.rounds.length,
    },
    figures: ['Growth'],
    poster: 'end',
  });

/** Creates a scenario for a run with the reader's round length and memtable size. */
export const createCustomGrowthScenario = async (inputs: GrowthInputs): Promise<AnyScenario> =>
  getConfiguredScenario(spaceGrowthScenarios[0]!, await computeGrowth(inputs));

export const spaceGrowthScenarios: readonly AnyScenario[] = [
  createRecordedScenario(
    'cut-back',
    'A log truncated every 1,000 records',
    'A job writes 1,000 records and deletes all but one, forty times over. The store keeps 210 MB.',
    'Forty times, a job writes 1,000 records of 9 KB and deletes all but one. How large is the store afterwards?',
    'wide',
  ),
  createRecordedScenario(
    'cut-back-sooner',
    'A log truncated every 400 records',
    'With 400 records per round, a round fits into one memtable, and the store stays small.',
    'Forty times, a job writes 400 records of 9 KB and deletes all but one. How large is the store afterwards?',
    'narrow',
  ),
];
