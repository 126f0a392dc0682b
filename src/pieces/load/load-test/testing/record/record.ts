/** Records the statistics of the open-loop latencies. Pass a directory with `hdr-histogram-js`. */

import { range } from 'd3-array';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { measureOpenLoop } from '../../model.ts';

interface Histogram {
  readonly totalCount: number;
  readonly mean: number;
  readonly maxValue: number;
  recordValue(value: number): void;
  getValueAtPercentile(percentile: number): number;
}
const { exports: hdr, version } = loadReference<{ build(options: object): Histogram }>(
  'hdr-histogram-js',
);

function record(stopMs: number): object {
  // With five significant digits, every whole number of milliseconds has a bucket of its own.
  const histogram = hdr.build({ numberOfSignificantValueDigits: 5 });
  for (const { latency } of measureOpenLoop(stopMs).calls) histogram.recordValue(latency);
  const { totalCount: count, mean, maxValue: maximum } = histogram;
  const percentiles = range(1, 101).map((percent) => histogram.getValueAtPercentile(percent));
  return { stopMs, count, mean, maximum, percentiles };
}

writeRecording(
  new URL('../recordings/hdr-histogram.json', import.meta.url),
  version,
  [1000, 10_000].map(record),
);
