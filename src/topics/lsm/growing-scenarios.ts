import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { type Growth, growingCourse, growingEngine } from './engine/grows/engine.ts';

/** As it was recorded, so that a page need not write 360 MB to draw its first frame. */
async function recorded(name: 'wide' | 'narrow'): Promise<Growth> {
  const { default: growths } = await import('./recorded/Growth.recorded.ts');
  return growths[name];
}

type Told = Pick<AnyScenario, 'id' | 'title' | 'summary' | 'opening'> &
  ({ readonly config: Growth } | { load(): Promise<Growth> });

const growthOf = (told: Told): AnyScenario =>
  defineScenario(growingEngine, {
    course: growingCourse,
    maxFrames: 60,
    labels: {
      'first-merge': ({ events }) => events.some(({ kind }) => kind === 'merge'),
      end: ({ state }) => state.round === state.growth.rounds.length,
    },
    figures: ['Growth'],
    poster: 'end',
    ...told,
  });

const cutBack = (
  id: string,
  title: string,
  summary: string,
  prompt: string,
  name: 'wide' | 'narrow',
): AnyScenario =>
  growthOf({
    id,
    title,
    summary,
    load: () => recorded(name),
    opening: { from: 0, prompt, buttonLabel: 'Run forty rounds' },
  });

/** The same job with another length of a round, or a larger memtable. */
export const ownGrowth = (config: Growth): AnyScenario =>
  growthOf({
    id: 'own-growth',
    title: 'Your rounds',
    summary: `Forty rounds of ${config.records} records.`,
    config,
  });

export const growingScenarios: readonly AnyScenario[] = [
  cutBack(
    'cut-back',
    'A log cut back after 1,000 records',
    'A job writes 1,000 records and deletes all but one, forty times over. The store keeps 210 MB.',
    'A job writes 1,000 records of 9 KB, and deletes all but one. Then it does that again, forty times over. How large is the store?',
    'wide',
  ),
  cutBack(
    'cut-back-sooner',
    'The same after 400 records',
    'With 400 records a round, a round fits into one memtable, and the store stays small.',
    'Now the job deletes after every 400 records. Does that make a difference?',
    'narrow',
  ),
];
