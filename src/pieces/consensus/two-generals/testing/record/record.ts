/** Records gRPC calls that time out. Pass a directory in which @grpc/grpc-js is installed. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { promisify } from 'node:util';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { FAULTS, type Fault, POLICIES, type Policy } from '../../rpc.ts';

// biome-ignore lint/suspicious/noExplicitAny: the package's types are not installed
const { exports: grpc, version } = loadReference<any>('@grpc/grpc-js');
const HOST = '127.0.0.1';
const METHOD = '/Cards/Charge';
const DEADLINE_MS = 1000;
const NO_KEY = 'none';

/** Calls the server through a proxy, which drops one direction once the connection is ready. */
async function call(port: number, key: string, fault: Fault | null): Promise<string> {
  let dropped: Fault | null = null;
  const connections = new AbortController();
  const proxy = createServer((front) => {
    const back = connect({ port, host: HOST, signal: connections.signal });
    front.on('data', (data) => dropped !== 'request' && back.write(data));
    back.on('data', (data) => dropped !== 'reply' && front.write(data));
    front.on('error', () => back.destroy());
    back.on('error', () => front.destroy());
  }).listen(0, HOST);
  await once(proxy, 'listening');
  const address = `ipv4:${HOST}:${(proxy.address() as AddressInfo).port}`;
  const client = new grpc.Client(address, grpc.credentials.createInsecure(), {
    'grpc.enable_http_proxy': 0,
  });
  await promisify(client.waitForReady.bind(client))(Date.now() + 10 * DEADLINE_MS);
  dropped = fault;
  const { promise, resolve } = Promise.withResolvers<{ code: number } | null>();
  client.makeUnaryRequest(
    METHOD,
    Buffer.from,
    String,
    key,
    { deadline: Date.now() + DEADLINE_MS },
    resolve,
  );
  const error = await promise;
  client.close();
  connections.abort();
  proxy.close();
  return grpc.status[error?.code ?? 0];
}

async function record(fault: Fault, policy: Policy): Promise<object> {
  const charges: string[] = [];
  const pause = Promise.withResolvers<void>();
  let requests = 0;
  async function charge(
    { request: key }: { request: string },
    reply: (error: null, text: string) => void,
  ) {
    if (++requests === 1 && fault === 'slow') await pause.promise;
    if (key === NO_KEY || !charges.includes(key)) charges.push(key);
    reply(null, 'charged');
  }
  const server = new grpc.Server();
  server.register(METHOD, charge, Buffer.from, String, 'unary');
  const port = await promisify(server.bindAsync.bind(server))(
    `${HOST}:0`,
    grpc.ServerCredentials.createInsecure(),
  );

  const key = policy === 'key' ? 'order-1' : NO_KEY;
  const status = await call(port, key, fault);
  const chargesAtDeadline = charges.length;
  const retryStatus = policy === 'none' ? null : await call(port, key, null);
  pause.resolve();
  await pause.promise;
  server.forceShutdown();
  return { fault, policy, status, retryStatus, chargesAtDeadline, charges: charges.length };
}

const runs: object[] = [];
for (const policy of POLICIES) for (const fault of FAULTS) runs.push(await record(fault, policy));
writeRecording(new URL('../recordings/grpc.json', import.meta.url), version, runs);
