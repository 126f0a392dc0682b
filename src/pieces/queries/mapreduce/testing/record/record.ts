/** Records which tasks Spark repeats after an executor crashes. Pass a Python that has PySpark. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { writeRecording } from '#core/testing/recorder.ts';
import { INPUTS, WORDS } from '../../job.ts';

const python = process.argv[2];
if (!python) throw new Error('Pass the path of a Python interpreter that has PySpark.');

const output = execFileSync(
  python,
  [fileURLToPath(new URL('word_count.py', import.meta.url)), JSON.stringify([INPUTS, WORDS])],
  {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, PYSPARK_PYTHON: python, SPARK_LOCAL_IP: '127.0.0.1' },
  },
);
const { version, runs } = JSON.parse(output.trim().split('\n').at(-1)!);
writeRecording(new URL('../recordings/spark.json', import.meta.url), version, runs);
