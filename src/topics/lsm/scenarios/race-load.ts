import { sum } from 'd3-array';
import * as v from 'valibot';
import { formatInteger } from '#core/format.ts';
import type { StoreName } from '../engine/others/stores.ts';
import type { RaceSpec } from '../engine/race/record.ts';
import type { CsvWorkload } from '../paste/operations/csv.ts';
import { OPERATION_NAMES } from '../paste/operations/packed.ts';

/** Chosen so that a race takes two seconds on a desktop. */
const OPERATION_COUNT = 200_000;
/** Average; a sequential workload writes each key once. */
const WRITES_PER_KEY = 5;
const KEY_BYTES = 16;
const PUT = OPERATION_NAMES.indexOf('put');

/** Options of the custom race form. The labels join into one sentence, and links store the values. */
export const SETTING_OPTIONS = {
  record: [100, 300, 1000, 4000].map((value) => ({
    value,
    label: `${formatInteger(value)} bytes`,
  })),
  order: [
    { value: 'uniform', label: 'all over the place' },
    { value: 'zipf-like', label: 'mostly to a few keys' },
    { value: 'sequential', label: 'in the order of their keys' },
  ],
  deletes: [
    { value: 0, label: 'without deletes' },
    { value: 0.1, label: 'with a tenth deletes' },
    { value: 0.33, label: 'with a third deletes' },
  ],
  disk: [
    { value: 1, label: 'a fast disk' },
    { value: 10, label: 'a disk ten times slower' },
    { value: 40, label: 'a disk 40 times slower' },
  ],
  memory: [
    { value: 3, label: 'a third' },
    { value: 12, label: 'a twelfth' },
    { value: 50, label: 'a fiftieth' },
  ],
  ratio: [4, 10, 20].map((value) => ({ value, label: `${value} times as large as` })),
} as const;

/** Stores that race together; a picture has room for eight lanes. */
const STORE_GROUPS = {
  classic: ['leveled', 'lazy', 'universal', 'size-tiered', 'fifo', 'b-tree', 'bitcask', 'jungle'],
  today: ['leveled', 'size-tiered', 'incremental', 'unified-t4', 'unified-l10'],
} as const satisfies Readonly<Record<string, readonly StoreName[]>>;

export type SettingName = keyof typeof SETTING_OPTIONS;

const pickOption = <Value extends string | number>(
  options: readonly { readonly value: Value }[],
): v.GenericSchema<Value> => v.picklist(options.map(({ value }) => value));

export const raceInputsSchema = v.strictObject({
  record: pickOption(SETTING_OPTIONS.record),
  order: pickOption(SETTING_OPTIONS.order),
  deletes: pickOption(SETTING_OPTIONS.deletes),
  disk: pickOption(SETTING_OPTIONS.disk),
  memory: pickOption(SETTING_OPTIONS.memory),
  ratio: pickOption(SETTING_OPTIONS.ratio),
  stores: v.picklist(['classic', 'today']),
});
/** Choices of the custom race form. */
export type RaceInputs = v.InferOutput<typeof raceInputsSchema>;

/** The race that a reader asked for, over the operations of a file if there is one. */
export function createRaceSpec(inputs: RaceInputs, csv: CsvWorkload | null): RaceSpec {
  const raceWorkload = csv
    ? createCsvWorkload(csv)
    : createGeneratedWorkload(inputs.record, inputs.order, inputs.deletes);
  const { aliveBytes, ...load } = raceWorkload;
  return {
    ...load,
    memoryBytes: Math.max(1, Math.round(aliveBytes / inputs.memory)),
    diskSlowdown: inputs.disk,
    levelMultiplier: inputs.ratio,
    stores: STORE_GROUPS[inputs.stores],
    by: 'written',
  };
}

type RaceWorkload = Pick<RaceSpec, 'load' | 'keys' | 'keyBytes' | 'workload'> & {
  aliveBytes: number;
};

function createGeneratedWorkload(
  recordBytes: number,
  distribution: (typeof SETTING_OPTIONS)['order'][number]['value'],
  deletes: number,
): RaceWorkload {
  const order = SETTING_OPTIONS.order.find(({ value }) => value === distribution)!.label;
  return {
    load: `records of ${formatInteger(recordBytes)} bytes, written ${order}${deletes > 0 ? ', with deletes' : ''}`,
    keys: distribution === 'sequential' ? OPERATION_COUNT : OPERATION_COUNT / WRITES_PER_KEY,
    keyBytes: KEY_BYTES,
    workload: {
      kind: 'writes',
      distribution,
      operations: OPERATION_COUNT,
      valueBytes: recordBytes - KEY_BYTES,
      deletes,
    },
    aliveBytes: (OPERATION_COUNT / WRITES_PER_KEY) * recordBytes,
  };
}

/** The service fills in the operations, which it gets in columns. */
function createCsvWorkload({ operations, keys, keyBytes }: CsvWorkload): RaceWorkload {
  const sizes = new Float64Array(keys);
  for (const [i, key] of operations.keys.entries())
    if (operations.ops[i] === PUT) sizes[key] = keyBytes + operations.bytes[i]!;
  return {
    load: 'your own operations',
    keys,
    keyBytes,
    workload: { kind: 'list', operations: [] },
    aliveBytes: sum(sizes),
  };
}
