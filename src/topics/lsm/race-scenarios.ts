import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { type Race, raceCourse, raceEngine, standings } from './engine/race/engine.ts';

type Recorded = 'overwrites' | 'in-order' | 'small' | 'large';

/** As it was recorded, so that a page need not write 1.2 GB to draw its first frame. */
async function recorded(name: Recorded): Promise<Race> {
  const { default: races } = await import('./recorded/Race.recorded.ts');
  return races[name] as Race;
}

type Told = Pick<AnyScenario, 'id' | 'title' | 'summary' | 'opening'> &
  ({ readonly config: Race } | { load(): Promise<Race> });

const raceOf = (told: Told): AnyScenario =>
  defineScenario(raceEngine, {
    course: raceCourse,
    maxFrames: 200,
    labels: {
      // The moment of the largest disk that any of them needs.
      'most-disk': ({ state }) => {
        const { race } = state;
        const most = Math.max(...standings({ race, at: race.bytes }).map(({ peak }) => peak));
        return standings(state).some(({ peak }) => peak === most);
      },
      end: ({ state }) => state.at === state.race.bytes,
    },
    figures: ['Race'],
    poster: 'end',
    ...told,
  });

const race = (
  id: string,
  title: string,
  summary: string,
  prompt: string,
  name: Recorded,
): AnyScenario =>
  raceOf({
    id,
    title,
    summary,
    load: () => recorded(name),
    opening: { from: 0, prompt, buttonLabel: 'Let them run' },
  });

/** A race over a reader's own load. */
export const ownRace = (config: Race): AnyScenario =>
  raceOf({ id: 'own-race', title: 'Your load', summary: `${config.load}.`, config });

export const raceScenarios: readonly AnyScenario[] = [
  race(
    'race',
    'Five ways to merge, random overwrites',
    'Leveled, lazy leveling, universal, size-tiered and FIFO get the same 240 MB.',
    'Each gets the same 240 MB of random overwrites, and keeps 48 MB of them. Which one will need the most disk on the way? Bet on it.',
    'overwrites',
  ),
  race(
    'race-in-order',
    'The same with keys in order',
    'Nothing overlaps, so leveled compaction writes each byte once, and the others merge for nothing.',
    'Now every key is new, and larger than the one before. Which one will write the most?',
    'in-order',
  ),
  race(
    'race-small',
    'LSM tree or B-tree, small records',
    'With records of 100 bytes a B-tree writes a page of 4 KB for nearly each of them.',
    'Four stores get the same records of 100 bytes. Which one will write the most to keep them?',
    'small',
  ),
  race(
    'race-large',
    'The same with records of 1 KB',
    'With records of 1,000 bytes a B-tree writes about as much as an LSM tree.',
    'Now the records are ten times as large, and there are a tenth as many. Does the order change?',
    'large',
  ),
];
