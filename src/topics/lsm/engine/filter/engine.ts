import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import {
  type BloomFilter,
  createBloomFilter,
  getProbeBits,
  isBitSet,
  mayContain,
} from './bloom.ts';

export const MAX_BITS_PER_KEY = 20;

export interface FilterConfig {
  /** Keys of each table, in probe order. */
  readonly tables: readonly (readonly string[])[];
  readonly bitsPerKey: number;
  /** Keys to look up, in order. */
  readonly lookups: readonly string[];
}

/** Result of probing one table. */
export type ProbeResult =
  /** The filter rules the key out, so the table is not read. */
  | 'no'
  /** False positive: the table is read and does not hold the key. */
  | 'in vain'
  | 'found';

export interface FilterState {
  readonly config: FilterConfig;
  readonly bitsPerKey: number;
  /** Filter of each table; all `null` if `bitsPerKey` is 0. */
  readonly filters: readonly (BloomFilter | null)[];
  readonly lookupIndex: number;
  /** One result per table probed so far in the current lookup. */
  readonly probeResults: readonly ProbeResult[];
}

type FilterEvent = { readonly kind: 'asked' | 'in-vain' | 'looked-up' | 'rebuilt' };

const { row, engine } = createEngineTables<FilterConfig, FilterState, FilterEvent>();
export const bitsPerKeySchema = v.pipe(nonNegativeInteger, v.maxValue(MAX_BITS_PER_KEY));

export const getLookupKey = ({ config, lookupIndex }: FilterState): string =>
  config.lookups[lookupIndex]!;
const isLookupFinished = ({ config, probeResults }: FilterState): boolean =>
  probeResults.length === config.tables.length || probeResults.at(-1) === 'found';

function buildFilters(config: FilterConfig, bitsPerKey: number): FilterState['filters'] {
  return config.tables.map((keys) =>
    bitsPerKey === 0 ? null : createBloomFilter(keys, bitsPerKey),
  );
}

function probeNextTable(state: FilterState): ProbeResult {
  const [table, key] = [state.probeResults.length, getLookupKey(state)];
  const filter = state.filters[table]!;
  if (filter && !mayContain(filter, key)) return 'no';
  return state.config.tables[table]!.includes(key) ? 'found' : 'in vain';
}

export const filterEngine = engine({
  init: (config) => ({
    config,
    bitsPerKey: config.bitsPerKey,
    filters: buildFilters(config, config.bitsPerKey),
    lookupIndex: 0,
    probeResults: [],
  }),
  actions: {
    /** Probes the next table's filter, and reads the table on a match. */
    ask: {
      refusal: (state) => (isLookupFinished(state) ? 'This lookup is over.' : null),
      label: () => 'Test the next SSTable’s filter',
      apply(state) {
        const answer = probeNextTable(state);
        const kind = answer === 'in vain' ? 'in-vain' : 'asked';
        return {
          state: { ...state, probeResults: [...state.probeResults, answer] },
          events: [{ kind }],
        };
      },
    },
    'look-up': {
      refusal: ({ config, lookupIndex }) =>
        lookupIndex + 1 < config.lookups.length ? null : 'There is no other key to look up.',
      label: () => 'Look up another key',
      apply: (state) => ({
        state: { ...state, lookupIndex: state.lookupIndex + 1, probeResults: [] },
        events: [{ kind: 'looked-up' }],
      }),
    },
    /** Rebuilds all filters with another number of bits per key. */
    rebuild: row(
      { bits: bitsPerKeySchema },
      {
        candidates: () => [0, 5, 10, 16].map((bits) => ({ bits })),
        refusal: (state, { bits }) =>
          bits === state.bitsPerKey ? `The filters already have ${bits} bits per key.` : null,
        label: (_, { bits }) => `Use ${bits} bits per key`,
        apply: (state, { bits }) => ({
          state: {
            ...state,
            bitsPerKey: bits,
            filters: buildFilters(state.config, bits),
            probeResults: [],
          },
          events: [{ kind: 'rebuilt' }],
        }),
      },
    ),
  },
  events: { 'in-vain': { mark: ['False positive', 'danger'] } },
  stepSizes: { table: 'SSTable' },
  caption,
  invariants: {
    'a filter never hides a key': ({ config, filters }) => {
      for (const [i, keys] of config.tables.entries()) {
        const hidden = keys.find((key) => filters[i] && !mayContain(filters[i], key));
        if (hidden) return `Table ${i + 1} holds ${hidden}, and its filter says that it does not.`;
      }
      return null;
    },
  },
});

function caption(state: FilterState, [event]: readonly FilterEvent[]): string {
  const { probeResults, filters, bitsPerKey } = state;
  const key = getLookupKey(state);
  const file = probeResults.length;
  const answer = probeResults.at(-1);
  if (answer === undefined && bitsPerKey === 0)
    return 'Without Bloom filters, a lookup has to read every SSTable until it finds the key.';
  if (event?.kind === 'rebuilt')
    return `The Bloom filters now have ${bitsPerKey} bits per key, and the lookup of ${key} starts again.`;
  if (answer === undefined)
    return `A lookup of ${key} starts. It tests each SSTable’s Bloom filter before reading that SSTable.`;
  const filter = filters[file - 1]!;
  if (!filter)
    return `SSTable ${file} has no Bloom filter, so the lookup reads it, and ${answer === 'found' ? 'finds' : 'does not find'} the key.`;
  if (answer === 'no') {
    const unset = getProbeBits(key, filter).filter((bit) => !isBitSet(filter, bit)).length;
    return `The lookup skips SSTable ${file}, because its Bloom filter has ${unset} of the key’s ${filter.probes} bits unset.`;
  }
  return answer === 'found'
    ? `All ${filter.probes} tested bits are set, so the lookup reads SSTable ${file} and finds the key.`
    : `False positive: other keys have set all ${filter.probes} bits, so the lookup reads SSTable ${file} and finds nothing.`;
}

/** Default next action: probe table by table, then look up the next key. */
export const filterCourse = (state: FilterState): ActionOf<typeof filterEngine.actions> | null =>
  filterEngine.enabled(state).find(({ type }) => type !== 'rebuild') ?? null;

/** Returns the fraction of 10,000 absent keys that pass a filter's membership test. */
export function measureFalsePositiveRate(test: (key: string) => boolean): number {
  const lookups = 10_000;
  let falsePositives = 0;
  for (let i = 0; i < lookups; i++) if (test(`nobody${i}`)) falsePositives++;
  return falsePositives / lookups;
}

export const SAMPLE_KEYS: readonly string[] = Array.from({ length: 1000 }, (_, i) => `user${i}`);
