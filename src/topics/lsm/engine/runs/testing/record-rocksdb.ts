/** Runs a real RocksDB and records its picks in `rocksdb.json`, for machines without one. */
import { writeFileSync } from 'node:fs';
import { FIFO_FLAGS, overwriteRocksDB, UNIVERSAL_FLAGS } from './db-bench.ts';
import { recordFifoRun, recordPicks } from './rocksdb-record.ts';

const recorded = {
  version: '7.8.3',
  date: new Date().toISOString().slice(0, 10),
  // A store in which most is alive, and one that is overwritten again and again.
  universal: [
    ...recordPicks(overwriteRocksDB(50_000, 160_000, UNIVERSAL_FLAGS)),
    ...recordPicks(overwriteRocksDB(5_000, 60_000, UNIVERSAL_FLAGS)),
  ],
  fifo: recordFifoRun(overwriteRocksDB(5_000, 60_000, FIFO_FLAGS)),
};
writeFileSync(new URL('./rocksdb.json', import.meta.url), `${JSON.stringify(recorded)}\n`);
