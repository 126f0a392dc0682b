import { type Id, isSameId, type Side, toKey } from '../algorithm.ts';
import { ByteReader, ByteWriter } from './bytes.ts';
import { causalTree } from './causal-tree.ts';
import { FastText } from './document.ts';
import { type ElementStore, getIdAt, MAX_REPLICAS } from './element-store.ts';
import { fugue } from './fugue.ts';
import type { RunOperation } from './operations.ts';
import { hasIdAt, Run } from './run.ts';

/** First number of a saved text, which distinguishes it from later formats. */
const FORMAT_VERSION = 1;
const ALGORITHMS = [causalTree, fugue];
/** Maximum number of operations in a saved text, summed over all replicas. */
const MAX_OPERATIONS = 2 ** 24;
const MAX_CLOCK = 2 ** 29;

/** Encodings of a run's parent. Only `other` is followed by an explicit ID. */
const PARENT_KIND = { previousCounter: 0, previous: 1, next: 2, other: 3 } as const;

/**
 * Layout of a run's header: the length times 32, plus these flags. IDs are delta-encoded, so that
 * an uninterrupted insertion of any length takes two or three bytes.
 */
const HEADER_BITS = {
  deleted: 1,
  parent: 2,
  otherReplica: 8,
  otherTimeOffset: 16,
  length: 32,
} as const;

/** End of each replica's previous run in the list, against which the next run is delta-encoded. */
class DeltaBase {
  readonly #counters: number[] = [];
  readonly #timeOffsets: number[] = [];
  replica = 0;
  /** Last element of the previous run in the list. */
  last: Id | null = null;

  counter(replica: number): number {
    return this.#counters[replica] ?? 1;
  }

  timeOffset(replica: number): number {
    return this.#timeOffsets[replica] ?? 0;
  }

  advancePast(run: Run): void {
    this.replica = run.replica;
    this.#counters[run.replica] = run.counter + run.length;
    this.#timeOffsets[run.replica] = run.timeOffset;
    this.last = getIdAt(run, run.length - 1);
  }
}

/**
 * Serializes IDs, positions, tombstone flags and the visible text. Characters of tombstones are
 * omitted, since they never become visible again. A lone surrogate is loaded as U+FFFD.
 */
export function saveText(text: FastText): Uint8Array<ArrayBuffer> {
  const { store } = text;
  const writer = new ByteWriter();
  writer.writeUint(FORMAT_VERSION);
  writer.writeUint(ALGORITHMS.indexOf(text.algorithm));
  writer.writeUint(text.clock);
  writer.writeUint(store.replicaCount);
  for (let r = 0; r < store.replicaCount; r++) writer.writeUint(store.getLog(r).operationCount);
  const runs = [...store.index];
  writer.writeUint(runs.length);
  const base = new DeltaBase();
  for (const [i, run] of runs.entries()) {
    writeRun(writer, run, runs[i + 1] ?? null, base);
    base.advancePast(run);
  }
  writer.writeBytes(new TextEncoder().encode(text.text()));
  return writer.toBytes();
}

/** Returns the size of a saved text minus the UTF-8 size of its visible text. */
export function countMetadataBytes(text: FastText): number {
  return saveText(text).length - new TextEncoder().encode(text.text()).length;
}

function writeRun(writer: ByteWriter, run: Run, next: Run | null, base: DeltaBase): void {
  const { replica, counter, timeOffset, parent } = run;
  const kind = getParentKind(run, next, base);
  const otherReplica = replica !== base.replica;
  const otherTimeOffset = timeOffset !== base.timeOffset(replica);
  writer.writeUint(
    run.length * HEADER_BITS.length +
      (otherTimeOffset ? HEADER_BITS.otherTimeOffset : 0) +
      (otherReplica ? HEADER_BITS.otherReplica : 0) +
      kind * HEADER_BITS.parent +
      (run.deleted ? HEADER_BITS.deleted : 0),
  );
  if (otherReplica) writer.writeUint(replica);
  writer.writeInt(counter - base.counter(replica));
  if (otherTimeOffset) writer.writeInt(timeOffset - base.timeOffset(replica));
  if (kind !== PARENT_KIND.other) return;
  writer.writeUint(parent === null ? 0 : 2 * parent.replica + (run.side === 'left' ? 2 : 1));
  if (parent !== null) writer.writeInt(counter - parent.counter);
}

function getParentKind({ replica, counter, parent, side }: Run, next: Run | null, base: DeltaBase) {
  if (parent === null) return PARENT_KIND.other;
  if (side === 'left')
    return next && hasIdAt(next, 0, parent) ? PARENT_KIND.next : PARENT_KIND.other;
  if (parent.replica === replica && parent.counter === counter - 1)
    return PARENT_KIND.previousCounter;
  return isSameId(parent, base.last) ? PARENT_KIND.previous : PARENT_KIND.other;
}

/** Deserializes the output of `saveText`, to be edited as `replica`. Throws on invalid bytes. */
export function loadText(
  bytes: Uint8Array,
  replica: number,
  send: ((operation: RunOperation) => void) | null = null,
): FastText {
  const reader = new ByteReader(bytes);
  if (reader.readUint() !== FORMAT_VERSION) throw new Error('These bytes are not a saved text.');
  const text = new FastText(
    ALGORITHMS[reader.readUintAtMost(ALGORITHMS.length - 1)]!,
    replica,
    send,
  );
  const { store } = text;
  text.clock = reader.readUintAtMost(MAX_CLOCK);
  const replicas = reader.readUintAtMost(MAX_REPLICAS);
  let remaining = MAX_OPERATIONS;
  for (let r = 0; r < replicas; r++) {
    store.getLog(r).skipOperations(reader.readUintAtMost(remaining));
    remaining -= store.getLog(r).operationCount;
  }
  const base = new DeltaBase();
  let orphan: Run | null = null;
  for (let count = reader.readUintAtMost(MAX_OPERATIONS); count > 0; count--) {
    const run: Run = readRun(reader, base);
    if (orphan) orphan.leftOrigin = orphan.parent = getIdAt(run, 0);
    orphan = run.side === 'left' && run.parent === null ? run : null;
    store.append(run);
    base.advancePast(run);
  }
  if (orphan) throw new Error('The parent of the last run is behind it, where nothing is.');
  restoreLinks(text);
  restoreCharacters(
    store,
    new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(reader.readRemaining()),
  );
  return text;
}

/** Reads one run. If it is a left child of the next run, the caller has to set its parent. */
function readRun(reader: ByteReader, base: DeltaBase): Run {
  const head = reader.readUint();
  const length = Math.floor(head / HEADER_BITS.length);
  const replica =
    head & HEADER_BITS.otherReplica ? reader.readUintAtMost(MAX_REPLICAS - 1) : base.replica;
  const counter = base.counter(replica) + reader.readInt();
  const timeOffset =
    base.timeOffset(replica) + (head & HEADER_BITS.otherTimeOffset ? reader.readInt() : 0);
  const kind = Math.floor(head / HEADER_BITS.parent) % 4;
  let parent: Id | null = null;
  let side: Side = 'right';
  if (kind === PARENT_KIND.previousCounter) parent = { replica, counter: counter - 1 };
  else if (kind === PARENT_KIND.previous) parent = base.last;
  else if (kind === PARENT_KIND.next) side = 'left';
  else {
    const which = reader.readUint();
    side = which > 0 && which % 2 === 0 ? 'left' : 'right';
    const theirs = Math.ceil(which / 2) - 1;
    if (which > 0) parent = { replica: theirs, counter: counter - reader.readInt() };
  }
  const run = new Run(replica, counter, length, timeOffset, parent, side, parent);
  run.deleted = (head & HEADER_BITS.deleted) > 0;
  return run;
}

/** Validates the parents, and derives left origins and child flags from them. */
function restoreLinks({ store, algorithm, clock }: FastText): void {
  for (const run of store.index) {
    const { parent } = run;
    const name = toKey(getIdAt(run, 0));
    if (run.counter + run.length + run.timeOffset > clock + 1) {
      throw new Error(`The letter ${name} is later than the clock.`);
    }
    if (parent === null) continue;
    const parentRun = store.findRun(parent);
    if (parentRun === null) throw new Error(`The parent of ${name} is not there.`);
    if (parent.counter + parentRun.timeOffset >= run.counter + run.timeOffset) {
      throw new Error(`The letter ${name} is not later than its parent.`);
    }
    if (run.side === 'left' && !hasIdAt(parentRun, 0, parent)) {
      throw new Error(`The parent of ${name} does not begin a run.`);
    }
    algorithm.onAttached(store, run);
  }
  for (const run of store.index) if (run.side === 'left') restoreLeftOrigin(store, run);
}

/** A left child has its parent's left origin. Chains of them are as long as what was typed backwards. */
function restoreLeftOrigin(store: ElementStore, from: Run): void {
  const chain: Run[] = [];
  let run = from;
  while (run.side === 'left' && isSameId(run.leftOrigin, run.parent)) {
    chain.push(run);
    run = store.findRun(run.parent!)!;
  }
  for (const below of chain) below.leftOrigin = run.leftOrigin;
}

function restoreCharacters(store: ElementStore, text: string): void {
  let at = 0;
  for (const run of store.index) {
    if (!run.deleted)
      at = store.getLog(run.replica).loadCharacters(run.counter, run.length, text, at);
  }
  if (at !== text.length) throw new Error('There are more letters in these bytes than places.');
}
