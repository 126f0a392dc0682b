import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '../../../../lab/action.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { type BloomFilter, bitsOf, isSet, makeFilter, mayHold } from './bloom.ts';

export const MOST_BITS = 20;

export interface FilterConfig {
  /** Keys of each table, in the order in which the tables are asked. */
  readonly tables: readonly (readonly string[])[];
  readonly bitsPerKey: number;
  /** What is looked up, one after the other. */
  readonly lookups: readonly string[];
}

/** What asking a table came to. */
export type Answer =
  /** A bit was empty: the key cannot be there, and the table stays shut. */
  | 'no'
  /** Every bit was set by other keys: the table is opened for nothing. */
  | 'in vain'
  | 'found';

export interface FilterState {
  readonly config: FilterConfig;
  readonly bitsPerKey: number;
  /** `null` where there are no filters. */
  readonly filters: readonly (BloomFilter | null)[];
  readonly lookup: number;
  /** One for each table that was asked in this lookup. */
  readonly answers: readonly Answer[];
}

type FilterEvent = { readonly kind: 'asked' | 'in-vain' | 'looked-up' | 'rebuilt' };

const { row, engine } = createEngineTables<FilterConfig, FilterState, FilterEvent>();
const bitsPerKey = { bits: v.pipe(nonNegativeInteger, v.maxValue(MOST_BITS)) };

export const keyOf = ({ config, lookup }: FilterState): string => config.lookups[lookup]!;
const isOver = ({ config, answers }: FilterState): boolean =>
  answers.length === config.tables.length || answers.at(-1) === 'found';

function filtersFor(config: FilterConfig, bitsPerKey: number): FilterState['filters'] {
  return config.tables.map((keys) => (bitsPerKey === 0 ? null : makeFilter(keys, bitsPerKey)));
}

function answerOf(state: FilterState): Answer {
  const [table, key] = [state.answers.length, keyOf(state)];
  const filter = state.filters[table]!;
  if (filter && !mayHold(filter, key)) return 'no';
  return state.config.tables[table]!.includes(key) ? 'found' : 'in vain';
}

export const filterEngine = engine({
  init: (config) => ({
    config,
    bitsPerKey: config.bitsPerKey,
    filters: filtersFor(config, config.bitsPerKey),
    lookup: 0,
    answers: [],
  }),
  actions: {
    /** The next table's filter, and the table if need be. */
    ask: {
      refusal: (state) => (isOver(state) ? 'This lookup is over.' : null),
      label: () => 'Ask the next file',
      apply(state) {
        const answer = answerOf(state);
        const kind = answer === 'in vain' ? 'in-vain' : 'asked';
        return { state: { ...state, answers: [...state.answers, answer] }, events: [{ kind }] };
      },
    },
    'look-up': {
      refusal: ({ config, lookup }) =>
        lookup + 1 < config.lookups.length ? null : 'There is no other key to look up.',
      label: () => 'Look up another key',
      apply: (state) => ({
        state: { ...state, lookup: state.lookup + 1, answers: [] },
        events: [{ kind: 'looked-up' }],
      }),
    },
    /** All filters anew, with so many bits for each key. */
    rebuild: row(bitsPerKey, {
      candidates: () => [0, 5, 10, 16].map((bits) => ({ bits })),
      refusal: (state, { bits }) =>
        bits === state.bitsPerKey ? `The filters have ${bits} bits a key.` : null,
      label: (_, { bits }) => `Give each key ${bits} bits`,
      apply: (state, { bits }) => ({
        state: {
          ...state,
          bitsPerKey: bits,
          filters: filtersFor(state.config, bits),
          answers: [],
        },
        events: [{ kind: 'rebuilt' }],
      }),
    }),
  },
  events: { 'in-vain': { mark: ['A file opened for nothing', 'danger'] } },
  stepSizes: { table: 'File' },
  caption,
  invariants: {
    'a filter never hides a key': ({ config, filters }) => {
      for (const [i, keys] of config.tables.entries()) {
        const hidden = keys.find((key) => filters[i] && !mayHold(filters[i], key));
        if (hidden) return `Table ${i + 1} holds ${hidden}, and its filter says that it does not.`;
      }
      return null;
    },
  },
});

function caption(state: FilterState, [event]: readonly FilterEvent[]): string {
  const { answers, filters, bitsPerKey } = state;
  const key = keyOf(state);
  const file = answers.length;
  const answer = answers.at(-1);
  if (event?.kind === 'rebuilt')
    return bitsPerKey === 0
      ? 'Without filters every file has to be opened.'
      : `Each key has ${bitsPerKey} bits now, and ${key} is looked up again.`;
  if (answer === undefined)
    return `Which file has ${key}? Each keeps a filter of its keys in memory, and that is asked first.`;
  const filter = filters[file - 1]!;
  if (!filter)
    return `File ${file} has no filter, so it is opened. ${answer === 'found' ? 'The key is there.' : 'The key is not there.'}`;
  if (answer === 'no') {
    const empty = bitsOf(key, filter).findIndex((bit) => !isSet(filter, bit)) + 1;
    return `File ${file}: bit ${empty} of ${filter.probes} is empty. If the key were there, it would be set. The file stays shut.`;
  }
  const all = `File ${file}: all ${filter.probes} bits are set, so it is opened.`;
  return answer === 'found'
    ? `${all} The key is there.`
    : `${all} The key is not there: other keys had set those bits. This is a false positive.`;
}

/** Table by table, and then the next key. */
export const filterCourse = (state: FilterState): ActionOf<typeof filterEngine.actions> | null =>
  filterEngine.enabled(state).find(({ type }) => type !== 'rebuild') ?? null;

/** Of so many keys that were never added, the share for which a filter says “maybe”. */
export function vainShare(mayHold: (key: string) => boolean): number {
  const asked = 10_000;
  let vain = 0;
  for (let i = 0; i < asked; i++) if (mayHold(`nobody${i}`)) vain++;
  return vain / asked;
}

export const THOUSAND: readonly string[] = Array.from({ length: 1000 }, (_, i) => `user${i}`);
