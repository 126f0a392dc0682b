import { formatInteger } from '../../../lab/format.ts';
import type { StoreName } from '../engine/others/stores.ts';
import { STORE_TITLES } from '../engine/race/engine.ts';
import type { RaceLoad } from '../engine/race/record.ts';
import type { CsvWorkload } from '../operations/csv.ts';
import { OPERATION_NAMES } from '../operations/packed.ts';

/** As many as take two seconds on a desktop. */
const OPERATIONS = 200_000;
/** Each key is written so often, unless the keys only grow. */
const TIMES = 5;
const KEY_BYTES = 16;
const PUT = OPERATION_NAMES.indexOf('put');

/** What a reader can set, in words that make one sentence. */
export const CHOICES = {
  record: [100, 300, 1000, 4000].map((value) => ({
    value,
    words: `${formatInteger(value)} bytes`,
  })),
  order: [
    { value: 'uniform', words: 'all over the place' },
    { value: 'zipf-like', words: 'mostly to a few keys' },
    { value: 'sequential', words: 'in the order of their keys' },
  ],
  deletes: [
    { value: 0, words: 'without deletes' },
    { value: 0.1, words: 'with a tenth deletes' },
    { value: 0.33, words: 'with a third deletes' },
  ],
  disk: [
    { value: 1, words: 'a fast disk' },
    { value: 10, words: 'a disk ten times slower' },
    { value: 40, words: 'a disk 40 times slower' },
  ],
  memory: [
    { value: 3, words: 'a third' },
    { value: 12, words: 'a twelfth' },
    { value: 50, words: 'a fiftieth' },
  ],
  ratio: [4, 10, 20].map((value) => ({ value, words: `${value} times as large as` })),
} as const;

export type Knob = keyof typeof CHOICES;
/** Which of its choices each knob stands at. */
export type Chosen = Record<Knob, number>;

/** The race that a reader asked for, over the operations of a file if there is one. */
export function loadOf(chosen: Chosen, csv: CsvWorkload | null): RaceLoad {
  const set = <K extends Knob>(knob: K) =>
    CHOICES[knob][chosen[knob]]!.value as (typeof CHOICES)[K][number]['value'];
  const own = csv ? listed(csv) : generated(set('record'), set('order'), set('deletes'));
  const { aliveBytes, ...load } = own;
  return {
    ...load,
    memoryBytes: Math.max(1, Math.round(aliveBytes / set('memory'))),
    diskSlower: set('disk'),
    levelMultiplier: set('ratio'),
    stores: Object.keys(STORE_TITLES) as StoreName[],
    by: 'written',
  };
}

type Own = Pick<RaceLoad, 'load' | 'keys' | 'keyBytes' | 'workload'> & { aliveBytes: number };

function generated(
  recordBytes: number,
  distribution: (typeof CHOICES)['order'][number]['value'],
  deletes: number,
): Own {
  const order = CHOICES.order.find(({ value }) => value === distribution)!.words;
  return {
    load: `records of ${formatInteger(recordBytes)} bytes, written ${order}${deletes > 0 ? ', with deletes' : ''}`,
    keys: distribution === 'sequential' ? OPERATIONS : OPERATIONS / TIMES,
    keyBytes: KEY_BYTES,
    workload: {
      kind: 'writes',
      distribution,
      operations: OPERATIONS,
      valueBytes: recordBytes - KEY_BYTES,
      deletes,
    },
    aliveBytes: (OPERATIONS / TIMES) * recordBytes,
  };
}

/** The service fills in the operations, which it gets in columns. */
function listed({ operations, keys, keyBytes }: CsvWorkload): Own {
  const sizes = new Float64Array(keys);
  for (const [i, key] of operations.keys.entries())
    if (operations.ops[i] === PUT) sizes[key] = keyBytes + operations.bytes[i]!;
  return {
    load: 'your own operations',
    keys,
    keyBytes,
    workload: { kind: 'list', operations: [] },
    aliveBytes: sizes.reduce((sum, bytes) => sum + bytes, 0),
  };
}
