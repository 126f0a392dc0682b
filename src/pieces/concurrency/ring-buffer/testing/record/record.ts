import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { getPackageVersion } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { listInterleavings } from '../../../../kit/testing/search.ts';

const program = fileURLToPath(new URL('Rings.java', import.meta.url));
const scripts = listInterleavings(['AA', 'BBBBBBBB', 'cc'])
  .filter((_, index) => index % 20 === 0)
  .map((script) => `${script}c`);

const runs = [1, 2].flatMap((rings) => {
  const args = ['-cp', '/usr/share/java/disruptor.jar', program, String(rings), ...scripts];
  const logs = execFileSync('java', args, { encoding: 'utf8' }).split('\n');
  return scripts.map((script, i) => ({ rings, script, log: logs[i] }));
});
const recording = new URL('../recordings/disruptor.json', import.meta.url);
writeRecording(recording, getPackageVersion('libdisruptor-java'), runs);
