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

type ScenarioOptions = Pick<AnyScenario, 'id' | 'title' | 'summary' | 'opening'> &
  ({ readonly config: SpaceGrowthRun } | { load(): Promise<SpaceGrowthRun> });

const createGrowthScenario = (options: ScenarioOptions): AnyScenario =>
  defineScenario(spaceGrowthEngine, {
    course: spaceGrowthCourse,
    maxFrames: 60,
    phases: { 'rounds of writes and deletes': 0 },
    labels: {
      'first-merge': ({ events }) => events.some(({ kind }) => kind === 'merge'),
      end: ({ state }) => state.round === state.growth.rounds.length,
    },
    figures: ['Growth'],
    poster: 'end',
    ...options,
  });

const createRecordedScenario = (
  id: string,
  title: string,
  summary: string,
  prompt: string,
  name: 'wide' | 'narrow',
): AnyScenario =>
  createGrowthScenario({
    id,
    title,
    summary,
    load: () => loadRecording(name),
    opening: { from: 0, prompt, buttonLabel: 'Run forty rounds' },
  });

/** Creates a scenario for a run with the reader's round length and memtable size. */
export const createCustomGrowthScenario = (config: SpaceGrowthRun): AnyScenario =>
  createGrowthScenario({
    id: 'own-growth',
    title: 'Your rounds',
    summary: `Forty rounds of ${config.records} records.`,
    config,
  });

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
