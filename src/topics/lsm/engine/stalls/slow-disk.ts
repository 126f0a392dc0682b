import type { SlicedTask } from '#core/slices.ts';
import { UNIFORM_LOAD } from '../fast/loads.ts';
import { advanceFastRun, startFastRun } from '../fast/run.ts';
import type { StallTimeline, WriteStall } from './timeline.ts';

/** Operations between two checks for cancellation. */
const OPERATIONS_PER_SLICE = 500;
/** Slowdowns at most this far apart count as consecutive. */
const MAX_SLOWDOWN_GAP_MICROS = 1000;

/**
 * Returns the timeline of a simulated LevelDB whose disk is `slowdown` times slower than that of
 * `MEASURED_TIMING`, with the client's speed unchanged.
 */
export function* simulateSlowDisk(slowdown: number): SlicedTask<void, StallTimeline> {
  const { timing } = UNIFORM_LOAD;
  const run = startFastRun(
    {
      ...UNIFORM_LOAD,
      timing: { ...timing, backgroundBytesPerMicro: timing.backgroundBytesPerMicro / slowdown },
    },
    1,
  );
  while (run.counters.puts < 20_000 && !advanceFastRun(run, OPERATIONS_PER_SLICE)) yield;
  const { flushes, compactions, stalls } = run.timeline;
  return {
    maker: 'simulated LevelDB',
    micros: Math.max(run.clock, run.backgroundClock),
    flushes,
    merges: compactions.map(({ from, to, files }) => ({
      from,
      to,
      words: files
        .map(([level, count]) => `${count} file${count === 1 ? '' : 's'} of level ${level}`)
        .join(' with '),
    })),
    waits: joinSlowdowns(stalls),
  };
}

/** Joins consecutive slowdowns into one stall. */
function joinSlowdowns(waits: readonly WriteStall[]): WriteStall[] {
  const all: WriteStall[] = [];
  for (const stall of waits) {
    const last = all.at(-1);
    const isContinuation =
      last?.slowed && stall.slowed && stall.from - last.to <= MAX_SLOWDOWN_GAP_MICROS;
    if (isContinuation) all[all.length - 1] = { ...last, to: stall.to };
    else all.push(stall);
  }
  return all;
}
