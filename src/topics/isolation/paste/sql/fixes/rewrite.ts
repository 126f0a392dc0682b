import type { Config } from '../../../engine/scheduler.ts';
import type { Table } from '../../../engine/statements.ts';
import type { ProgramLine } from '../program.ts';

/** Transactions, and optionally tables, as a fix has rewritten them. */
export interface Rewrite {
  readonly lines: readonly (readonly ProgramLine[])[];
  readonly tables?: readonly Table[];
  /** DDL to run once beforehand. */
  readonly setupSql?: string;
  /** Query for existing rows that violate the new constraint. */
  readonly violationsQuery?: string;
  /** Override of the fix's default title; likewise `tradeoff`. */
  readonly title?: string;
  readonly tradeoff?: string;
}

/** Original configuration and the lines of each transaction. */
export interface RewriteInput {
  readonly config: Config;
  readonly lines: readonly (readonly ProgramLine[])[];
}
