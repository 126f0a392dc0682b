/**
 * Records pdqsort and Timsort. Needs Debian's `pdqsort-dev` and `g++`. Pass a directory in which npm
 * has installed `timsort`.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { runInNewContext } from 'node:vm';
import { getDebianVersion, runCpp } from '#core/testing/programs.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { mix } from '../../../../../kit/murmur3.ts';
import { INPUTS } from '../../inputs.ts';

const { version } = loadReference('timsort');

// The package does not export its stack of runs, so two of its methods get a log statement.
const source = readFileSync(
  resolve(process.argv[2]!, 'node_modules/timsort/build/timsort.js'),
  'utf8',
)
  .replace(/function pushRun\(\w+, (\w+)\) \{/, '$& log($1);')
  .replace(/function mergeAt\((\w+)\) \{/, '$& log(this.runLength[$1] + this.runLength[$1 + 1]);');

/** Returns the length of each new run, whether found or merged. */
function recordRuns(values: readonly number[]): string {
  const lengths: number[] = [];
  const context = {
    exports: {},
    log: (length: number) => lengths.push(length),
    values: [...values],
  };
  runInNewContext(`${source}; exports.sort(values, (a, b) => a - b)`, context);
  return lengths.join(' ');
}

/** Creates 41 to 100 items in several patterns: random, few values, sawtooth and nearly sorted. */
function createInput(run: number): number[] {
  return Array.from({ length: 41 + run }, (_, i) => {
    const random = mix(1000 * run + i);
    return [random % 100, random % 5, i % (7 + (run >> 1)), random % 20 ? i : random % 100][
      run % 4
    ]!;
  });
}

const inputs = [
  ...Object.values(INPUTS),
  ...Array.from({ length: 60 }, (_, run) => createInput(run)),
];
const lines = inputs.map((values) => values.join(' '));
const pdqsort = runCpp(new URL('pdqsort.cc', import.meta.url), lines);
writeRecording(
  new URL('../recordings/sorts.json', import.meta.url),
  `pdqsort ${getDebianVersion('pdqsort-dev')}, ${version}`,
  inputs.map((values, i) => ({ input: lines[i], pdqsort: pdqsort[i], runs: recordRuns(values) })),
);
