/** Records the npm packages hashring and lru-cache. Pass a directory in which both are installed. */
import { createHash } from 'node:crypto';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import {
  BUSY_REQUESTS,
  CAPACITIES,
  drawScript,
  drawServer,
  LONG_RUN,
  RECENT_REQUESTS,
  ROUTINGS,
  SERVER_COUNTS,
} from '../../model.ts';

const hashring = loadReference<new (servers: string[]) => { get(key: string): string }>('hashring');
const lru = loadReference<{ LRUCache: new (options: object) => Map<string, true> }>('lru-cache');

const runs = [];
for (const capacity of CAPACITIES)
  for (const servers of SERVER_COUNTS)
    for (const routing of ROUTINGS) {
      const addresses = Array.from({ length: servers }, (_, i) => `10.0.0.${i + 1}`);
      const ring = new hashring.exports(addresses);
      const caches = addresses.map(() => new lru.exports.LRUCache({ max: capacity }));
      const chosen: number[] = [];
      const hash = createHash('sha256');
      let coldStarts = 0;
      for (let i = 0; i < LONG_RUN; i++) {
        const key = `script-${drawScript(i)}`;
        const home = addresses.indexOf(ring.get(key));
        const load = chosen.slice(-RECENT_REQUESTS).filter((each) => each === home).length;
        const isRandom = routing === 'random' || (routing === 'overflow' && load >= BUSY_REQUESTS);
        const server = isRandom ? drawServer(i, servers) : home;
        const isCold = !caches[server]!.get(key);
        if (isCold) caches[server]!.set(key, true);
        coldStarts += Number(isCold);
        chosen.push(server);
        hash.update(`${server}${Number(isCold)}`);
      }
      runs.push({ capacity, servers, routing, coldStarts, digest: hash.digest('base64') });
    }
const version = `${hashring.version}, ${lru.version}`;
writeRecording(new URL('../recordings/hashring.json', import.meta.url), version, runs);
