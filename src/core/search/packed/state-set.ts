/** Result of `insert` for a state that is already in the set. */
export const DUPLICATE = -1;
/** Result of `insert` for a new state that exceeds a limit. */
export const FULL = -2;

export interface SetLimits {
  readonly maxStates: number;
  readonly maxBytes: number;
}

const CHUNK_BITS = 15;
const CHUNK_SIZE = 2 ** CHUNK_BITS;
const SEGMENT_BITS = 8;
const FIRST_SLOTS = 16;
/** An entry is the state's hash, and its number plus one; zero is an empty slot. */
const ENTRY_WORDS = 2;

/**
 * A set of states of a few 32-bit words each, numbered in the order they came, each
 * with the number of the state it came from. All in typed arrays. The hash table is
 * in 256 segments that grow one at a time, and states lie in chunks that never move,
 * so that no insertion takes long, however many there are.
 */
export class StateSet {
  size = 0;
  /** Bytes of all arrays. */
  bytes = 0;
  /** Total of table entries moved by growth: work that `size` does not show. */
  rehashCount = 0;

  readonly wordCount: number;
  readonly #limits: SetLimits;
  readonly #chunks: Int32Array[] = [];
  readonly #parents: Int32Array[] = [];
  readonly #segments: Int32Array[] = [];
  readonly #segmentSizes = new Int32Array(2 ** SEGMENT_BITS);

  constructor(wordCount: number, limits: SetLimits) {
    this.wordCount = wordCount;
    this.#limits = limits;
    for (let i = 0; i < 2 ** SEGMENT_BITS; i += 1)
      this.#segments.push(this.#allocateTable(FIRST_SLOTS));
  }

  /**
   * Adds the state in `key`, reached from the state numbered `parent`. Returns its new number,
   * `DUPLICATE` or `FULL`.
   */
  insert(key: Int32Array, parent: number): number {
    const { wordCount } = this;
    const hash = hashKey(key, wordCount);
    const segment = hash >>> (32 - SEGMENT_BITS);
    const table = this.#segments[segment]!;
    const mask = table.length / ENTRY_WORDS - 1;
    let slot = hash & mask;
    for (;;) {
      const number = table[slot * ENTRY_WORDS + 1]! - 1;
      if (number < 0) break;
      if (table[slot * ENTRY_WORDS] === hash) {
        const chunk = this.#chunks[number >>> CHUNK_BITS]!;
        const at = (number & (CHUNK_SIZE - 1)) * wordCount;
        let equalWords = 0;
        while (equalWords < wordCount && chunk[at + equalWords] === key[equalWords])
          equalWords += 1;
        if (equalWords === wordCount) return DUPLICATE;
      }
      slot = (slot + 1) & mask;
    }
    const number = this.size;
    if (number >= this.#limits.maxStates || !this.#ensureCapacity(number)) return FULL;
    const chunk = this.#chunks[number >>> CHUNK_BITS]!;
    const at = (number & (CHUNK_SIZE - 1)) * wordCount;
    for (let w = 0; w < wordCount; w += 1) chunk[at + w] = key[w]!;
    this.#parents[number >>> CHUNK_BITS]![number & (CHUNK_SIZE - 1)] = parent;
    table[slot * ENTRY_WORDS] = hash;
    table[slot * ENTRY_WORDS + 1] = number + 1;
    this.size = number + 1;
    const filled = this.#segmentSizes[segment]! + 1;
    this.#segmentSizes[segment] = filled;
    if (filled * 10 > (mask + 1) * 7) this.#grow(segment);
    return number;
  }

  /** Returns the array that holds a state, from `getOffset` on. */
  getChunk(number: number): Int32Array {
    return this.#chunks[number >>> CHUNK_BITS]!;
  }

  getOffset(number: number): number {
    return (number & (CHUNK_SIZE - 1)) * this.wordCount;
  }

  /**
   * Returns the number of the state from which a state was first reached; -1 for the initial one.
   */
  getParent(number: number): number {
    return this.#parents[number >>> CHUNK_BITS]![number & (CHUNK_SIZE - 1)]!;
  }

  #ensureCapacity(number: number): boolean {
    if (this.bytes > this.#limits.maxBytes) return false;
    if (number >>> CHUNK_BITS < this.#chunks.length) return true;
    const chunkBytes = CHUNK_SIZE * (this.wordCount + 1) * Int32Array.BYTES_PER_ELEMENT;
    if (this.#chunks.length > 0 && this.bytes + chunkBytes > this.#limits.maxBytes) return false;
    this.#chunks.push(new Int32Array(CHUNK_SIZE * this.wordCount));
    this.#parents.push(new Int32Array(CHUNK_SIZE));
    this.bytes += chunkBytes;
    return true;
  }

  #allocateTable(count: number): Int32Array {
    const table = new Int32Array(count * ENTRY_WORDS);
    this.bytes += table.byteLength;
    return table;
  }

  #grow(segment: number): void {
    const old = this.#segments[segment]!;
    const larger = this.#allocateTable((old.length / ENTRY_WORDS) * 2);
    this.bytes -= old.byteLength;
    const mask = larger.length / ENTRY_WORDS - 1;
    for (let i = 0; i < old.length; i += ENTRY_WORDS) {
      if (old[i + 1] === 0) continue;
      let slot = old[i]! & mask;
      while (larger[slot * ENTRY_WORDS + 1] !== 0) slot = (slot + 1) & mask;
      larger[slot * ENTRY_WORDS] = old[i]!;
      larger[slot * ENTRY_WORDS + 1] = old[i + 1]!;
    }
    this.#segments[segment] = larger;
    this.rehashCount += old.length / ENTRY_WORDS;
  }
}

/** Mixes every bit into every other, after MurmurHash3's finalizer. */
function hashKey(key: Int32Array, wordCount: number): number {
  let hash = 0x2f0b_4c47;
  for (let w = 0; w < wordCount; w += 1) {
    hash = Math.imul(hash ^ key[w]!, 0x85eb_ca6b);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0xc2b2_ae35);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, 0x27d4_eb2f);
  return hash ^ (hash >>> 16);
}
