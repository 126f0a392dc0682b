import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
import { inTemporaryDirectory, openStoreAt, uniform } from '../real/testing/real-store.ts';
import { createBloomFilter, hashBytes, mayContain } from './bloom.ts';

/** The values of LevelDB's own test (util/hash_test.cc). */
test.each<[number[], number, number]>([
  [[], 0xbc9f1d34, 0xbc9f1d34],
  [[0x62], 0xbc9f1d34, 0xef1345c4],
  [[0xc3, 0x97], 0xbc9f1d34, 0x5b663814],
  [[0xe2, 0x99, 0xa5], 0xbc9f1d34, 0x323c078f],
  [[0xe1, 0x80, 0xb9, 0x32], 0xbc9f1d34, 0xed21633a],
])('the hash of %j', (bytes, seed, hash) => {
  expect(hashBytes(Uint8Array.from(bytes), seed)).toBe(hash);
});

const name = (key: number): string => String(key).padStart(16, '0');

/** Every filter of a real table, and the keys of the blocks that it stands for. */
function readFilters(table: Buffer): { filter: Buffer; keys: string[] }[] {
  const varint = (from: number): [value: number, next: number] => {
    let value = 0;
    for (let at = from, shift = 1; ; at++, shift *= 128) {
      value += (table[at]! & 127) * shift;
      if (table[at]! < 128) return [value, at + 1];
    }
  };
  const handle = (from: number) => {
    const [offset, next] = varint(from);
    return { offset, size: varint(next)[0] };
  };
  /** The entries of a block (table/block_builder.cc), as a key and where its value begins. */
  const entries = ({ offset, size }: { offset: number; size: number }) => {
    const end = offset + size - 4 - 4 * table.readUInt32LE(offset + size - 4);
    const found: { key: Buffer; value: number }[] = [];
    for (let at = offset; at < end;) {
      const [shared, afterShared] = varint(at);
      const [fresh, afterFresh] = varint(afterShared);
      const [length, begin] = varint(afterFresh);
      const before = found.at(-1)?.key.subarray(0, shared) ?? Buffer.alloc(0);
      const key = Buffer.concat([before, table.subarray(begin, begin + fresh)]);
      found.push({ key, value: begin + fresh });
      at = begin + fresh + length;
    }
    return found;
  };
  const footer = table.length - 48;
  const [, second] = varint(varint(footer)[1]);
  const meta = entries(handle(footer)).find(({ key }) => key.toString().startsWith('filter.'))!;
  const block = handle(meta.value);
  const last = block.offset + block.size - 5;
  const offsets = block.offset + table.readUInt32LE(last);
  const count = (last - offsets) / 4;
  const keys = Array.from({ length: count }, (): string[] => []);
  for (const { value } of entries(handle(second))) {
    const data = handle(value);
    const own = entries(data).map(({ key }) => key.subarray(0, -8).toString());
    keys[data.offset >> table[last + 4]!]!.push(...own);
  }
  return keys.map((each, i) => ({
    keys: each,
    filter: table.subarray(
      block.offset + table.readUInt32LE(offsets + 4 * i),
      block.offset + table.readUInt32LE(offsets + 4 * i + 4),
    ),
  }));
}

test('the filters in a real table are ours, to the bit', async () => {
  await inTemporaryDirectory(async (path) => {
    const store = await openStoreAt(path, uniform);
    for (let key = 0; key < 5000; key += 3) await store.put(name(key), new Uint8Array(100));
    await store.compactRange(name(0), name(9999));
    await store.close();
    const tables = (await readdir(path)).filter((file) => /\.(ldb|sst)$/.test(file));
    const all = await Promise.all(
      tables.map(async (file) => readFilters(await readFile(join(path, file)))),
    );
    const filled = all.flat().filter(({ keys }) => keys.length > 0);
    expect(filled.length).toBeGreaterThan(20);
    const answers = filled.map(({ filter, keys }) => {
      const { array, probes } = createBloomFilter(keys, 10);
      const ours = Buffer.from([...array, probes]).toString('hex');
      return [`${keys.length} keys from ${keys[0]}`, filter.toString('hex'), ours] as const;
    });
    const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
    expect(agreed).toBe(filled.length);
    const comparison = {
      referenceSystem: 'LevelDB 1.20',
      agreed,
      total: agreed,
      answers: answers.slice(0, 30),
    };
    await expect(serializeComparison(comparison)).toMatchFileSnapshot(
      '../../compared/filters.json',
    );
  });
});

/** (1 − e^(−k/b))^k for b bits and k = ⌊0.69 b⌋ probes. */
test.each([
  [5, 0.0919],
  [10, 0.00844],
  [16, 0.00046],
])('with %d bits per key, the false-positive rate is %d', (bits, expected) => {
  const filter = createBloomFilter(
    Array.from({ length: 10_000 }, (_, i) => name(i)),
    bits,
  );
  const lookups = 200_000;
  let falsePositives = 0;
  for (let key = 0; key < lookups; key++) if (mayContain(filter, name(1e6 + key))) falsePositives++;
  // A fifth more or less: the hash does not spread decimals quite evenly.
  expect(falsePositives / lookups).toBeGreaterThan(0.8 * expected);
  expect(falsePositives / lookups).toBeLessThan(1.2 * expected);
});
