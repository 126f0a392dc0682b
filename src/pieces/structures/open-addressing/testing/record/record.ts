/** Records the order of keys in `tsl::robin_set`. Needs Debian's `robin-map-dev` and `g++`. */
import { getDebianVersion, runCpp } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { KEYS, SIZE } from '../../engine.ts';
import { getHome } from '../../table.ts';

const tables = [
  { size: SIZE, keys: KEYS },
  ...Array.from({ length: 40 }, (_, run) => ({
    size: 32,
    keys: Array.from({ length: 28 }, (_, i) => 28 * run + i + 1),
  })),
];
const orders = runCpp(
  new URL('robin.cc', import.meta.url),
  tables.map(({ size, keys }) =>
    [size, ...keys.flatMap((key) => [key, getHome(key, size)])].join(' '),
  ),
);
writeRecording(
  new URL('../recordings/robin-set.json', import.meta.url),
  `robin-map ${getDebianVersion('robin-map-dev')}`,
  tables.map((table, i) => ({ ...table, order: orders[i] })),
);
