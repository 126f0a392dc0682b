import { loadReference } from '#core/testing/recorder.ts';
import {
  type Database,
  type QueryResult,
  type Server,
  TransactionAborted,
} from '#core/testing/servers/servers.ts';

/** The parts of `@duckdb/node-api` that the recorder uses. */
interface Api {
  version(): string;
  DuckDBInstance: { create(): Promise<{ connect(): Promise<Session>; closeSync(): void }> };
}
interface Session {
  runAndReadAll(
    sql: string,
  ): Promise<{ rowsChanged: number; getRowObjects(): QueryResult['rows'] }>;
  closeSync(): void;
}

async function query(session: Session, sql: string): Promise<QueryResult> {
  try {
    const result = await session.runAndReadAll(sql);
    return { rows: result.getRowObjects(), changed: result.rowsChanged };
  } catch (error) {
    const { message } = error as Error;
    // A failed commit has already ended the transaction.
    if (/cannot rollback/.test(message)) return { rows: [], changed: 0 };
    if (/duplicate key "/i.test(message)) throw new TransactionAborted('duplicate');
    throw /conflict/i.test(message) ? new TransactionAborted('conflict') : error;
  }
}

/** Starts DuckDB in memory. Its transactions never wait for a lock. */
async function start(): Promise<Database> {
  const api = loadReference<Api>('@duckdb/node-api').exports;
  const instance = await api.DuckDBInstance.create();
  return {
    system: 'duckdb-1.5',
    version: `DuckDB ${api.version()}`,
    async connect() {
      const session = await instance.connect();
      return { query: (sql) => query(session, sql), close: async () => session.closeSync() };
    },
    countWaiting: async () => 0,
    stop: async () => instance.closeSync(),
  };
}

export const duckdb: Server = { title: 'DuckDB', getSkipReason: () => null, start };
