/** LevelDB's Bloom filter, bit-exact (util/bloom.cc, util/hash.cc). */
export interface BloomFilter {
  /** Bit array, least significant bit of each byte first. */
  readonly array: Uint8Array;
  /** Number of bits that are set and tested per key (k). */
  readonly probes: number;
}

const SEED = 0xbc9f1d34;
const HASH_MULTIPLIER = 0xc6a4a793;
const MIN_FILTER_BITS = 64;

const encoder = new TextEncoder();

/** `Hash`, which is much like MurmurHash: four bytes at a time, then those that are left. */
export function hashBytes(bytes: Uint8Array, seed = SEED): number {
  let hash = (seed ^ Math.imul(bytes.length, HASH_MULTIPLIER)) >>> 0;
  let at = 0;
  for (; at + 4 <= bytes.length; at += 4) {
    const word =
      bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    hash = Math.imul(hash + word, HASH_MULTIPLIER) >>> 0;
    hash ^= hash >>> 16;
  }
  if (at === bytes.length) return hash >>> 0;
  let rest = 0;
  for (let i = bytes.length - 1; i >= at; i--) rest = (rest << 8) | bytes[i]!;
  hash = Math.imul(hash + rest, HASH_MULTIPLIER) >>> 0;
  return (hash ^ (hash >>> 24)) >>> 0;
}

/** Returns the bit positions of a key in a filter; a position may repeat. */
export function getProbeBits(key: string, { array, probes }: BloomFilter): number[] {
  let hash = hashBytes(encoder.encode(key));
  const step = ((hash >>> 17) | (hash << 15)) >>> 0;
  return Array.from({ length: probes }, () => {
    const bit = hash % (array.length * 8);
    hash = (hash + step) >>> 0;
    return bit;
  });
}

export const isBitSet = ({ array }: BloomFilter, bit: number): boolean =>
  (array[bit >> 3]! & (1 << (bit & 7))) !== 0;

/** `false` if the key was never added; `true` if it was, or if others have set the same bits. */
export const mayContain = (filter: BloomFilter, key: string): boolean =>
  getProbeBits(key, filter).every((bit) => isBitSet(filter, bit));

export function createBloomFilter(keys: readonly string[], bitsPerKey: number): BloomFilter {
  const probes = Math.min(30, Math.max(1, Math.floor(bitsPerKey * 0.69)));
  const bits = Math.max(MIN_FILTER_BITS, keys.length * bitsPerKey);
  const filter = { array: new Uint8Array(Math.ceil(bits / 8)), probes };
  for (const key of keys)
    for (const bit of getProbeBits(key, filter)) filter.array[bit >> 3]! |= 1 << (bit & 7);
  return filter;
}
