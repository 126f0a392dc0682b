/** Records copy-on-write updates in Delta Lake. The README of the recordings has the command. */
import { runPython } from '#core/testing/python.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { BATCH_SIZES, COMMITS, listUpdates, SPREADS } from '../../model.ts';

const cases = SPREADS.flatMap((spread) =>
  BATCH_SIZES.map((batchSize) => {
    const workload = { spread, batchSize };
    return {
      workload,
      updates: Array.from({ length: COMMITS }, (_, i) => listUpdates(workload, i)),
    };
  }),
);

const { version, runs } = runPython<{ version: string; runs: object[] }>(
  new URL('update.py', import.meta.url),
  cases,
);
writeRecording(new URL('../recordings/delta.json', import.meta.url), version, runs);
