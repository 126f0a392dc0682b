/** Records a table's pages in PostgreSQL 18 and in Linux's page cache. Run it with Node, as root. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { release } from 'node:os';
import { basename, join } from 'node:path';
import postgres, { type Sql } from 'postgres';
import { writeRecording } from '#core/testing/recorder.ts';
import {
  createHome,
  findFreePort,
  LOOPBACK,
  retryUntilReady,
} from '#core/testing/servers/servers.ts';
import { IO_MODES, type IoMode, TABLE_PAGES } from '../../page-cache.ts';

const PAGE_BYTES = 8192;
const SECTOR_BYTES = 512;

const prefix = process.argv[2];
if (!prefix) throw new Error('Pass the directory in which PostgreSQL 18 is installed.');
const [initdb, program] = [join(prefix, 'bin/initdb'), join(prefix, 'bin/postgres')];
const { folder, uid, gid } = createHome('postgres');
const [data, image, mountPoint] = ['data', 'image', 'mount'].map((name) => join(folder, name)) as [
  string,
  string,
  string,
];
const run = (command: string, ...args: string[]): string =>
  execFileSync(command, args, { encoding: 'utf8' }).trim();

/** Starts the server with these settings, passes a session to `use`, and stops the server. */
async function withServer<Result>(settings: readonly string[], use: (sql: Sql) => Promise<Result>) {
  const port = await findFreePort();
  const all = [
    `listen_addresses=${LOOPBACK}`,
    'unix_socket_directories=',
    'autovacuum=off',
    'io_method=sync',
    ...settings,
  ];
  const args = ['-D', data, '-p', String(port), ...all.flatMap((each) => ['-c', each])];
  const server = spawn(program, args, { uid, gid, cwd: folder, stdio: 'ignore' });
  const exit = once(server, 'exit');
  const sql = postgres({ host: LOOPBACK, port, user: 'postgres', max: 1, backoff: () => 0 });
  try {
    await retryUntilReady(() => sql`SELECT 1`);
    return await use(sql);
  } finally {
    await sql.end({ timeout: 0 });
    server.kill('SIGINT');
    await exit;
  }
}

/** Reads the table's pages twice in order, and lists the state of both caches after each read. */
async function readTwice(sql: Sql, io: IoMode, device: string) {
  const { file, node } = (
    await sql`SELECT pg_relation_filepath('t') file, pg_relation_filenode('t') node`
  )[0]!;
  const path = join(data, file);
  const countDiskPages = () =>
    (Number(
      readFileSync(`/sys/block/${basename(device)}/stat`, 'utf8')
        .trim()
        .split(/\s+/)[2],
    ) *
      SECTOR_BYTES) /
    PAGE_BYTES;
  const listPool = async () =>
    (
      await sql`SELECT relblocknumber + 1 page FROM pg_buffercache WHERE relfilenode = ${node} ORDER BY 1`
    ).map(({ page }) => `p${page}`);
  async function countMisses(page: number): Promise<number> {
    const rows = await sql.unsafe(
      `EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) SELECT 1 FROM t WHERE ctid = '(${page},1)'`,
    );
    return rows[0]!['QUERY PLAN'][0].Plan['Shared Read Blocks'];
  }
  // The first run of a query reads catalogue pages. Both caches are emptied after it.
  await sql`SET enable_seqscan = off`;
  for (let i = 0; i < 10; i++) await Promise.all([countMisses(0), listPool()]);
  await sql`SELECT pg_buffercache_evict_all()`;
  run('dd', `if=${path}`, 'iflag=nocache', 'count=0', 'status=none');

  const start = countDiskPages();
  const reads = [];
  let misses = 0;
  for (const page of [...TABLE_PAGES.keys(), ...TABLE_PAGES.keys()]) {
    misses += await countMisses(page);
    const cached =
      Number(run('fincore', '--bytes', '--noheadings', '--output=RES', path)) / PAGE_BYTES;
    reads.push({
      io,
      misses,
      diskReads: countDiskPages() - start,
      cached,
      pool: (await listPool()).join(' '),
    });
  }
  return reads;
}

// Only the table is on this device, so the device's counter shows the reads of the table alone.
run('truncate', '--size=64M', image);
run('mkfs.ext4', '-q', '-b', '4096', '-E', 'lazy_itable_init=0', image);
const device = run('losetup', '--find', '--show', image);
const readAhead = run('blockdev', '--getra', device);
try {
  run('blockdev', '--setra', '0', device);
  mkdirSync(mountPoint);
  run('mount', device, mountPoint);
  try {
    const tablespace = join(mountPoint, 'tablespace');
    mkdirSync(tablespace);
    chownSync(tablespace, uid, gid);
    execFileSync(initdb, ['-D', data, '-U', 'postgres', '--auth=trust', '--no-sync'], {
      uid,
      gid,
      cwd: folder,
    });
    await withServer([], async (sql) => {
      await sql`CREATE EXTENSION pg_buffercache`;
      await sql.unsafe(`CREATE TABLESPACE own LOCATION '${tablespace}'`);
      await sql.unsafe(
        `CREATE TABLE t TABLESPACE own AS SELECT repeat('x', 1000) FROM generate_series(1, ${7 * TABLE_PAGES.length})`,
      );
      await sql`VACUUM (FREEZE, ANALYZE) t`;
    });
    const runs = [];
    for (const io of IO_MODES) {
      const settings = ['shared_buffers=128kB', `debug_io_direct=${io === 'direct' ? 'data' : ''}`];
      runs.push(...(await withServer(settings, (sql) => readTwice(sql, io, device))));
    }
    const version = `${run(program, '--version')}, Linux ${release().split('-')[0]}`;
    writeRecording(new URL('../recordings/page-cache.json', import.meta.url), version, runs);
  } finally {
    run('umount', mountPoint);
  }
} finally {
  run('blockdev', '--setra', readAhead, device);
  run('losetup', '--detach', device);
  rmSync(folder, { recursive: true });
}
