/** Records MinIO with six drives, on loopback. Run it with Node, with `minio` and `curl` on the PATH. */
import { execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';
import { findFreePort, LOOPBACK } from '#core/testing/servers/servers.ts';

const DRIVES = [0, 1, 2, 3, 4, 5];
const folder = mkdtempSync(join(tmpdir(), 'minio-'));
const [address, password] = [`${LOOPBACK}:${await findFreePort()}`, randomUUID()];
const server = spawn('minio', ['server', '--address', address, join(folder, 'drive{0...5}')], {
  stdio: 'ignore',
  env: {
    PATH: process.env.PATH,
    HOME: folder,
    MINIO_ROOT_USER: 'recorder',
    MINIO_ROOT_PASSWORD: password,
    MINIO_STORAGE_CLASS_STANDARD: 'EC:2',
    MINIO_UPDATE: 'off',
    MINIO_BROWSER: 'off',
    // MinIO's test mode, in which drives may be directories of one file system.
    MINIO_CI_CD: 'on',
  },
});
server.unref();
process.on('exit', () => {
  server.kill('SIGKILL');
  rmSync(folder, { recursive: true, maxRetries: 5 });
});

function send(method: string, key: string, ...options: string[]) {
  const output = execFileSync('curl', [
    ...['-s', '--noproxy', '*', '-X', method, '-w', '\t%{http_code}\t%header{etag}'],
    ...['--aws-sigv4', 'aws:amz:us-east-1:s3', '-u', `recorder:${password}`],
    ...['-H', 'x-amz-content-sha256: UNSIGNED-PAYLOAD', ...options],
    `http://${address}/bucket/${key}`,
  ]);
  const [body, status, etag] = String(output).split('\t') as [string, string, string];
  return { body, status: Number(status), etag };
}

/** Stores an object, and returns its shards in order. A small shard is the end of `xl.meta`. */
function store(key: string) {
  send('PUT', key, '-d', 'LOCKSTEP');
  return DRIVES.map((drive) => {
    const path = join(folder, `drive${drive}`, 'bucket', key);
    const meta = readFileSync(join(path, 'xl.meta'));
    const index = meta[meta.indexOf('EcIndex') + 'EcIndex'.length]!;
    return { path, index, bytes: meta.subarray(-2).toString('hex') };
  }).sort((a, b) => a.index - b.index);
}

function recordLoss(lost: readonly number[]) {
  const key = `lost-${lost.join('')}`;
  const shards = store(key);
  for (const index of lost) rmSync(shards[index]!.path, { recursive: true });
  const { status, body } = send('GET', key);
  const hex = shards.map(({ bytes }) => bytes).join(' ');
  return { shards: hex, lost, body: status === 200 ? body : null };
}

/** Each client reads the counter at its first turn, and writes it at its second. */
function recordRace(turns: string, isConditional: boolean) {
  const key = `${turns}-${isConditional}`;
  send('PUT', key, '-d', '00000000');
  const reads = new Map<string, ReturnType<typeof send>>();
  const responses = [...turns].map((client) => {
    const read = reads.get(client);
    if (!read) {
      reads.set(client, send('GET', key));
      return reads.get(client)!.etag.slice(1, 5);
    }
    const condition = isConditional ? ['-H', `If-Match: ${read.etag}`] : [];
    const next = String(Number(read.body) + 1).padStart(8, '0');
    return send('PUT', key, '-d', next, ...condition).status;
  });
  return { turns, isConditional, responses, counter: send('GET', key).body };
}

await sleep(8000);
if (send('PUT', '').status !== 200) throw new Error('MinIO has not started.');
const version = /RELEASE\S+|DEVELOPMENT\S+/.exec(String(execFileSync('minio', ['--version'])))![0];
const losses = Array.from({ length: 64 }, (_, bits) => DRIVES.filter((i) => bits & (1 << i)));
writeRecording(
  new URL('../recordings/minio-losses.json', import.meta.url),
  `MinIO ${version}`,
  losses.filter(({ length }) => length <= 3).map(recordLoss),
);
writeRecording(
  new URL('../recordings/minio-races.json', import.meta.url),
  `MinIO ${version}`,
  ['AABB', 'ABAB', 'ABBA', 'BAAB', 'BABA', 'BBAA'].flatMap((turns) =>
    [false, true].map((isConditional) => recordRace(turns, isConditional)),
  ),
);
