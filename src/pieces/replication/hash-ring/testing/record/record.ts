/** Records lookups of the npm package hashring. Pass a directory in which it is installed. */
import { loadReference, writeRecording } from '#core/testing/recorder.ts';

interface HashRing {
  get(key: string): string;
  range(key: string, size: number): string[];
}
const { exports: Reference, version } =
  loadReference<new (servers: string[], hash: string, options: object) => HashRing>('hashring');

const keys = Array.from({ length: 200 }, (_, user) => `user:${user}`);
const shorten = (servers: string[]): string => servers.join('').replaceAll('cache-', '');

const runs = ['AB', 'ABC', 'ABD', 'ABCD', 'ABCDE'].flatMap((servers) =>
  [1, 8, 160].map((points) => {
    // By default, the package takes four points from each digest.
    const options =
      points === 1 ? { 'vnode count': 1, replicas: 1 } : { 'vnode count': points / 4 };
    const ring = new Reference(
      [...servers].map((name) => `cache-${name}`),
      'md5',
      options,
    );
    return {
      servers,
      points,
      owners: shorten(keys.map((key) => ring.get(key))),
      copies: keys.map((key) => shorten(ring.range(key, 3))).join(' '),
    };
  }),
);
writeRecording(new URL('../recordings/hashring.json', import.meta.url), version, runs);
