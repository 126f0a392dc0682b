import { release } from 'node:os';
import { runC } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { GUARDS } from '../../verifier.ts';

const locate = (path: string) => new URL(path, import.meta.url);

/** Keeps the instructions from the guard on, and the error. Some kernels log a rejection twice. */
const shorten = (log: string) =>
  log
    .split('path-sensitive run')[0]!
    .split('\n')
    .filter((line) => /^([3-7]: \(|math |invalid )/.test(line))
    .map((line) => line.replace(/ +;/, ' ;'));

const programs = [1, 4].flatMap((width) => GUARDS.map((guard) => ({ guard, width })));
const results = runC(
  locate('load.c'),
  [],
  programs.map(({ guard, width }) => [guard.operator, `${guard.operand}`, `${width}`]),
) as { isAccepted: boolean; log: string }[];

const runs = results.map(({ isAccepted, log }, i) => ({
  ...programs[i],
  isAccepted,
  log: shorten(log),
}));
const kernel = /^\d+\.\d+/.exec(release())![0];
writeRecording(locate(`../recordings/linux-${kernel}.json`), kernel, runs);
