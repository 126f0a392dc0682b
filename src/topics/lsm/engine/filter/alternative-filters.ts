import { hashBytes } from './bloom.ts';

/** Approximate membership filter, for comparison with LevelDB's Bloom filter. */
export interface MembershipFilter {
  readonly bitsPerKey: number;
  mayContain(key: string): boolean;
}

const encoder = new TextEncoder();
const SEEDS = [0x9e3779b9, 0x85ebca6b, 0xc2b2ae35] as const;
/** Three hashes of a key; `round` gives others where a table could not be built. */
function hashKey(key: string, round = 0): readonly [number, number, number] {
  const bytes = encoder.encode(key);
  const [a, b, c] = SEEDS;
  return [hashBytes(bytes, a + round), hashBytes(bytes, b + round), hashBytes(bytes, c + round)];
}

const CACHE_LINE_BITS = 512;

/**
 * A Bloom filter whose bits for a key all lie in one line of the processor's cache, so that a
 * lookup waits for memory once. RocksDB and Pebble have such a one.
 */
export function createBlockedBloomFilter(
  keys: readonly string[],
  bitsPerKey: number,
): MembershipFilter {
  const probes = Math.max(1, Math.floor(bitsPerKey * 0.69));
  const lines = Math.ceil((keys.length * bitsPerKey) / CACHE_LINE_BITS);
  const bits = new Uint8Array(lines * CACHE_LINE_BITS);
  const slots = (key: string): number[] => {
    const [line, first, step] = hashKey(key);
    const start = (line % lines) * CACHE_LINE_BITS;
    return Array.from(
      { length: probes },
      (_, i) => start + (((first + Math.imul(i, step | 1)) >>> 0) % CACHE_LINE_BITS),
    );
  };
  for (const key of keys) for (const slot of slots(key)) bits[slot] = 1;
  return {
    bitsPerKey: bits.length / keys.length,
    mayContain: (key) => slots(key).every((slot) => bits[slot] === 1),
  };
}

/**
 * Creates a binary fuse filter with 8-bit fingerprints (Graf and Lemire, 2022): the XOR of a key's
 * three slots is its fingerprint. Keys must be distinct. The false-positive rate is 1 in 256.
 */
export function createBinaryFuseFilter(keys: readonly string[]): MembershipFilter {
  const count = keys.length;
  const segment = 2 ** Math.floor(Math.log(count) / Math.log(3.33) + 2.25);
  const factor = Math.max(1.125, 0.875 + (0.25 * Math.log(1e6)) / Math.log(count));
  const segments = Math.max(1, Math.ceil((count * factor) / segment) - 2);
  const size = (segments + 2) * segment;
  for (let round = 0; ; round++) {
    const getSlots = ([a, b]: readonly number[]): readonly [number, number, number] => {
      const first = Math.floor((a! / 2 ** 32) * segments * segment);
      const [second, third] = [first + segment, first + 2 * segment];
      return [first, second ^ (b! & (segment - 1)), third ^ ((b! >>> 16) & (segment - 1))];
    };
    const all = keys.map((key) => hashKey(key, round));
    const order = peel(all.map(getSlots), size);
    if (!order) continue;
    const table = new Uint8Array(size);
    const getFingerprint = ([, , c]: readonly number[]) => c! & 255;
    // Assigned in reverse peeling order, so that no assignment changes a slot of an earlier key.
    for (const [key, slot] of order.reverse()) {
      const [x, y, z] = getSlots(all[key]!);
      table[slot] = getFingerprint(all[key]!) ^ table[x]! ^ table[y]! ^ table[z]! ^ table[slot]!;
    }
    return {
      bitsPerKey: (8 * size) / count,
      mayContain(key) {
        const keyHashes = hashKey(key, round);
        const [x, y, z] = getSlots(keyHashes);
        return (table[x]! ^ table[y]! ^ table[z]!) === getFingerprint(keyHashes);
      },
    };
  }
}

/** Repeatedly removes a key that is alone in a slot. Returns that order; `null` if keys remain. */
function peel(
  slots: readonly (readonly number[])[],
  size: number,
): [key: number, place: number][] | null {
  const counts = new Uint16Array(size);
  /** XOR of the key indices in each slot: with one key left, its index. */
  const sums = new Uint32Array(size);
  const change = (key: number, by: 1 | -1) => {
    for (const slot of slots[key]!) {
      counts[slot]! += by;
      sums[slot]! ^= key;
    }
  };
  for (let key = 0; key < slots.length; key++) change(key, 1);
  const singletons = [...counts.keys()].filter((slot) => counts[slot] === 1);
  const order: [number, number][] = [];
  for (let slot = singletons.pop(); slot !== undefined; slot = singletons.pop()) {
    if (counts[slot] !== 1) continue;
    const key = sums[slot]!;
    order.push([key, slot]);
    change(key, -1);
    for (const other of slots[key]!) if (counts[other] === 1) singletons.push(other);
  }
  return order.length === slots.length ? order : null;
}
