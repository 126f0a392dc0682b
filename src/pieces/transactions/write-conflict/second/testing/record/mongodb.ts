import { spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadReference } from '#core/testing/recorder.ts';
import {
  findFreePort,
  LOOPBACK,
  retryUntilReady,
  superviseServer,
} from '#core/testing/servers/servers.ts';

interface Session {
  startTransaction(options: object): void;
  commitTransaction(): Promise<void>;
  abortTransaction(): Promise<void>;
}
interface Collection {
  insertMany(documents: object[]): Promise<unknown>;
  findOne(filter: object, options: object): Promise<{ value: number }>;
  updateOne(filter: object, update: object, options: object): Promise<unknown>;
}
interface Client {
  db(name: string): {
    command(command: object): Promise<Record<string, unknown>>;
    collection(name: string): Collection;
  };
  startSession(): Session;
  close(): Promise<void>;
}

/** Starts a replica set of one node on loopback, and connects to it. */
export async function startMongoDb() {
  const { MongoClient } = loadReference<{ MongoClient: new (url: string) => Client }>(
    'mongodb',
  ).exports;
  const port = await findFreePort();
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-mongodb-'));
  const address = ['--bind_ip', LOOPBACK, '--port', `${port}`, '--nounixsocket'];
  const server = spawn('mongod', [...address, '--dbpath', folder, '--replSet', 'set'], {
    stdio: 'ignore',
  });
  const stop = superviseServer(server, { folder });
  const host = `${LOOPBACK}:${port}`;
  const client = new MongoClient(`mongodb://${host}/?directConnection=true`);
  const admin = client.db('admin');
  await admin.command({ replSetInitiate: { _id: 'set', members: [{ _id: 0, host }] } });
  await retryUntilReady(async () => {
    const { isWritablePrimary } = await admin.command({ hello: 1 });
    if (!isWritablePrimary) throw new Error('MongoDB has not elected a primary.');
  });
  return { client, stop };
}
