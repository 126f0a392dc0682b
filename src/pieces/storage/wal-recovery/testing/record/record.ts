import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const STEPS = [
  { kind: 'update', page: 0, value: 70 },
  { kind: 'update', page: 1, value: 130 },
  { kind: 'commit' },
  { kind: 'flush', page: 0 },
  { kind: 'update', page: 0, value: 20 },
  { kind: 'update', page: 2, value: 150 },
  { kind: 'flush', page: 2 },
  { kind: 'commit' },
];

const prefixes = [...STEPS.map((_, count) => STEPS.slice(0, count)), STEPS];
const { version, runs } = runPython<{ version: string; runs: object[] }>(
  new URL('crash.py', import.meta.url),
  prefixes,
);
writeRecording(new URL('../recordings/berkeley-db.json', import.meta.url), version, runs);
