import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { topicListings } from '#catalog/listings.ts';
import { runCaptured } from './testing/run-captured.ts';

const SAMPLE = 'public/samples/leveldb';
let scratch = '';

beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), 'lockstep-cli-'));
});
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

async function lab(...args: string[]) {
  const { status, stdout, stderr } = await runCaptured(args);
  return { status, stdout, stderr, document: stdout.startsWith('{') ? JSON.parse(stdout) : null };
}

describe('the headless lab', () => {
  test('replays the sample store: one JSON document, exit 0', () => {
    const args = ['src/cli.ts', 'lsm', 'replay', SAMPLE];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    const document = JSON.parse(stdout);
    expect(status).toBe(0);
    expect(stdout.trim().split('\n')).toHaveLength(1);
    expect(document).toMatchObject({ edits: 410, agree: 80, disagree: [], moves: 4 });
    expect(Object.keys(document.bytes)).toEqual(['flush', 'compactionRead', 'compactionWrite']);
  });

  test('exits 1 where a real compaction is not what the picker takes', async () => {
    const files = ['CURRENT', 'MANIFEST-000002', 'LOG'];
    for (const name of files) writeFileSync(join(scratch, name), readFileSync(join(SAMPLE, name)));
    const { status, document } = await lab('lsm', 'replay', scratch, '--max-file-size', '65536');
    expect(status).toBe(1);
    expect(document.disagree[0]).toMatchObject({
      edit: expect.any(Number),
      level: expect.any(Number),
      expected: expect.any(Array),
      chosen: expect.any(Array),
    });
  });

  test('shows what can be read of a broken MANIFEST, and names the break', async () => {
    const whole = readFileSync(join(SAMPLE, 'MANIFEST-000002'));
    writeFileSync(join(scratch, 'MANIFEST-000002'), whole.subarray(0, 20_000));
    const { document } = await lab('lsm', 'replay', scratch);
    expect(document.edits).toBeGreaterThan(50);
    expect(document.problems[0]).toMatchObject({
      file: 'MANIFEST-000002',
      offset: expect.any(Number),
      reason: expect.any(String),
    });
  });

  test.each([
    [['lsm', 'replay', '/no/such/place'], /Cannot read the directory .*does not exist/],
    [['lsm', 'replay', 'src'], /No readable MANIFEST in src/],
    [['lsm', 'replay'], /missing required argument 'dir'/],
    [['lsm', 'run'], /--scenario is missing/],
    [['lsm', 'run', '--scenario', 'nope'], /no scenario "nope"; it has uniform/],
    [['lsm', 'run', '--scenario', 'real-store'], /use lsm replay/],
    [['lsm', 'run', '--scenario', 'uniform', '--seed', 'x'], /--seed takes a whole number/],
    [['lsm', 'run', '--scenario', 'uniform', '--operations', '0'], /--operations takes a whole/],
    [['lsm', 'explore', '--break', 'x'], /--break takes drop-tombstones-early/],
    [['lsm', 'unknown'], /unknown command 'unknown'/],
  ])('exits 2 on bad input and names the cause: %j', async (args, reason) => {
    const { status, stdout, stderr } = await lab(...args);
    expect(status).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toMatch(reason);
  });

  test('runs a scenario to its end', async () => {
    const { status, document } = await lab('lsm', 'run', '--scenario', 'sequential');
    expect(status).toBe(0);
    expect(document.counters.compactions).toBe(0);
    expect(document.levels[2].files).toBeGreaterThan(10);
    expect(document.amplification.write).toBeLessThan(1.05);
  });

  test('runs a long load on the fast engine', async () => {
    const { document } = await lab('lsm', 'run', '--scenario', 'leveldb-uniform');
    expect(document.engine).toBe('fast');
    expect(document.amplification.write).toBeGreaterThan(28.2 * 0.94);
    expect(document.amplification.write).toBeLessThan(28.2 * 1.06);
  });

  test('explores every state, and exits 1 with the shortest counterexample', async () => {
    expect(await lab('lsm', 'explore', '--writes', '2')).toMatchObject({
      status: 0,
      document: { violation: null },
    });
    const broken = await lab('lsm', 'explore', '--break', 'skip-log');
    expect(broken.status).toBe(1);
    expect(broken.document.violation.moves).toHaveLength(3);
  });

  test.each([[['--help']], [['lsm', '--help']], [['lsm', 'replay', '--help']]])(
    'prints its help: %j',
    async (args) => {
      const { status, stdout } = await lab(...args);
      expect(status).toBe(0);
      expect(stdout).toMatch(/^Usage: lab/);
    },
  );

  test('names the topics in its help, and suggests one for a misspelt name', async () => {
    const { stdout } = await lab('--help');
    for (const { id } of topicListings) expect(stdout).toMatch(new RegExp(`^  ${id} `, 'm'));
    expect((await lab('paxso', 'explore')).stderr).toMatch(/\bpaxos\b/);
  });
});

test('serve serves a built site, and reports a missing one', async () => {
  const none = await lab('serve', scratch);
  expect(none).toMatchObject({ status: 2, stdout: '' });
  expect(none.stderr).toMatch(/There is no built site in/);
  expect((await lab('serve', '--port', 'x')).stderr).toMatch(/whole number up to 65535, not x/);
  for (const name of ['index.html', '404.html']) writeFileSync(join(scratch, name), name);
  const server = spawn(process.execPath, ['src/cli.ts', 'serve', scratch, '--port', '0']);
  try {
    const [line] = await once(server.stdout, 'data');
    const address = /http:\/\/localhost:\d+\//.exec(String(line))![0];
    expect(await (await fetch(address)).text()).toBe('index.html');
  } finally {
    server.kill();
  }
});
