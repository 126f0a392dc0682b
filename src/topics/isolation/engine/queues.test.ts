import { expect, test } from 'vitest';
import { createInitialState, formatFinalRows, runInterleaving } from './scheduler.ts';

/** Transactions for which MariaDB and MySQL choose different deadlock victims. */
const LONG_FORK = [
  ['set a = 101', 'commit'],
  ['set b = 102', 'commit'],
  ['read a', 'read b', 'commit'],
  ['read b', 'read a', 'commit'],
];

/**
 * Traces and final rows from real databases, for concurrent deletes and lock queues of three.
 * Random runs found these cases.
 */
const OBSERVED_RUNS: readonly (readonly [
  place: string,
  order: string,
  txns: readonly (readonly string[])[],
  seen: string,
])[] = [
  [
    'postgresql-15 read-committed',
    '1332231322',
    [
      ['delete where v < 51', 'commit'],
      ['find v > 15 for share', 'add e 101', 'set d = 102', 'commit'],
      ['add where v > 12 103', 'add a 104', 'insert e = 105', 'commit'],
    ],
    '1 3~ 2~ 1 3 2=none 3 2 3 3 2 2 | e:105',
  ],
  [
    'postgresql-15 read-committed',
    '3112322',
    [
      ['insert a = 101', 'commit'],
      ['read a, a for update', 'delete d', 'commit'],
      ['delete a', 'commit'],
    ],
    '3 1~ 2~ 3 1 2=none 1 2 2 | a:101 b:20 c:30',
  ],
  [
    'postgresql-15 repeatable-read',
    '3112322',
    [
      ['insert a = 101', 'commit'],
      ['read a, a for update', 'delete d', 'commit'],
      ['delete a', 'commit'],
    ],
    '3 1~ 2~ 3 1 2!serialize 1 | a:101 b:20 c:30',
  ],
  [
    'mariadb-10.11 read-committed',
    '22323112',
    [
      ['delete where v < 40', 'commit'],
      ['add where v > 11 101', 'delete where v < 42', 'find v > 91 for share', 'commit'],
      ['delete where v < 28', 'commit'],
    ],
    '2 2 3~ 2=b:121,c:131 1~ 2 3 3 1 1 | b:121 c:131',
  ],
  [
    'mariadb-10.11 read-committed',
    '1332231322',
    [
      ['delete where v < 51', 'commit'],
      ['find v > 15 for share', 'add e 101', 'set d = 102', 'commit'],
      ['add where v > 12 103', 'add a 104', 'insert e = 105', 'commit'],
    ],
    '1 3~ 2~ 1 3 2=none 3 2 3 3 2 2 | e:105',
  ],
  [
    'mariadb-10.11 read-committed',
    '232312313',
    [
      ['set e = 101', 'commit'],
      ['read b, b', 'insert a = 102', 'commit'],
      ['delete where v < 18', 'set a = 103', 'set c = 104', 'commit'],
    ],
    '2=20 3 2~ 3 1 3 1 3 2 2 | a:102 b:20 c:104',
  ],
  [
    'mariadb-10.11 read-committed',
    '312321332',
    [
      ['delete where v < 42', 'commit'],
      ['set a = 101', 'set c = 102', 'commit'],
      ['read a, e', 'add d 103', 'delete where v < 54', 'rollback'],
    ],
    '3=10,none 1 2~ 3 1 2 2 3 3 2 | ',
  ],
  [
    'mariadb-10.11 read-committed',
    '2312321323',
    [
      ['set b = 101', 'rollback'],
      ['find v > 110', 'delete b', 'set b = 102', 'commit'],
      ['add where v > 31 103', 'add c 104', 'add where v > 10 105', 'commit'],
    ],
    '2=none 3 1 2~ 3 1 2 2 3~ 2 3 3 | a:10 c:239',
  ],
  [
    'mariadb-10.11 read-committed',
    '22213123313',
    [
      ['set c = 101', 'set b = 102', 'commit'],
      ['delete where v < 52', 'find v > 106 for share', 'read e, b for update', 'commit'],
      ['read c, e for share', 'delete a', 'read c, a', 'commit'],
    ],
    '2 2=none 2=none,none 1~ 3~ 2 1 1 1 3=none,none 3 3=none,none 3 | ',
  ],
  [
    'mariadb-10.11 read-committed',
    '12313213321',
    [
      ['delete where v < 25', 'read d for share', 'add c 101', 'commit'],
      ['set a = 102', 'set e = 103', 'commit'],
      ['delete where v < 58', 'set d = 104', 'find v > 20 for update', 'commit'],
    ],
    '1 2~ 3~ 1=none 1 1 2 2 2 3 3 3=c:131 3 | c:131',
  ],
  [
    'mariadb-10.11 read-committed',
    '23221321113',
    [
      ['set e = 101', 'set e = 102', 'insert a = 103', 'commit'],
      ['set e = 104', 'add where v > 80 105', 'add where v > 23 106', 'commit'],
      ['insert e = 107', 'insert c = 108', 'commit'],
    ],
    '2 3 2 2 1~ 3~ 2 1 3!duplicate 1 1!duplicate | a:10 b:20 c:136',
  ],
  [
    'mariadb-10.11 repeatable-read',
    '232313231',
    [
      ['set a = 101', 'commit'],
      ['delete where v < 51', 'read e for update', 'commit'],
      ['insert e = 102', 'read e for share', 'set b = 103', 'commit'],
    ],
    '2 3~ 2=none 1~ 2 3 1 3=102 3 3 1 | e:102',
  ],
  [
    'mariadb-10.11 repeatable-read',
    '3112322',
    [
      ['insert a = 101', 'commit'],
      ['read a, a for update', 'delete d', 'commit'],
      ['delete a', 'commit'],
    ],
    '3 1~ 2~ 2!deadlock 3 1 1 | a:101 b:20 c:30',
  ],
  [
    'mariadb-10.11 serializable',
    '132123212',
    [
      ['read b, c', 'set a = 101', 'commit'],
      ['add where v > 64 102', 'set a = 103', 'read a, d for update', 'commit'],
      ['add where v > 89 104', 'commit'],
    ],
    '1=20,30 3~ 2~ 2!deadlock 3!deadlock 1 1 | a:101 b:20 c:30',
  ],
  [
    'mariadb-10.11 serializable',
    '1323211',
    [
      ['find v < 107 for share', 'delete where v < 18', 'rollback'],
      ['delete a', 'rollback'],
      ['set c = 101', 'commit'],
    ],
    '1=a:10,b:20,c:30 3~ 2~ 2!deadlock 3!deadlock 1 1 | a:10 b:20 c:30',
  ],
  [
    'mariadb-10.11 read-uncommitted',
    '3112322',
    [
      ['insert a = 101', 'commit'],
      ['read a, a for update', 'delete d', 'commit'],
      ['delete a', 'commit'],
    ],
    '3 1~ 2~ 2!deadlock 3 1 1 | a:101 b:20 c:30',
  ],
  [
    'duckdb-1.5 snapshot',
    '23131323',
    [
      ['add where v > 102 101', 'commit'],
      ['set b = 102', 'commit'],
      ['delete e', 'delete c', 'delete where v < 48', 'commit'],
    ],
    '2 3 1 3 1 3 2 3 | ',
  ],
  [
    'duckdb-1.5 snapshot',
    '122121',
    [
      ['delete where v < 32', 'add a 101', 'commit'],
      ['set b = 102', 'delete b', 'commit'],
    ],
    '1 2 2!conflict 1 1 | ',
  ],
  [
    'duckdb-1.5 snapshot',
    '2221211',
    [
      ['set b = 101', 'delete b', 'commit'],
      ['read b, e', 'delete b', 'read d', 'commit'],
    ],
    '2=20,none 2 2=none 1 2 1!conflict | a:10 c:30',
  ],
  [
    'duckdb-1.5 snapshot',
    '211233132132',
    [
      ['delete d', 'insert d = 101', 'set d = 102', 'commit'],
      ['find v < 41', 'set b = 103', 'add a 104', 'commit'],
      ['insert d = 105', 'read a, c', 'delete where v < 31', 'commit'],
    ],
    '2=a:10,b:20,c:30 1 1 2 3 3=10,30 1 3 2 1 3!duplicate 2 | a:114 b:103 c:30 d:102',
  ],
  [
    'duckdb-1.5 snapshot',
    '313123321',
    [
      ['add where v > 27 101', 'set c = 102', 'commit'],
      ['read a', 'commit'],
      ['delete where v < 57', 'find v < 79', 'delete a', 'commit'],
    ],
    '3 1 3=none 1 2=10 3 3 2 1 | ',
  ],
  [
    'duckdb-1.5 snapshot',
    '31321322131',
    [
      ['add c 101', 'delete where v < 29', 'find v > 94', 'commit'],
      ['set a = 102', 'add where v > 76 103', 'commit'],
      ['delete where v < 44', 'insert a = 104', 'add where v > 45 105', 'commit'],
    ],
    '3 1 3 2 1!conflict 3 2 2 3 | a:209',
  ],
  [
    'mariadb-10.11 serializable',
    '13221321313',
    [
      ['find v < 56', 'delete where v < 50', 'find v < 91', 'commit'],
      ['read a, e for share', 'delete where v < 13', 'commit'],
      ['find v > 57', 'read c, b', 'delete where v < 41', 'commit'],
    ],
    '1=a:10,b:20,c:30 3=none 2=10,none 2~ 1~ 3=20,30 1!deadlock 3!deadlock 2 2 | b:20 c:30',
  ],
  [
    'mariadb-10.11 serializable',
    '212131331',
    [
      ['set d = 101', 'read d, b', 'set b = 102', 'commit'],
      ['insert b = 103', 'commit'],
      ['find v > 63 for share', 'read d, b for update', 'commit'],
    ],
    '2!duplicate 1 1=20,none 3=none 1~ 3!deadlock 1 1 | a:10 b:102 c:30',
  ],
  [
    'mariadb-10.11 repeatable-read',
    '12112',
    [
      ['delete c', 'insert bb = 101', 'commit'],
      ['insert c = 102', 'commit'],
    ],
    '1 2~ 1 1 2 2 | a:10 b:20 bb:101 c:102',
  ],
  [
    'mariadb-10.11 serializable',
    '314234134',
    LONG_FORK,
    '3=10 1~ 4=20 2~ 3~ 1!deadlock 4=10 4 2 | a:10 b:20 c:30',
  ],
  [
    'mysql-9 serializable',
    '314234134',
    LONG_FORK,
    '3=10 1~ 4=20 2~ 3~ 2!deadlock 4~ 3=20 3 1 1 4=101 4 | a:101 b:20 c:30',
  ],
];

test.each(OBSERVED_RUNS)('%s, %s', (systemAndLevel, order, txns, expected) => {
  const [system, level] = systemAndLevel.split(' ');
  const start = createInitialState({
    start: { a: 10, b: 20, c: 30 },
    txns,
    system: system!,
    level: level!,
  });
  const { trace, state } = runInterleaving(
    start,
    [...order].map((digit) => Number(digit) - 1),
  );
  expect(`${trace.join(' ')} | ${formatFinalRows(state)}`).toBe(expected);
});
