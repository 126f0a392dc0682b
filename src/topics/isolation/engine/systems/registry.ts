import type { StateDraft } from '../state.ts';
import type { ConcurrencyControl } from './concurrency-control.ts';
import { duckdb } from './duckdb.ts';
import { innodb } from './innodb.ts';
import type { SystemInfo } from './levels.ts';
import { postgresql } from './postgresql.ts';
import { sqlite } from './sqlite.ts';

const CONCURRENCY_CONTROLS: Readonly<Record<SystemInfo['id'], ConcurrencyControl>> = {
  'postgresql-15': postgresql,
  'mariadb-10.11': innodb,
  'mysql-9': innodb,
  'sqlite-3': sqlite,
  'duckdb-1.5': duckdb,
};

export const getConcurrencyControl = ({ system }: StateDraft): ConcurrencyControl =>
  CONCURRENCY_CONTROLS[system as SystemInfo['id']];
