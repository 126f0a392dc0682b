/** Passes the recorded waits to folly's CoDel. Needs `g++`; pass a conda environment with `folly`. */
import { resolve } from 'node:path';
import { runCpp } from '#core/testing/programs.ts';
import { loadRecording, saveRecording } from '#core/testing/recorded.ts';

const prefix = process.argv[2];
if (!prefix) throw new Error('Pass the directory of a conda environment that has folly.');
const [headers, libraries] = [resolve(prefix, 'include'), resolve(prefix, 'lib')];
const flags = [`-I${headers}`, `-L${libraries}`, `-Wl,-rpath,${libraries}`, '-lfolly'];

const url = new URL('../../engine/testing/recordings/codel-folly.json.gz', import.meta.url);
const recording = loadRecording<{
  cases: { interval: number; target: number; waits: number[][] }[];
}>(url);
const lines = recording.cases.map(({ interval, target, waits }) =>
  [interval, target, ...waits.flat()].join(' '),
);
const decisions = runCpp(new URL('codel.cc', import.meta.url), lines, ...flags);
const cases = recording.cases.map((each, i) => ({ ...each, dropped: decisions[i] }));
saveRecording(url, JSON.stringify({ ...recording, cases }));
