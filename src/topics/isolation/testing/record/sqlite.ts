import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import {
  type Database,
  type QueryResult,
  type Server,
  TransactionAborted,
} from '#core/testing/servers/servers.ts';

/** SQLite's codes for a lock that is taken, a snapshot that is old, and a key that is there. */
const [BUSY, STALE, DUPLICATE_KEY] = [5, 517, 1555];

/** Starts Node's SQLite. Lock waits are emulated by retrying after each commit or rollback. */
async function startSqlite(): Promise<Database> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-sqlite-'));
  const monitor = new DatabaseSync(join(folder, 'data'));
  monitor.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF');
  const version = monitor.prepare('SELECT sqlite_version() AS v').get()!.v;
  let waiting: readonly (() => void)[] = [];
  return {
    system: 'sqlite-3',
    version: `SQLite ${version}`,
    async connect() {
      const database = new DatabaseSync(join(folder, 'data'), { timeout: 0 });
      return {
        async query(text) {
          for (;;) {
            try {
              const rows = database.prepare(text).all() as QueryResult['rows'];
              const { changed } = database.prepare('SELECT changes() AS changed').get()!;
              if (/^(commit|rollback)\b/i.test(text)) {
                const free = waiting;
                waiting = [];
                for (const retry of free) retry();
              }
              return { rows, changed: Number(changed) };
            } catch (error) {
              const { errcode } = error as { errcode?: number };
              if (errcode === STALE) throw new TransactionAborted('stale');
              if (errcode === DUPLICATE_KEY) throw new TransactionAborted('duplicate');
              if (errcode !== BUSY) throw error;
              await new Promise<void>((retry) => {
                waiting = [...waiting, retry];
              });
            }
          }
        },
        close: async () => database.close(),
      };
    },
    countWaiting: async () => waiting.length,
    async stop() {
      monitor.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export const sqlite: Server = { title: 'SQLite', getSkipReason: () => null, start: startSqlite };
