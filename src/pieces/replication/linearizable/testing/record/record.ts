import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BATCH_COUNT, digestVerdicts, listBatch, listHistories } from '../histories.ts';

/** Records Porcupine's verdicts on the test histories. Needs Go, and the path of a clone. */
const cwd = process.argv[2];
if (!cwd) throw new Error('Name the folder of a clone of Porcupine.');
const run = (program: string, args: readonly string[], input = ''): string =>
  execFileSync(program, args, { cwd, input, encoding: 'utf8' }).trim();
const judge = (histories: readonly string[]): string =>
  run('go', ['run', join(import.meta.dirname, 'porcupine/main.go')], histories.join('\n'));

const verdicts = Object.entries(listHistories()).map(([group, histories]) => [
  group,
  judge(histories),
]);
const recording = {
  referenceSystem: `Porcupine@${run('git', ['rev-parse', '--short=7', 'HEAD'])}`,
  date: new Date().toISOString().slice(0, 10),
  verdicts: Object.fromEntries(verdicts),
  batches: Array.from({ length: BATCH_COUNT }, (_, batch) =>
    digestVerdicts(judge(listBatch(batch))),
  ),
};
writeFileSync(
  join(import.meta.dirname, '../porcupine.json'),
  `${JSON.stringify(recording, null, 2)}\n`,
);
