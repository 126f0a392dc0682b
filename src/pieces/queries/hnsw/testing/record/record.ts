/** Builds the figure's index, and records searches on it. Needs Debian's `libhnswlib-dev` and `g++`. */
import { deepStrictEqual } from 'node:assert';
import { getDebianVersion, runCpp } from '#core/testing/programs.ts';
import { loadRecording } from '#core/testing/recorded.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import graph from '../../graph.json' with { type: 'json' };

const RECORDING = new URL('../recordings/hnswlib.json', import.meta.url);
const { runs } = loadRecording<{ runs: { query: number[]; ef: number }[] }>(RECORDING);
const { points } = graph;

const [entry, ...answers] = runCpp(new URL('search.cc', import.meta.url), [
  ...points.map((point) => `add ${point.join(' ')}`),
  'entry',
  ...points.map((_, id) => `links ${id}`),
  ...runs.map(({ query, ef }) => `search ${query.join(' ')} ${ef}`),
]).map((line): unknown => JSON.parse(line));

deepStrictEqual({ entry, points, links: answers.slice(0, points.length) }, graph);
writeRecording(
  RECORDING,
  `hnswlib ${getDebianVersion('libhnswlib-dev')}`,
  runs.map(({ query, ef }, i) => ({ query, ef, ids: answers[points.length + i] })),
);
