import * as v from 'valibot';
import type { CourseContext } from '#core/engine.ts';
import { formatCount } from '#core/format.ts';
import { createNumberFormat } from '../../kit/key-formats.ts';
import { createPieceTables } from '../../kit/tables.ts';
import {
  buildTable,
  getHome,
  insertKey,
  listFunnelSlots,
  measure,
  type Probe,
  type Slots,
  type Strategy,
} from './table.ts';

export const KEY_FORMAT = createNumberFormat(1, 99);
export const SIZE = 16;
export const KEYS = [79, 31, 49, 60, 52, 81, 65, 67, 8, 83, 94, 55];
/** Number of those keys that the tables have in the first frame. */
const INITIAL_KEYS = 9;

export const configSchema = v.strictObject({ lower: v.picklist(['robin-hood', 'funnel']) });
export type ProbingConfig = v.InferOutput<typeof configSchema>;

type Snapshot = Probe & { readonly slots: Slots };

export interface Table {
  readonly strategy: Strategy;
  readonly slots: Slots;
  /** Probes of the latest insert: those made so far, and those still to come. */
  readonly made: readonly Snapshot[];
  readonly pending: readonly Snapshot[];
}

export interface ProbingState {
  readonly config: ProbingConfig;
  /** Linear probing, and the strategy that it is compared with. */
  readonly tables: readonly Table[];
  /** Key of the latest insert. */
  readonly key: number | null;
  readonly isMeasured: boolean;
}

export const isProbing = ({ tables }: ProbingState): boolean =>
  tables.some(({ pending }) => pending.length > 0);
const hasKey = ({ tables }: ProbingState, key: number) =>
  tables[0]!.slots.some((entry) => entry?.key === key);

function probe(table: Table): Table {
  const [next, ...pending] = table.pending;
  return next ? { ...table, slots: next.slots, made: [...table.made, next], pending } : table;
}

function startInsert(table: Table, key: number): Table {
  const slots = [...table.slots];
  const pending = Array.from(insertKey(table.strategy, slots, key), (each) => ({
    ...each,
    slots: [...slots],
  }));
  return probe({ ...table, made: [], pending });
}

function describeProbe({ tables, key }: ProbingState): string {
  const [upper, lower] = tables.map(({ made }) => made.at(-1)!) as [Snapshot, Snapshot];
  if (tables[1]!.strategy === 'funnel') {
    const [first, second] = [upper, lower].map(({ slot, carried }) =>
      carried ? `finds slot ${slot} taken` : `has stored it in slot ${slot}`,
    );
    return `Linear probing ${first}. The funnel ${second}.`;
  }
  const { slot, carried, isSwap, slots } = lower;
  const describeDistance = (moved: number) =>
    `${moved} (${formatCount((slot - getHome(moved, SIZE) + SIZE) % SIZE, 'slot')} from home)`;
  if (isSwap)
    return `Robin Hood swaps ${describeDistance(slots[slot]!.key)} with ${describeDistance(carried!.key)}.`;
  if (carried) return `Slot ${slot} is taken, so both tables will try the next slot.`;
  const stored = slots[slot]!.key;
  if (stored === key) return `Slot ${slot} is free, so both tables store ${key} there.`;
  return `Slot ${slot} is free. Linear probing stores ${key} there, and Robin Hood stores ${stored}.`;
}

function describeTotals({ tables }: ProbingState): string {
  const [upper, lower] = tables.map(({ slots }) => measure(slots));
  const other = tables[1]!.strategy === 'funnel' ? 'the funnel' : 'Robin Hood';
  return `The longest lookup takes ${formatCount(upper!.longest, 'probe')} with linear probing, and ${lower!.longest} with ${other}.`;
}

const refuseWhileProbing = (state: ProbingState) =>
  isProbing(state) && 'First probe until the current key has a slot.';

const { row, engine } = createPieceTables<ProbingConfig, ProbingState, 'swap'>();

export const probingEngine = engine({
  init: (config) => ({
    config,
    tables: (['linear', config.lower] as const).map((strategy) => ({
      strategy,
      slots: buildTable(strategy, SIZE, KEYS.slice(0, INITIAL_KEYS)),
      made: [],
      pending: [],
    })),
    key: null,
    isMeasured: false,
  }),
  pendingAction: (state) => (isProbing(state) ? { type: 'probe' } : null),
  introduction: () =>
    `Two hash tables with ${SIZE} slots hold the same ${INITIAL_KEYS} keys. A key’s hash selects its home slot.`,
  actions: {
    insert: row(
      { key: KEY_FORMAT.schema },
      {
        candidates: () => [{ key: 7 }, { key: 42 }],
        refusals: (state, { key }) => [
          refuseWhileProbing(state),
          hasKey(state, key) && `The tables already have key ${key}.`,
          !state.tables[0]!.slots.includes(null) &&
            'All slots are taken. A real table would have grown by now.',
          state.config.lower === 'funnel' &&
            listFunnelSlots(key).every((slot) => state.tables[1]!.slots[slot]) &&
            `The funnel has no free slot on the path of key ${key}.`,
        ],
        label: (_, { key }) => `Key ${key} hashes to slot ${getHome(key, SIZE)}`,
        changes: ({ tables }, { key }) => ({
          tables: tables.map((table) => startInsert(table, key)),
          key,
          isMeasured: false,
        }),
        consequence: describeProbe,
      },
    ),
    probe: {
      refusals: (state) => [!isProbing(state) && 'No key needs a slot.'],
      label: ({ key }) => `The insert of ${key ?? 'a key'} continues`,
      changes: ({ tables }) => ({ tables: tables.map(probe) }),
      consequence: describeProbe,
      kind: ({ tables }) => (tables[1]!.made.at(-1)!.isSwap ? 'swap' : null),
    },
    measure: {
      refusals: (state) => [refuseWhileProbing(state)],
      label: () => 'A client looks up every key',
      changes: ({ tables }) => ({
        tables: tables.map((table) => ({ ...table, made: [] })),
        isMeasured: true,
      }),
      consequence: describeTotals,
    },
  },
  events: { swap: { mark: ['swap', 'active'] } },
});

/** Finishes each insert. Only the main line goes on to the example's next key. */
export function probingCourse(state: ProbingState, { hasDeviated }: CourseContext) {
  if (isProbing(state)) return { type: 'probe' } as const;
  const key = KEYS.find((each) => !hasKey(state, each));
  if (key && !hasDeviated) return { type: 'insert', key } as const;
  return state.isMeasured ? null : ({ type: 'measure' } as const);
}
