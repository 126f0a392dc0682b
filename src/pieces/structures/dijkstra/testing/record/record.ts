import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { WEIGHTS } from '../../search.ts';

const graphs = [4, -5, -8].map((ED) => ({ ...WEIGHTS, ED }));
const { version, runs } = runPython<{ version: string; runs: object[] }>(
  new URL('paths.py', import.meta.url),
  graphs,
);
writeRecording(new URL('../recordings/networkx.json', import.meta.url), version, runs);
