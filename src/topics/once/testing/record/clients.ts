import { loadReference } from '#core/testing/recorder.ts';
import { LOOPBACK } from '#core/testing/servers/servers.ts';

export interface Session {
  readonly processID: number;
  connect(): Promise<void>;
  on(event: 'error', listener: () => void): void;
  query(sql: string): Promise<{ rowCount: number; rows: Record<string, string>[] }>;
  end(): Promise<void>;
}

interface Message {
  string(): string;
  ackAck(): Promise<boolean>;
}
interface Consumer {
  fetch(options: { max_messages: number; expires: number }): Promise<AsyncIterable<Message>>;
}
interface NatsConnection {
  jetstream(): {
    publish(subject: string, data: string, options?: { msgID: string }): Promise<unknown>;
    consumers: { get(stream: string, name: string): Promise<Consumer> };
  };
  jetstreamManager(): Promise<{
    streams: {
      add(config: { name: string; storage: 'memory' }): Promise<unknown>;
      delete(name: string): Promise<unknown>;
      info(name: string): Promise<{ state: { messages: number } }>;
    };
    consumers: { add(stream: string, config: object): Promise<unknown> };
  }>;
  close(): Promise<void>;
}

const pg = loadReference<{ Client: new (options: object) => Session }>('pg').exports;
const nats = loadReference<{ connect(options: object): Promise<NatsConnection> }>('nats').exports;

/** Connects with `pg`, which does not reconnect: once the server hangs up, every query fails. */
export async function openSession(port: number): Promise<Session> {
  const session = new pg.Client({ host: LOOPBACK, port, user: 'postgres', database: 'postgres' });
  session.on('error', () => {});
  await session.connect();
  return session;
}

export async function connectToNats(port: number) {
  const connection = await nats.connect({ servers: `${LOOPBACK}:${port}` });
  const manager = await connection.jetstreamManager();
  return {
    manager,
    client: connection.jetstream(),
    count: async (stream: string) => (await manager.streams.info(stream)).state.messages,
    close: () => connection.close(),
  };
}
