/** Records the queries that nginx sends for one key, on loopback. Pass the path of `nginx`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { writeRecording } from '#core/testing/recorder.ts';
import { findFreePort, LOOPBACK } from '#core/testing/servers/servers.ts';

const SETTINGS = {
  none: '',
  'lock-missing': 'proxy_cache_lock on;',
  'lock-expired': 'proxy_cache_lock on;',
  stale: 'proxy_cache_use_stale updating; proxy_cache_background_update on;',
};
const program = process.argv[2] ?? 'nginx';
const home = mkdtempSync(join(tmpdir(), 'stampede-'));

let queries = 0;
/** The database answers once this promise is resolved. */
let gate = Promise.resolve();
const databasePort = await findFreePort();
const database = createServer(async (_, response) => {
  queries++;
  await gate;
  response.end('value');
}).listen(databasePort, LOOPBACK);

const port = await findFreePort();
writeFileSync(
  join(home, 'nginx.conf'),
  `daemon off; user ${userInfo().username}; pid pid; events {}
http {
  access_log off;
  keepalive_timeout 0; # A background update would delay the next request on its connection.
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  proxy_cache_path cache keys_zone=keys:1m; proxy_cache keys; proxy_cache_valid 2s;
  add_header X-Cache $upstream_cache_status;
  server {
    listen ${LOOPBACK}:${port};
    ${Object.entries(SETTINGS)
      .map(
        ([name, setting]) =>
          `location /${name} { proxy_pass http://${LOOPBACK}:${databasePort}; ${setting} }`,
      )
      .join(' ')}
  }
}`,
);
const nginx = spawn(program, ['-p', home, '-c', 'nginx.conf', '-e', 'stderr'], {
  stdio: 'inherit',
});

async function request(name: string): Promise<string | null> {
  const response = await fetch(`http://${LOOPBACK}:${port}/${name}`);
  await response.text();
  return response.headers.get('X-Cache');
}

async function record(name: string): Promise<object> {
  const statuses: (string | null)[] = [];
  if (name !== 'lock-missing') {
    await request(name);
    for (let i = 0; i < 3; i++) statuses.push(await request(name));
    await sleep(3200);
  }
  queries = 0;
  gate = sleep(1500);
  statuses.push(
    ...(await Promise.all(Array.from({ length: 20 }, (_, i) => sleep(20 * i, name).then(request)))),
  );
  await gate;
  await sleep(200);
  statuses.push(await request(name), await request(name));
  return { name, queries, statuses };
}

try {
  await sleep(1500);
  const runs: object[] = [];
  for (const name of Object.keys(SETTINGS)) runs.push(await record(name));
  writeRecording(
    new URL('../recordings/nginx.json', import.meta.url),
    `${spawnSync(program, ['-v']).stderr}`.trim(),
    runs,
  );
} finally {
  nginx.kill();
  await once(nginx, 'exit');
  database.close();
  rmSync(home, { recursive: true });
}
