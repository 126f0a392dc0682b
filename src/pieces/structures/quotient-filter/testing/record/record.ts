/** Records quotient filters of pyprobables. Pass the path of a Python that has that package. */

import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { mix } from '../../../../kit/murmur3.ts';

const filters = Array.from({ length: 60 }, (_, run) => {
  const [size, count] = run < 40 ? [8, 7] : [32, 28];
  const fingerprints = Array.from({ length: count }, (_, i) => mix(100 * run + i) % (size * 16));
  return { size, entries: [...new Set(fingerprints)].map((each) => [each >> 4, each & 15]) };
});
const { version, runs } = runPython<{ version: string; runs: object[] }>(
  new URL('filters.py', import.meta.url),
  filters,
);
writeRecording(new URL('../recordings/pyprobables.json', import.meta.url), version, runs);
