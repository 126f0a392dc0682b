import { expect, test } from 'vitest';
import { readText } from '#paste/read-text.ts';
import { getAllText } from '#paste/testing/signatures.ts';
import { loadGrammars, readAnyText } from './grammars.ts';

const read = async (...lines: string[]) => (await readAnyText(lines.join('\n'))).analysis!;

const DUPLICATE = 'ERROR:  duplicate key value violates unique constraint "users_email_key"';
const KILLED = 'LOG:  checkpointer process (PID 61) was terminated by signal 6: Aborted';
const etcd = (msg: string): string =>
  JSON.stringify({ level: 'warn', caller: 'etcdserver/server.go:1', msg });

test('a failed disk comes before the crash that it causes, and both before a routine error', async () => {
  const { kind, answer } = await read(
    DUPLICATE,
    'PANIC:  could not fsync file "base/16384/24576": Input/output error',
    KILLED,
  );
  expect(kind).toBeNull();
  expect(answer.facts.signatures).toEqual([
    'postgres-fsync-failed',
    'database-crash',
    'unique-violation',
  ]);
  expect(answer.summary).toContain('Input/output error');
});

test.each([
  [[DUPLICATE, KILLED], /crashed/],
  [['FATAL:  sorry, too many clients already', 'PANIC:  stuck spinlock detected'], /crashed/],
  [['IO error: /db/000012.ldb: Too many open files', 'Corruption: 2 missing files'], /missing/],
  [
    [
      'Result incomplete: Write stall',
      '2026/02/03-09:14:07.220118 7f31 Compaction error: Corruption: an unlisted reason',
    ],
    /reported an error/,
  ],
  [[etcd('x509: certificate signed by unknown authority'), etcd('walpb: crc mismatch')], /start/],
  [
    [etcd('rejected connection'), etcd('alarm CORRUPT raised by peer 8211f1d0f64f3269')],
    /wrong data/,
  ],
  [
    ['127.0.0.1:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE CORRUPT'],
    /wrong data/,
  ],
])('of %j, the crash or the damage leads', async (lines, verdict) => {
  expect((await read(...lines)).answer.verdict).toMatch(verdict);
});

// The first three are shortened from MySQL 9.6 and PostgreSQL 18.
test.each([
  "[ERROR] [MY-010584] [Repl] Replica SQL for channel '': Worker 1 failed executing transaction 'ea05:3' at source log binlog.000001, end_log_pos 774; Could not execute Write_rows event on table s.o; Duplicate entry '1' for key 'o.PRIMARY', Error_code: 1062; handler error HA_ERR_FOUND_DUPP_KEY",
  'Last_SQL_Error: Coordinator stopped because there were error(s) in the worker(s).',
  'ERROR:  conflict detected on relation "public.t": conflict=insert_exists',
  `${DUPLICATE}\nCONTEXT:  processing remote data for replication origin "pg_16395" during message type "INSERT"`,
  `${DUPLICATE}\nLOG:  background worker "logical replication worker" (PID 7) exited with exit code 1`,
  "Last_SQL_Error: Error 'Duplicate entry '7' for key 'PRIMARY'' on query. Default database: 'shop'. Query: 'INSERT INTO orders (id) VALUES (7)'",
  "Last_Error: Error 'Cannot add or update a child row: a foreign key constraint fails' on query.",
  "Slave SQL: Error 'Lock wait timeout exceeded; try restarting transaction' on query.",
])('a replica’s error gets no advice for an application: %s', async (text) => {
  const { answer } = await read(text);
  expect(answer.verdict).toMatch(/replica/);
  const inFigure = await readText(text, (await loadGrammars()).isolation!);
  for (const each of [answer, inFigure.answer])
    expect(getAllText(each)).not.toMatch(/ON CONFLICT|retry|Commit the referenced row/i);
});

test('a replica’s status without an error hides nothing', async () => {
  const { answer } = await read('Last_SQL_Error: ', DUPLICATE);
  expect(answer.facts.signatures).toEqual(['unique-violation']);
});

test.each([
  [
    'ProvisionedThroughputExceededException',
    'The level of configured provisioned throughput for the table was exceeded.',
    'throughput-exceeded',
  ],
  [
    'ThrottlingException',
    'Throughput exceeds the current capacity of your table or index.',
    'dynamodb-hot-partition',
  ],
])('DynamoDB’s own reason outranks boto3’s %s', async (name, reason, id) => {
  const { answer } = await read(
    `botocore.exceptions.ClientError: An error occurred (${name}) when calling the PutItem operation (reached max retries: 9): ${reason}`,
  );
  expect(answer.facts.signatures).toEqual([id]);
});

test.each([
  'rocksdb.stall.micros COUNT : 48210773',
  'rocksdb.db.write.stall P50 : 900.0 P95 : 1100.0 P99 : 1200.0 P100 : 1300.0 COUNT : 52 SUM : 47000',
])('RocksDB’s “%s” rules out a verdict of no stalls', async (ticker) => {
  const quiet = 'Cumulative stall: 00:00:0.000 H:M:S, 0.0 percent';
  expect((await read(quiet, 'rocksdb.stall.micros COUNT : 0')).answer.isClear).toBe(true);
  expect((await read(quiet, ticker)).answer.verdict).toBeUndefined();
});
