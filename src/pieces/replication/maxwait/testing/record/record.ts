/** Records Flink's windows. Pass the prefix in which `apache-flink-libraries` is installed. */
import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { writeRecording } from '#core/testing/recorder.ts';
import { EVENTS, WAITS } from '../../windows.ts';

const folder = process.argv[2];
if (!folder) throw new Error('Pass the directory in which Flink is installed.');
const jar = globSync(join(folder, '**/flink-dist-*.jar'))[0]!;
const classPath = ['-cp', `${dirname(jar)}/*:${folder}`];
execFileSync('javac', [
  ...classPath,
  '-proc:none',
  '-d',
  folder,
  join(import.meta.dirname, 'Windows.java'),
]);
const output = execFileSync(
  'java',
  [...classPath, 'Windows', ...EVENTS.map(({ time }) => `${time}`)],
  { encoding: 'utf8' },
);

const readSink = (name: string): unknown[] =>
  output
    .split('\n')
    .filter((line) => line.startsWith(name))
    .map((line) => JSON.parse(line.split('> ')[1]!));
const runs = WAITS.flatMap((wait) =>
  ['drop', 'correct'].map((late) => ({
    wait,
    late,
    results: readSink(`${wait} ${late} results`),
    dropped: readSink(`${wait} ${late} dropped`),
  })),
);
writeRecording(new URL('../recordings/flink.json', import.meta.url), basename(jar, '.jar'), runs);
