import { runPython } from '#core/testing/python.ts';
import { saveRecording } from '#core/testing/recorded.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { THREE_RUNS } from '../../engine.ts';
import { INPUTS } from '../../second/inputs.ts';

const { version, runs, costs } = runPython<{ version: string; runs: object[]; costs: object[] }>(
  new URL('comparisons.py', import.meta.url),
  [THREE_RUNS, INPUTS.appended],
);
saveRecording(
  new URL('../recordings/cpython.json.gz', import.meta.url),
  JSON.stringify({ version, runs }),
);
writeRecording(new URL('../../costs.json', import.meta.url), version, costs);
