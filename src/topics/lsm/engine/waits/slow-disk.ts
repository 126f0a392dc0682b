import type { SlicedTask } from '../../../../lab/slices.ts';
import { UNIFORM_LOAD } from '../fast/loads.ts';
import { advanceFast, startFast } from '../fast/run.ts';
import type { Story, Wait } from './story.ts';

/** Operations between two looks at whether anybody still waits for the result. */
const SLICE = 500;
/** Two writes that are slowed down one after the other begin within this many microseconds. */
const BETWEEN_WRITES = 1000;

/**
 * What the LOG of a simulated LevelDB would tell if its disk were so many times slower than the
 * one that its times were measured on. The client does not mind: it writes as fast as it may.
 */
export function* storyOf(slower: number): SlicedTask<void, Story> {
  const { timing } = UNIFORM_LOAD;
  const run = startFast(
    {
      ...UNIFORM_LOAD,
      timing: { ...timing, backgroundBytesPerMicro: timing.backgroundBytesPerMicro / slower },
    },
    1,
  );
  while (run.counters.puts < 20_000 && !advanceFast(run, SLICE)) yield;
  const { flushes, merges, waits } = run.times;
  return {
    maker: 'simulated LevelDB',
    micros: Math.max(run.clock, run.backgroundClock),
    flushes,
    merges: merges.map(({ from, to, files }) => ({
      from,
      to,
      words: files
        .map(([level, count]) => `${count} file${count === 1 ? '' : 's'} of level ${level}`)
        .join(' with '),
    })),
    waits: joined(waits),
  };
}

/** Writes that are slowed down one after the other, as one wait. */
function joined(waits: readonly Wait[]): Wait[] {
  const all: Wait[] = [];
  for (const wait of waits) {
    const last = all.at(-1);
    const goesOn = last?.slowed && wait.slowed && wait.from - last.to <= BETWEEN_WRITES;
    if (goesOn) all[all.length - 1] = { ...last, to: wait.to };
    else all.push(wait);
  }
  return all;
}
