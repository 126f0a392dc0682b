import type { FastResult } from '../fast/types.ts';
import type { SimConfig } from '../sim/types.ts';
import { StoreAccounting } from './accounting.ts';

/** Names and values as in Bitcask (priv/bitcask.schema): shares of a file's keys that are dead. */
const FRAG_MERGE_TRIGGER = 0.6;
const FRAG_THRESHOLD = 0.4;
/** Checksum, time, and the sizes of key and value, before each record. */
const HEADER_BYTES = 4 + 4 + 2 + 4;

const MAX_RECORDS_PER_FILE = 2 ** 24;

interface DataFile {
  readonly number: number;
  /** Keys in the order in which they were written, and the bytes of each record. */
  readonly keys: number[];
  readonly sizes: number[];
  bytes: number;
  /** Records that are still the newest of their key. */
  liveRecords: number;
}

/**
 * Runs a workload on a Bitcask model: writes are appended to the active file, and an in-memory
 * keydir locates each key's newest record. Once a file reaches the fragmentation trigger, the live
 * records of all fragmented files are rewritten. A file is as large as two write buffers.
 */
export function runBitcask(config: SimConfig, seed: number): FastResult {
  const accounting = new StoreAccounting(config);
  /** Location of each key's newest record: file number and record index, packed; -1 for none. */
  const keydir = new Float64Array(config.keys).fill(-1);
  const files = new Map<number, DataFile>();
  const { writeBufferBytes } = config.options;
  let next = 0;
  const openFile = (): DataFile => {
    const file = { number: next++, keys: [], sizes: [], bytes: 0, liveRecords: 0 };
    files.set(file.number, file);
    return file;
  };
  let active = openFile();
  const total = () => [...files.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  const append = (file: DataFile, key: number, bytes: number) => {
    const old = files.get(Math.floor(keydir[key]! / MAX_RECORDS_PER_FILE));
    if (old) old.liveRecords--;
    keydir[key] = file.number * MAX_RECORDS_PER_FILE + file.keys.length;
    file.keys.push(key);
    file.sizes.push(bytes);
    file.bytes += bytes;
    file.liveRecords++;
  };
  const getFragmentation = ({ keys, liveRecords }: DataFile) => 1 - liveRecords / keys.length;
  const maybeStartMerge = () => {
    const closed = [...files.values()].filter((file) => file !== active);
    if (!closed.some((file) => getFragmentation(file) >= FRAG_MERGE_TRIGGER)) return;
    const inputs = closed.filter((file) => getFragmentation(file) >= FRAG_THRESHOLD);
    const work = inputs.reduce((sum, file) => sum + file.bytes * (2 - getFragmentation(file)), 0);
    accounting.startJob(work, (userBytesAtStart) => finishMerge(inputs, userBytesAtStart));
  };
  const finishMerge = (inputs: readonly DataFile[], userBytesAtStart: number) => {
    const output = openFile();
    for (const file of inputs) {
      for (const [i, key] of file.keys.entries())
        if (keydir[key] === file.number * MAX_RECORDS_PER_FILE + i)
          append(output, key, file.sizes[i]!);
    }
    accounting.setDiskBytes(total() - inputs.reduce((sum, { bytes }) => sum + bytes, 0), total());
    for (const { number } of inputs) files.delete(number);
    accounting.recordEdit(
      output.bytes,
      inputs.map(({ number }) => number),
      [{ number: output.number, bytes: output.bytes }],
      userBytesAtStart,
    );
  };
  const closeActiveFile = () => {
    accounting.setDiskBytes(total());
    // The file is written as it grows, and the page cache absorbs up to one more.
    accounting.writeBuffer(active.bytes, 1);
    accounting.recordEdit(active.bytes, [], [{ number: active.number, bytes: active.bytes }]);
    active = openFile();
    if (accounting.isIdle) maybeStartMerge();
  };
  for (const { key, bytes } of accounting.generateWrites(seed)) {
    // A delete is a record without a value.
    append(active, key, HEADER_BYTES + (bytes || config.keyBytes));
    if (active.bytes >= 2 * writeBufferBytes) closeActiveFile();
  }
  accounting.finishDueJobs(Number.POSITIVE_INFINITY);
  if (active.bytes > 0) closeActiveFile();
  return accounting.getResult();
}
