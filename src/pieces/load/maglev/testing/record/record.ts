/** Records the npm package hashring. Pass a directory in which it is installed. */
import { writeFileSync } from 'node:fs';
import { loadReference } from '#core/testing/recorder.ts';

const { exports: HashRing, version } =
  loadReference<new (servers: string[]) => { get(key: string): string }>('hashring');

/** These names are only hashed. */
const servers = [1, 2, 3, 4, 5].map((host) => `10.0.0.${host}:80`);

function route(live: string[]): string {
  const ring = new HashRing(live);
  return Array.from({ length: 200 }, (_, i) => servers.indexOf(ring.get(`user${i}`))).join('');
}

const recording = {
  version,
  servers,
  before: route(servers),
  withoutFirst: route(servers.slice(1)),
};
writeFileSync(
  new URL('../recordings/hashring.json', import.meta.url),
  `${JSON.stringify(recording)}\n`,
);
