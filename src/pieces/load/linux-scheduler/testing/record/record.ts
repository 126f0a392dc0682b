/** Records the CPU time of three busy processes on one CPU. Needs root, and a second CPU. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { release } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';

/** The limit ends a process even if the recorder fails. */
const BUSY = ['sh', '-c', 'ulimit -t 8; while :; do :; done'];
const PINNED = ['taskset', '-c', '1'];
/** The kernel refuses to pin a SCHED_DEADLINE process, so only its own share is meaningful. */
const PREFIXES = {
  normal: PINNED,
  fifo: [...PINNED, 'chrt', '--fifo', '1'],
  deadline: ['chrt', '--deadline', '-T', '2000000', '-D', '10000000', '-P', '10000000', '0'],
};

function readMilliseconds(pid: number): number {
  const text = readFileSync(`/proc/${pid}/sched`, 'utf8');
  return Number(/se\.sum_exec_runtime\s*:\s*([\d.]+)/.exec(text)![1]);
}

const runs = [];
for (const [nice, policy] of [
  [0, 'normal'],
  [5, 'normal'],
  [10, 'normal'],
  [5, 'fifo'],
  [5, 'deadline'],
] as const) {
  const children = [PINNED, [...PINNED, 'nice', '-n', String(nice)], PREFIXES[policy]].map(
    ([program, ...rest]) => spawn(program!, [...rest, ...BUSY]),
  );
  const read = () => [performance.now(), ...children.map(({ pid }) => readMilliseconds(pid!))];
  await sleep(300);
  const before = read();
  await sleep(policy === 'normal' ? 6000 : 2000);
  const [elapsed, ...cpu] = read().map((value, i) => Math.round(value - before[i]!));
  for (const child of children) child.kill('SIGKILL');
  runs.push({ nice, policy, elapsed, cpu });
}
const version = `Linux ${release().split('-')[0]}`;
writeRecording(new URL('../recordings/linux.json', import.meta.url), version, runs);
