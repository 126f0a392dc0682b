import * as v from 'valibot';
import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { isSameValue } from '#core/timeline.ts';
import { createBloomFilter, getProbeBits, mayContain } from '../engine/filter/bloom.ts';
import {
  bitsPerKeySchema,
  type FilterConfig,
  filterCourse,
  filterEngine,
} from '../engine/filter/engine.ts';

const TABLE_COUNT = 7;
const KEYS_PER_TABLE = 12;
const BITS_PER_KEY = 10;

const tables = Array.from({ length: TABLE_COUNT }, (_, table) =>
  Array.from({ length: KEYS_PER_TABLE }, (_, i) => `user${100 + i * TABLE_COUNT + table}`),
);

/** Whether a key's bits lie far enough apart to be distinguished in the figure. */
function isSpread(key: string): boolean {
  const bits = getProbeBits(key, createBloomFilter(tables[0]!, BITS_PER_KEY)).sort((a, b) => a - b);
  return bits.every((bit, i) => i === 0 || bit - bits[i - 1]! > 3);
}

/** Searches for the first absent key that is a false positive in exactly one filter. */
function findFalsePositiveKey(): string {
  const filters = tables.map((keys) => createBloomFilter(keys, BITS_PER_KEY));
  for (let i = 1000; ; i++) {
    const at = filters.flatMap((filter, table) => (mayContain(filter, `user${i}`) ? [table] : []));
    const [only, another] = at;
    if (only! > 1 && only! < TABLE_COUNT - 1 && another === undefined && isSpread(`user${i}`))
      return `user${i}`;
  }
}

const config: FilterConfig = {
  tables,
  bitsPerKey: BITS_PER_KEY,
  lookups: [tables[4]![7]!, findFalsePositiveKey()],
};

export const filterScenario: AnyScenario = defineScenario(filterEngine, {
  id: 'filters',
  title: 'Seven SSTables with Bloom filters',
  summary: 'Bloom filters let a lookup skip SSTables. Then an absent key causes a false positive.',
  config,
  configSchema: v.strictObject({
    tables: v.custom<FilterConfig['tables']>((input) => isSameValue(input, tables)),
    bitsPerKey: bitsPerKeySchema,
    lookups: v.custom<FilterConfig['lookups']>((input) => isSameValue(input, config.lookups)),
  }),
  describeSettings: ({ bitsPerKey }) => [`Bits per key: ${bitsPerKey}`],
  settingActions: { types: ['rebuild'], toConfig: ({ bitsPerKey }) => ({ ...config, bitsPerKey }) },
  course: filterCourse,
  maxFrames: 60,
  phases: { 'present key': 0, 'absent key': 6 },
  labels: {
    'first-no': ({ state }) => state.probeResults.length === 1,
    found: ({ state }) => state.probeResults.at(-1) === 'found',
    'in-vain': ({ state }) => state.probeResults.at(-1) === 'in vain',
    end: ({ state }) => state.lookupIndex === 1 && state.probeResults.length === TABLE_COUNT,
  },
  opening: {
    from: 0,
    prompt: `Any of seven SSTables may hold the key ${config.lookups[0]}. How many must the lookup read?`,
    buttonLabel: 'Look up the key',
  },
  figures: ['Filter'],
  poster: 'found',
});
