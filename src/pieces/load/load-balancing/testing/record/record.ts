/**
 * Records the choices of nginx on loopback. Pass the path of nginx if it is not on the PATH.
 * The servers hold each response until a simulated clock reaches its end, so no timer adds noise.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { Agent, createServer, get, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeRecording } from '#core/testing/recorder.ts';
import {
  findFreePort,
  LOOPBACK,
  retryUntilReady,
  superviseServer,
} from '#core/testing/servers/servers.ts';
import { BALANCERS, FAILURE_MS, LONG_RUN, listArrivals, SERVERS } from '../../model.ts';
import { summarize } from '../summary.ts';

const DIRECTIVES = { 'round-robin': '', least: 'least_conn;', two: 'random two least_conn;' };
const CASES = [
  { policy: 'round-robin', counts: 'live', isFailing: false },
  { policy: 'least', counts: 'live', isFailing: false },
  { policy: 'two', counts: 'live', isFailing: false },
  { policy: 'least', counts: 'local', isFailing: false },
  { policy: 'two', counts: 'local', isFailing: false },
  { policy: 'least', counts: 'live', isFailing: true },
  { policy: 'two', counts: 'live', isFailing: true },
] as const;

let onArrival: (arrival: readonly [server: number, response: ServerResponse]) => void;
const servers = Array.from({ length: SERVERS }, (_, i) =>
  createServer({ keepAliveTimeout: 0 }, (_request, response) => onArrival([i, response])),
);
await Promise.all(servers.map((server) => once(server.listen(0, LOOPBACK), 'listening')));
const members = servers
  .map((server) => `server ${LOOPBACK}:${(server.address() as AddressInfo).port};`)
  .join(' ');

// Each upstream block has its own counts, and so acts as a separate balancer.
const upstreams = CASES.flatMap(({ policy }, run) =>
  Array.from(
    { length: BALANCERS },
    (_, i) => `upstream u${run}-${i} { ${DIRECTIVES[policy]} ${members} keepalive 200; }`,
  ),
);
const program = process.argv[2] ?? 'nginx';
const folder = mkdtempSync(join(tmpdir(), 'lockstep-nginx-'));
const port = await findFreePort();
const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
writeFileSync(
  join(folder, 'nginx.conf'),
  `daemon off; master_process off; pid nginx.pid; events { worker_connections 4000; }
  http {
    access_log off; ${paths.map((name) => `${name}_temp_path ${name};`).join(' ')}
    ${upstreams.join('\n')}
    server {
      listen ${LOOPBACK}:${port}; keepalive_requests 1000000;
      location = /ready { return 204; }
      location / {
        proxy_pass http://$http_upstream; proxy_http_version 1.1; proxy_set_header Connection "";
      }
    }
  }`,
);
const nginx = spawn(program, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], {
  stdio: 'inherit',
});
const stop = superviseServer(nginx, { folder });
await retryUntilReady(() => fetch(`http://${LOOPBACK}:${port}/ready`));

const agent = new Agent({ keepAlive: true });
const send = (upstream: string) =>
  new Promise((resolve) =>
    get({ host: LOOPBACK, port, agent, headers: { upstream } }, (response) =>
      response.resume().on('end', resolve),
    ),
  );

const runs = [];
for (const [run, setting] of CASES.entries()) {
  const freeAt: number[] = Array(SERVERS).fill(0);
  const requests = [];
  let held: { endedAt: number; finish(): Promise<unknown> }[] = [];
  const advance = async (time: number) => {
    await Promise.all(held.filter(({ endedAt }) => endedAt <= time).map((each) => each.finish()));
    held = held.filter(({ endedAt }) => endedAt > time);
  };
  for (const [i, { at, work }] of listArrivals(LONG_RUN).entries()) {
    await advance(at);
    const arrival = new Promise<Parameters<typeof onArrival>[0]>((resolve) => {
      onArrival = resolve;
    });
    const answered = send(`u${run}-${setting.counts === 'local' ? i % BALANCERS : 0}`);
    const [server, response] = await arrival;
    const isFailed = setting.isFailing && server === 0;
    const endedAt = Math.max(at, freeAt[server]!) + (isFailed ? FAILURE_MS : work);
    freeAt[server] = endedAt;
    requests.push({ at, endedAt, server });
    held.push({
      endedAt,
      finish() {
        response.writeHead(isFailed ? 500 : 200, { 'content-length': 0 }).end();
        return answered;
      },
    });
  }
  await advance(Infinity);
  runs.push({ ...setting, ...summarize(requests) });
}

const version = spawnSync(program, ['-v'], { encoding: 'utf8' }).stderr.trim();
writeRecording(new URL('../recordings/nginx.json', import.meta.url), version, runs);
agent.destroy();
await stop();
for (const server of servers) server.close();
