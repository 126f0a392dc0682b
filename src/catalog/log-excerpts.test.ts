import { describe, expect, test } from 'vitest';
import type { Answer } from '#paste/reading.ts';
import { hasFinding } from '#paste/signatures.ts';
import { getAllText } from '#paste/testing/signatures.ts';
import { readAnyText } from './grammars.ts';

const read = async (...lines: readonly string[]): Promise<Answer> =>
  (await readAnyText(lines.join('\n'))).analysis!.answer;

const MEMBER = '3b7e91c04d5a6f28';
const PEER = 'c2d40a8e17f9b653';
const ETCD = '2026-05-11 08:00:02.120044 W | etcdserver: ';
const RAFT = 'raft2026/05/11 08:00:02 INFO: ';
const COTURN = '7: session 001000000000000009: realm <example.net> user <kim>: ';
const LEVELDB = '2026/05/11-08:00:02.120044 7f11aa0fd6c0 ';
const ROCKSDB = `${LEVELDB}[db/db_impl.cc:900] [default] `;
const GOLEVELDB = '08:00:02.120044 ';
const OTHER_PREFIXES = ['', 'May 11 08:00:02 node3 run.sh[812]: ', '<4>08:00 app/main -- '];

/** Messages that only one kind of system prints, each with its usual prefix. */
const MESSAGES: readonly (readonly [prefix: string, message: string])[] = [
  [ETCD, 'failed to send out heartbeat on time (exceeded the 100ms timeout for 1.3s)'],
  [ETCD, 'sync duration of 2.5s, expected less than 1s'],
  [ETCD, 'slow fdatasync'],
  [ETCD, 'apply request took too long'],
  [ETCD, 'read-only range request "key:a" with result "size:5" took too long (1.9s) to execute'],
  [ETCD, `request cluster ID mismatch (got ${PEER} want ${MEMBER})`],
  [ETCD, `the clock difference against peer ${PEER} is too high [4.2s > 1s]`],
  [ETCD, 'prober found high clock drift'],
  [ETCD, 'prober detected unhealthy status'],
  [ETCD, `health check for peer ${PEER} could not connect: dial tcp 192.0.2.8:2380: i/o timeout`],
  [ETCD, `lost the TCP streaming connection with peer ${PEER} (stream Message reader)`],
  [ETCD, `peer ${PEER} became inactive`],
  [ETCD, `raft.node: ${MEMBER} lost leader ${PEER} at term 9`],
  [ETCD, `${MEMBER} is starting a new election at term 9`],
  [ETCD, `${MEMBER} became pre-candidate at term 9`],
  [ETCD, `alarm NOSPACE raised by peer ${PEER}`],
  [ETCD, 'tocommit(90) is out of range [lastIndex(4)]'],
  [ETCD, 'the member has been permanently removed from the cluster'],
  [COTURN, 'incoming packet CHANNEL_BIND processed, error 403: Forbidden IP'],
  [COTURN, 'incoming packet REFRESH processed, error 437: Invalid allocation'],
  [COTURN, 'A peer IP 10.1.2.3 denied in the range: 10.0.0.0-10.255.255.255'],
  [LEVELDB, 'Too many L0 files; waiting...'],
  [LEVELDB, 'Compaction error: IO error: /db/000731.ldb: Too many open files'],
  [LEVELDB, 'Compaction error: IO error: /db/000731.ldb: No space left on device'],
  [LEVELDB, 'Compaction error: IO error: /db/MANIFEST-000004: Input/output error'],
  [ROCKSDB, 'IO error: While open a file for appending: /db/000731.sst: Too many open files'],
  [ROCKSDB, 'Stopping writes because we have 36 level-0 files'],
  [ROCKSDB, '[JOB 8] Compacting 27@0 + 5@1 files to L1, score 6.75'],
  [GOLEVELDB, 'db@write was delayed N·40 T·12.5s'],
];

test.each(MESSAGES)('%s%s keeps its diagnosis with any prefix', async (prefix, message) => {
  const usual = await readAnyText(prefix + message);
  expect(usual.analysis?.kind).toBeTruthy();
  expect(hasFinding(usual.analysis!.answer)).toBe(true);
  for (const other of OTHER_PREFIXES) {
    const { analysis, pages } = await readAnyText(other + message);
    expect(analysis?.answer.verdict, other).toBe(usual.analysis!.answer.verdict);
    expect(pages[0]).toBe(usual.pages[0]);
    expect(JSON.stringify(analysis!.answer)).not.toMatch(/undefined|NaN/);
  }
});

test.each([
  'cp: error writing a.iso: No space left on device',
  'IO error: /var/log/20260511.log: Too many open files',
  'the checkout request took too long (3s)',
  'rejected connection from 192.0.2.9',
  'smoke alarm raised in hall 2',
  `level=info msg="${MEMBER} is starting a new election at term 9" module=raft`,
  'peer 12 became inactive',
  '3 is starting a new election at term 9',
  '{"level":"info","caller":"shop/main.go:12","msg":"started"}',
])('%s is attributed to no system', async (text) => {
  expect((await readAnyText(text)).kinds).toEqual([]);
});

test.each([
  ['{"level":"info","caller":"etcdserver/server.go:9","msg":"saved snapshot"}', /endpoint status/],
  [`${RAFT}${MEMBER} became follower at term 4`, /endpoint status/],
  [`${COTURN}incoming packet BINDING processed, success`, /ALLOCATE/],
  ['7: IPv4. tcp or tls connected to: 192.0.2.7:40100', /ALLOCATE/],
])('the routine line %s gets a request for the lines that matter', async (line, request) => {
  const { verdict, missing } = await read(line);
  expect(verdict).toBeUndefined();
  expect(missing.join()).toMatch(request);
});

describe('etcd', () => {
  const election = (term: number): string =>
    `${RAFT}${MEMBER} is starting a new election at term ${term}`;
  const elected = `${RAFT}raft.node: ${MEMBER} elected leader ${PEER} at term 2`;

  test('an election is open until a later term has a leader', async () => {
    expect((await read(elected, election(2))).verdict).toMatch(/no leader/);
    expect((await read(elected, `${RAFT}${MEMBER} became follower at term 3`)).verdict).toMatch(
      /no leader/,
    );
    expect((await read(elected, election(1))).verdict).not.toMatch(/no leader/);
  });

  test('a first election has lost no leader', async () => {
    expect((await read(election(1), elected)).summary).not.toMatch(/lost/);
  });

  test('an unknown warning is still searched for', async () => {
    const { unknownError } = await readAnyText(`${RAFT}ready\n${ETCD}failed to polish the lease`);
    expect(unknownError?.line).toBe(2);
  });

  test('the fsync metric gets its threshold', async () => {
    const answer = await read('etcd_disk_wal_fsync_duration_seconds_bucket{le="0.008"} 7');
    expect(getAllText(answer)).toMatch(/99%.*10 ms/);
  });
});

describe('NAT', () => {
  const GRANT = `${COTURN}incoming packet ALLOCATE processed, success`;
  const own = 'candidate:1 1 udp 2122260223 192.168.1.5 40001 typ host';
  const peer = (protocol: string): string =>
    `candidate:2 1 ${protocol} 2122260223 198.51.100.8 443 typ host`;

  test.each([
    ['7: IPv4. tcp or tls connected to: 192.0.2.7:40100', GRANT],
    ['7: Global turn allocation count incremented, now 1', GRANT],
  ])('the routine line %s withholds no verdict', async (routine, text) => {
    expect((await read(routine, text)).verdict).toBe((await read(text)).verdict);
  });

  test('the peer’s symmetric NAT is not taken for this host’s', async () => {
    const lines = [5001, 6002].map(
      (port) =>
        `remote: candidate:3 1 udp 9 203.0.113.4 ${port} typ srflx raddr 10.0.0.2 rport 4000`,
    );
    expect((await read(...lines)).verdict).toMatch(/peer.*symmetric/);
  });

  test('challenges without their prefix are not failed logins', async () => {
    const challenge = 'incoming packet message processed, error 401: Unauthorized';
    expect(hasFinding(await read(challenge, challenge))).toBe(false);
  });

  test('missing UDP responses are not blamed on the network alone', async () => {
    const answer = await read('* UDP: false', '* Nearest DERP: Tokyo');
    expect(answer.verdict).not.toMatch(/network/);
    expect(getAllText(answer)).toMatch(/VPN/);
  });

  test.each([': ', ':\n', ' candidates:\n'])('local and remote%j are two peers', async (gap) => {
    const readPair = (protocol: string): Promise<Answer> =>
      read(`Local${gap}${own}`, `Remote${gap}${peer(protocol)}`);
    expect((await readPair('tcp')).summary).toMatch(/UDP.*TCP/);
    expect((await readPair('udp')).verdict).toBe((await read(own)).verdict);
  });
});

test('the inputs of a compaction show a backlog from 20 files of level 0', async () => {
  const readInputs = (inputs: string): Promise<Answer> =>
    read(`${ROCKSDB}[JOB 8] Compacting ${inputs} files to L2, score 1.10`);
  expect((await readInputs('20@0')).summary).toContain('20 files');
  for (const inputs of ['19@0 + 40@1', '40@1'])
    expect((await readInputs(inputs)).facts.backlog).toBeUndefined();
});

test('a log above the limit of its kind says that only its errors were looked up', async () => {
  const log = `${COTURN}incoming packet ALLOCATE processed, success\nICE connection failed\n`;
  const padding = `${'\n'.repeat(10)}${'. '.repeat(3e6)}`;
  expect((await read(log + padding)).summary).toMatch(/6 MB.*5 MB/);
  expect((await read(log)).summary).not.toContain('MB');
});
