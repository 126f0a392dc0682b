/** Records reads of encrypted Parquet files. The README of the recordings has the command. */
import { createDraw } from '#core/random.ts';
import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { COLUMNS, keysEngine, PLACES } from '../../engine.ts';

const [HISTORIES, STEPS] = [30, 16];
const ACTIONS = [
  ...PLACES.flatMap((place) => COLUMNS.map((column) => ({ type: 'read', place, column }) as const)),
  ...(['backup', 'rotate', 'rewrap', 'destroy', 'expire'] as const).map((type) => ({ type })),
];

/** Chooses random actions. The engine decides only which actions are allowed. */
function createHistory(seed: number) {
  const draw = createDraw(seed);
  let state = keysEngine.init({ hasCache: true }, 1);
  return Array.from({ length: STEPS }, () => {
    const allowed = ACTIONS.filter((action) => !keysEngine.refusalReason(state, action));
    const action = allowed[draw(allowed.length)]!;
    state = keysEngine.step(state, action).state;
    return action;
  });
}

const { version, runs } = runPython<{ version: string; runs: object[] }>(
  new URL('replay.py', import.meta.url),
  Array.from({ length: HISTORIES }, (_, i) => createHistory(i + 1)),
);
writeRecording(new URL('../recordings/pyarrow.json', import.meta.url), version, runs);
