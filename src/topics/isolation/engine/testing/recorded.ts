import { loadRecording } from '#core/testing/recorded.ts';
import { CASES } from '../cases.ts';
import { type Config, createInitialState, runInterleaving } from '../scheduler.ts';
import { createOutcomeChecker } from '../serializability.ts';
import type { SystemInfo } from '../systems/levels.ts';

/**
 * One interleaving on a real database: its order, trace tokens, final rows and serializability
 * verdict.
 */
export type RecordedRun = readonly [order: string, trace: string, left: string, verdict: string];

export interface Recording {
  readonly system: string;
  readonly version: string;
  readonly cases: Readonly<Record<string, readonly RecordedRun[]>>;
}

/** Isolation level of each recording, by system and file name. */
export const LEVEL_BY_FILE: Readonly<Record<SystemInfo['id'], Readonly<Record<string, string>>>> = {
  'postgresql-15': {
    'pg-rc': 'read-committed',
    'pg-rr': 'repeatable-read',
    'pg-ser': 'serializable',
  },
  'mariadb-10.11': {
    'my-ru': 'read-uncommitted',
    'my-rc': 'read-committed',
    'my-rr': 'repeatable-read',
    'my-si': 'repeatable-read-snapshot',
    'my-ser': 'serializable',
  },
  'mysql-9': {
    'mysql-ru': 'read-uncommitted',
    'mysql-rc': 'read-committed',
    'mysql-rr': 'repeatable-read',
    'mysql-ser': 'serializable',
  },
  'sqlite-3': { 'lite-wal': 'deferred', 'lite-wal-imm': 'immediate' },
  'duckdb-1.5': { duck: 'snapshot' },
};

export const loadRuns = (file: string): Recording =>
  loadRecording(new URL(`recordings/${file}.json.gz`, import.meta.url));

export function createCaseConfig(id: string, system: string, level: string): Config {
  const { start, txns } = CASES.find((each) => each.id === id)!;
  return { start, txns, system, level };
}

/**
 * Returns a function that runs an interleaving in the engine and reports it in the recordings'
 * format.
 */
export function createReplayer(config: Config): (order: string) => RecordedRun {
  const check = createOutcomeChecker(config);
  const start = createInitialState(config);
  return (order) => {
    const run = runInterleaving(
      start,
      [...order].map((digit) => Number(digit) - 1),
    );
    const { trace, left, verdict } = check(run, order);
    return [order, trace.join(' '), left, [verdict].flat().join('/')];
  };
}
