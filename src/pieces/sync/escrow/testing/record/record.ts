import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listRows } from '../rows.ts';

/** Records the answers of AntidoteDB's bounded counter. Needs Erlang, and the path of a clone. */
const cwd = process.argv[2];
if (!cwd) throw new Error('Name the folder of a clone of AntidoteDB/antidote.');
const run = (program: string, args: readonly string[], input = ''): string =>
  execFileSync(program, args, { cwd, input, encoding: 'utf8' }).trim();

const program = join(import.meta.dirname, 'antidote/main.escript');
const source = 'apps/antidote_crdt/src/antidote_crdt_counter_b.erl';
const recording = {
  referenceSystem: `AntidoteDB@${run('git', ['rev-parse', 'HEAD']).slice(0, 7)}`,
  date: new Date().toISOString().slice(0, 10),
  answers: run('escript', [program, source], listRows().join('\n')).split('\n'),
};
writeFileSync(
  join(import.meta.dirname, '../antidote.json'),
  `${JSON.stringify(recording, null, 2)}\n`,
);
