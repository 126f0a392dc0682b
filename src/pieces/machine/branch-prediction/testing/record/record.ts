/** Records the mispredicted values under Cachegrind. Needs `gcc` and `valgrind` on x86-64. */
import { getPackageVersion } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { listLoops } from '../../engine.ts';
import { measure } from '../../second/testing/record/measure.ts';

/** Three skips and an addition leave any counter at 2. */
const WARM_UP = [0, 0, 0, 255];

const runs = (['random', 'alternating'] as const)
  .flatMap((order) => listLoops({ order, hasBranch: true, shuffle: 0 }))
  .map(({ values }) => ({
    values,
    mispredicted: measure([...WARM_UP, ...values], 4).mispredicted.slice(WARM_UP.length),
  }));
writeRecording(
  new URL('../recordings/cachegrind.json', import.meta.url),
  getPackageVersion('valgrind'),
  runs,
);
