import type { LayoutRules } from './layout.ts';
import { getVarintLength } from './layout.ts';

/**
 * Memory use of LevelDB's memtable, byte for byte: an arena of 4 KiB blocks
 * (util/arena.cc) holding entries (db/memtable.cc, `MemTable::Add`) and skip
 * list nodes (db/skiplist.h), whose heights come from a generator that every
 * memtable starts from the same seed.
 */

export interface ArenaUsage {
  bytes: number;
  /** Bytes left in the current block. */
  remaining: number;
  /** State of the skip list's generator (util/random.h). */
  random: number;
}

const ARENA_BLOCK_BYTES = 4096;
const POINTER_BYTES = 8;
const MAX_HEIGHT = 12;
const BRANCHING = 4;

/** A new memtable: the first block holds the head of the skip list. */
export function createArena(): ArenaUsage {
  const arena = { bytes: 0, remaining: 0, random: 0xdeadbeef & 0x7fffffff };
  allocateAligned(arena, POINTER_BYTES + POINTER_BYTES * MAX_HEIGHT);
  return arena;
}

/** Adds one entry. Changes `arena`. */
export function growArena(arena: ArenaUsage, rules: LayoutRules, valueBytes: number): void {
  const internalBytes = rules.keyBytes + 8;
  allocate(
    arena,
    getVarintLength(internalBytes) + internalBytes + getVarintLength(valueBytes) + valueBytes,
  );
  allocateAligned(arena, POINTER_BYTES + POINTER_BYTES * randomHeight(arena));
}

function allocate(arena: ArenaUsage, bytes: number): void {
  if (bytes <= arena.remaining) arena.remaining -= bytes;
  else allocateFallback(arena, bytes);
}

/** Blocks begin aligned, so the slop depends on what is left of the block alone. */
function allocateAligned(arena: ArenaUsage, bytes: number): void {
  const slop = arena.remaining % POINTER_BYTES;
  if (bytes + slop <= arena.remaining) arena.remaining -= bytes + slop;
  else allocateFallback(arena, bytes);
}

/** A large entry gets a block of its own; otherwise the rest of the current block is wasted. */
function allocateFallback(arena: ArenaUsage, bytes: number): void {
  if (bytes > ARENA_BLOCK_BYTES / 4) {
    arena.bytes += bytes + POINTER_BYTES;
    return;
  }
  arena.bytes += ARENA_BLOCK_BYTES + POINTER_BYTES;
  arena.remaining = ARENA_BLOCK_BYTES - bytes;
}

function randomHeight(arena: ArenaUsage): number {
  let height = 1;
  while (height < MAX_HEIGHT && nextRandom(arena) % BRANCHING === 0) height++;
  return height;
}

/** Lehmer's generator modulo 2^31 - 1; the product stays below 2^53. */
function nextRandom(arena: ArenaUsage): number {
  arena.random = (arena.random * 16807) % 0x7fffffff;
  return arena.random;
}
