/** Records which tasks Ray repeats after a node crashes. Pass a Python that has Ray. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeRecording } from '#core/testing/recorder.ts';

const python = process.argv[2];
if (!python) throw new Error('Pass the path of a Python interpreter that has Ray.');

// Without this file, Ray contacts cloud metadata services, even if usage statistics are off.
const home = mkdtempSync(join(tmpdir(), 'ray-home-'));
writeFileSync(join(home, 'ray_bootstrap_config.yaml'), 'max_workers: 2\n');
process.on('exit', () => rmSync(home, { recursive: true }));

const output = execFileSync(python, [fileURLToPath(new URL('crash.py', import.meta.url))], {
  encoding: 'utf8',
  stdio: ['ignore', 'pipe', 'inherit'],
  env: {
    ...process.env,
    HOME: home,
    RAY_USAGE_STATS_ENABLED: '0',
    // Makes Ray use the loopback address, on any operating system.
    RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER: '0',
  },
});
const { version, runs } = JSON.parse(output.trim().split('\n').at(-1)!);
writeRecording(new URL('../recordings/ray.json', import.meta.url), version, runs);
