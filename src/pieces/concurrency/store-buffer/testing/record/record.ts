import { cpus } from 'node:os';
import { runC } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const runs = runC(new URL('litmus.c', import.meta.url), [], [['0'], ['1'], ['2']]);
writeRecording(new URL('../recordings/x86.json', import.meta.url), cpus()[0]!.model, runs);
