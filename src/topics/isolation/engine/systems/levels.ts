import type { AbortReason } from '../state.ts';

/** Behaviour of one isolation level. The rest is in the system's `ConcurrencyControl`. */
export interface LevelRules {
  /** Lifetime of the snapshot for plain reads; `none` allows dirty reads. */
  readonly snapshot: 'none' | 'statement' | 'transaction';
  /**
   * Reaction when a row to be written has changed since the snapshot: use the newest version, or
   * abort.
   */
  readonly onNewerVersion: 'newest' | 'abort';
  /** Whether plain reads take shared row locks. */
  readonly usesLockingReads?: true;
  /** Whether locks also block inserts into the gaps between scanned rows. */
  readonly usesGapLocks?: true;
  /** Whether serializable snapshot isolation tracks reads and aborts on dangerous structures. */
  readonly usesSsi?: true;
  /** Point at which a transaction takes the database's single write lock (SQLite). */
  readonly writerLockFrom?: 'start' | 'first write';
}

export interface IsolationLevel {
  readonly id: string;
  readonly title: string;
  readonly rules: LevelRules;
}

export interface SystemInfo {
  readonly id: 'postgresql-15' | 'mariadb-10.11' | 'mysql-9' | 'sqlite-3' | 'duckdb-1.5';
  readonly title: string;
  /** Whether strings are compared case-insensitively. */
  readonly ignoresCase?: true;
  /** Whether an assignment of an UPDATE sees the earlier ones. */
  readonly assignsInOrder?: true;
  /** Whether `greatest` and `least` return NULL for a NULL argument, instead of ignoring it. */
  readonly propagatesNull?: true;
  /** Errors that fail only their statement. Any other aborts the transaction. */
  readonly statementErrors?: readonly AbortReason[];
  /** Features that the system lacks or that are not modelled. */
  readonly unsupported: readonly ('row locks' | 'table locks' | 'named locks')[];
  readonly levels: readonly IsolationLevel[];
  /** ID of the level of a transaction that sets none. */
  readonly defaultLevel: string;
}

const defineLevel = (id: string, title: string, rules: LevelRules): IsolationLevel => ({
  id,
  title,
  rules,
});

/** The levels that MariaDB and MySQL share. */
const INNODB_LEVELS: readonly IsolationLevel[] = [
  defineLevel('read-uncommitted', 'Read uncommitted', {
    snapshot: 'none',
    onNewerVersion: 'newest',
  }),
  defineLevel('read-committed', 'Read committed', {
    snapshot: 'statement',
    onNewerVersion: 'newest',
  }),
  defineLevel('repeatable-read', 'Repeatable read', {
    snapshot: 'transaction',
    onNewerVersion: 'newest',
    usesGapLocks: true,
  }),
  defineLevel('serializable', 'Serializable', {
    snapshot: 'transaction',
    onNewerVersion: 'newest',
    usesGapLocks: true,
    usesLockingReads: true,
  }),
];

const INNODB_TRAITS = {
  defaultLevel: 'repeatable-read',
  ignoresCase: true,
  assignsInOrder: true,
  propagatesNull: true,
  statementErrors: ['duplicate', 'locked'],
  unsupported: ['table locks', 'named locks'],
} as const;

export const SYSTEMS: readonly SystemInfo[] = [
  {
    id: 'postgresql-15',
    title: 'PostgreSQL 15',
    defaultLevel: 'read-committed',
    unsupported: [],
    levels: [
      defineLevel('read-committed', 'Read committed', {
        snapshot: 'statement',
        onNewerVersion: 'newest',
      }),
      defineLevel('repeatable-read', 'Repeatable read', {
        snapshot: 'transaction',
        onNewerVersion: 'abort',
      }),
      defineLevel('serializable', 'Serializable', {
        snapshot: 'transaction',
        onNewerVersion: 'abort',
        usesSsi: true,
      }),
    ],
  },
  {
    id: 'mariadb-10.11',
    title: 'MariaDB 10.11',
    ...INNODB_TRAITS,
    levels: [
      ...INNODB_LEVELS.slice(0, 3),
      defineLevel('repeatable-read-snapshot', 'Repeatable read with innodb_snapshot_isolation', {
        snapshot: 'transaction',
        onNewerVersion: 'abort',
        usesGapLocks: true,
      }),
      ...INNODB_LEVELS.slice(3),
    ],
  },
  {
    // 8.0 and 8.4 gave the same runs as 9.6.
    id: 'mysql-9',
    title: 'MySQL 9',
    ...INNODB_TRAITS,
    levels: INNODB_LEVELS,
  },
  {
    // SQLite is modelled in WAL mode.
    id: 'sqlite-3',
    title: 'SQLite 3',
    defaultLevel: 'deferred',
    statementErrors: ['duplicate', 'stale'],
    unsupported: ['row locks', 'table locks', 'named locks'],
    levels: [
      defineLevel('deferred', 'BEGIN', {
        snapshot: 'transaction',
        onNewerVersion: 'abort',
        writerLockFrom: 'first write',
      }),
      defineLevel('immediate', 'BEGIN IMMEDIATE', {
        snapshot: 'transaction',
        onNewerVersion: 'abort',
        writerLockFrom: 'start',
      }),
    ],
  },
  {
    id: 'duckdb-1.5',
    title: 'DuckDB 1.5',
    defaultLevel: 'snapshot',
    unsupported: ['row locks', 'table locks', 'named locks'],
    levels: [
      defineLevel('snapshot', 'Its only level', {
        snapshot: 'transaction',
        onNewerVersion: 'abort',
      }),
    ],
  },
];

export const findSystem = (id: string): SystemInfo | undefined => SYSTEMS.find((s) => s.id === id);

/**
 * Returns the rules of one transaction's level. Throws on an unknown level; configurations are
 * validated earlier.
 */
export function getLevelRules(
  { system, levels }: { readonly system: string; readonly levels: readonly string[] },
  txn: number,
): LevelRules {
  const found = findSystem(system)?.levels.find(({ id }) => id === levels[txn]);
  if (!found) throw new Error(`There is no level ${levels[txn]} of ${system}.`);
  return found.rules;
}
