/** Records best paths from NetworkX. Pass the path of a Python that has that package. */

import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { mix } from '../../../../../kit/murmur3.ts';
import { EDGES, MEASURE_IDS, MEASURES } from '../../graph.ts';

/** Numbers that turn a draw from 1 to 100 into a weight. */
const DIVISORS = { latency: 1, delivery: 100, bandwidth: 1, rate: 50 };

const graphs = MEASURE_IDS.flatMap((measure) =>
  Array.from({ length: 26 }, (_, run) => {
    const getWeight = (i: number) =>
      run === 0
        ? MEASURES[measure].weights[i]
        : (1 + (mix(10 * run + i) % 100)) / DIVISORS[measure];
    return { measure, edges: Object.fromEntries(EDGES.map((edge, i) => [edge, getWeight(i)])) };
  }),
);
const { version, runs } = runPython<{ version: string; runs: object[] }>(
  new URL('paths.py', import.meta.url),
  graphs,
);
writeRecording(new URL('../recordings/networkx.json', import.meta.url), version, runs);
