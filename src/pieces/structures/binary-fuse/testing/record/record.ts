/**
 * Records the attempts and lookups of an xor filter that is so small that peeling often gets stuck.
 * Pass a directory in which npm has installed `bloom-filters`.
 */
import { loadReference, writeRecording } from '#core/testing/recorder.ts';

interface XorFilter {
  seed: number;
  _filter: Buffer[];
  add(keys: string[]): void;
  has(key: string): boolean;
  nextInt32(): number;
  _getOptimalFilterSize(): number;
  _hashable_to_long(key: string, seed: number): unknown;
  _hash64(key: unknown, seed: number): unknown;
  _getHash(key: unknown, seed: number, index: number): number;
  _fingerprint(hash: unknown): { toInt(): number };
}
const { exports, version } = loadReference<{
  XorFilter: { new (size: number): XorFilter; prototype: XorFilter };
}>('bloom-filters');
exports.XorFilter.prototype._getOptimalFilterSize = () => 18;

/** Returns a key's three slots, followed by its fingerprint. */
function hashKey(filter: XorFilter, key: string, seed: number): number[] {
  const long = filter._hashable_to_long(key, seed);
  const fingerprint = filter._fingerprint(filter._hash64(long, seed)).toInt();
  return [...[0, 1, 2].map((index) => filter._getHash(long, seed, index)), fingerprint];
}

function record(run: number) {
  const names = Array.from({ length: 2000 }, (_, i) => `key ${run} ${i}`);
  const keys = names.slice(0, 12);
  const filter = new exports.XorFilter(keys.length);
  const seeds: number[] = [];
  filter.nextInt32 = () => seeds.push(seeds.length + 1);
  filter.add(keys);
  const queries = names.filter((name, i) => i < 24 || filter.has(name));
  return {
    // The filter tries seeds until peeling succeeds, so only the last attempt did not get stuck.
    attempts: seeds.map((seed) => keys.map((key) => hashKey(filter, key, seed))),
    values: filter._filter.map((bytes) => bytes[0]),
    queries: queries.map((name) => [hashKey(filter, name, filter.seed), filter.has(name)]),
  };
}

writeRecording(
  new URL('../recordings/xor-filter.json', import.meta.url),
  version,
  Array.from({ length: 30 }, (_, run) => record(run)),
);
