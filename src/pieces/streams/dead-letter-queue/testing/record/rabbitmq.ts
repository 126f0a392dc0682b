import { spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadReference } from '#core/testing/recorder.ts';
import {
  findFreePort,
  LOOPBACK,
  retryUntilReady,
  superviseServer,
} from '#core/testing/servers/servers.ts';

interface Message {
  readonly content: Buffer;
}
interface Channel {
  assertQueue(name: string, options?: object): Promise<unknown>;
  sendToQueue(name: string, content: Buffer): void;
  get(name: string): Promise<Message | false>;
  ack(message: Message): void;
  reject(message: Message, requeue: boolean): void;
}
interface Connection {
  readonly connection: { readonly serverProperties: { readonly version: string } };
  createChannel(): Promise<Channel>;
  close(): Promise<void>;
}

/** Starts a broker and Erlang's port mapper on loopback, and connects to the broker. */
export async function startRabbitMq() {
  const { connect } = loadReference<{ connect(url: string): Promise<Connection> }>(
    'amqplib',
  ).exports;
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-rabbitmq-'));
  const port = await findFreePort();
  writeFileSync(join(folder, 'plugins'), '[].');
  const env = {
    ...process.env,
    HOME: folder,
    ERL_EPMD_ADDRESS: LOOPBACK,
    ERL_EPMD_PORT: `${await findFreePort()}`,
    RABBITMQ_NODENAME: 'recorder@localhost',
    RABBITMQ_NODE_IP_ADDRESS: LOOPBACK,
    RABBITMQ_NODE_PORT: `${port}`,
    RABBITMQ_DIST_PORT: `${await findFreePort()}`,
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-kernel inet_dist_use_interface {127,0,0,1}',
    RABBITMQ_MNESIA_BASE: folder,
    RABBITMQ_LOG_BASE: folder,
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
  };
  const mapper = spawn('epmd', { env, stdio: 'ignore' });
  process.on('exit', () => mapper.kill());
  const stopBroker = superviseServer(spawn('rabbitmq-server', { env, stdio: 'ignore' }), {
    folder,
  });
  const client = await retryUntilReady(() => connect(`amqp://${LOOPBACK}:${port}`), 90);
  return {
    channel: await client.createChannel(),
    version: `RabbitMQ ${client.connection.serverProperties.version}`,
    async stop(): Promise<void> {
      await client.close();
      await stopBroker();
      mapper.kill();
    },
  };
}
