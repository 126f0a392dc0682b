import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'databases',
    comparisonFiles: ['postgresql', 'mariadb', 'mysql', 'sqlite', 'duckdb'],
    figures: [
      'Doctors',
      'Sessions',
      'Interleavings',
      'Simulator',
      'Orders',
      'Consoles',
      'Break',
      'Yours',
    ],
    summary:
      'simulated schedules give the same results as in their real database: PostgreSQL, MariaDB, MySQL, SQLite or DuckDB',
    title: 'Transaction schedules: five databases and our simulation',
    method:
      'About thirty pairs of small transactions were sent to each database from separate sessions, statement by statement, in every interleaving and at every isolation level. Our simulation runs the same interleavings, and must produce the same results, lock waits, errors and final rows. One case is shown for each database.',
    referenceHeading: 'What the database did',
    engineHeading: 'What our simulation does',
    command: 'npx vitest run src/topics/isolation/engine/recorded.test.ts',
  },
];
