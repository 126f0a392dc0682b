import type { CourseContext, EngineAction } from '#core/engine.ts';
import { formatCount } from '#core/format.ts';
import { createTextFormat } from '../../kit/key-formats.ts';
import { createPieceTables } from '../../kit/tables.ts';
import {
  assign,
  findPeelable,
  type Hashed,
  hashKey,
  mayContain,
  type Peeled,
  peelAll,
  SIZE,
  xorSlots,
} from './filter.ts';

export const KEY_FORMAT = createTextFormat(8);
const KEYS = ['ant', 'bee', 'cat', 'dog', 'eel', 'fox', 'gnu', 'hen', 'jay', 'owl', 'pig', 'yak'];
const MAX_KEYS = 14;

export interface FuseConfig {
  /** Seed of the hash in the first attempt. */
  readonly seed: number;
}

export interface FuseState {
  readonly config: FuseConfig;
  readonly keys: readonly string[];
  /** Seed of the hash in the current attempt. */
  readonly seed: number;
  readonly hashed: readonly Hashed[];
  readonly peeled: readonly Peeled[];
  /** Number of peeled keys, counted from the last, whose slots have their values. */
  readonly assigned: number;
  /** Key of the latest lookup. */
  readonly query: string | null;
}

export const toHex = (value: number): string => value.toString(16).toUpperCase();
export const listAssigned = ({ peeled, assigned }: FuseState) =>
  peeled.slice(peeled.length - assigned);
export const getValues = (state: FuseState) => assign(state.hashed, listAssigned(state), SIZE);

/** Returns the next step of the construction; `null` once the filter is built. */
export function getNextStep({ keys, hashed, peeled, assigned }: FuseState) {
  if (peeled.length === keys.length) return assigned < keys.length ? 'assign' : null;
  return findPeelable(hashed, peeled, SIZE) ? 'peel' : 'reseed';
}

const start = (keys: readonly string[], seed: number) => ({
  keys,
  seed,
  hashed: keys.map((key) => hashKey(key, seed)),
  peeled: [],
  assigned: 0,
  query: null,
});

/** Builds the whole filter with the first seed, from the given one, for which peeling succeeds. */
function finish(keys: readonly string[], seed: number): Partial<FuseState> {
  const attempt = start(keys, seed);
  const peeled = peelAll(attempt.hashed, SIZE);
  return peeled.length < keys.length
    ? finish(keys, seed + 1)
    : { ...attempt, peeled, assigned: keys.length };
}

function describePeel(state: FuseState): string {
  const { slot } = state.peeled.at(-1)!;
  const next = getNextStep(state);
  const rest = {
    assign: ' All keys are peeled.',
    reseed: ' Now no slot has exactly one key.',
    peel: '',
  };
  return `No other remaining key uses slot ${slot}.${rest[next!]}`;
}

function describeLookup(state: FuseState, { key }: { key: string }): string {
  const [values, hashed] = [getValues(state), hashKey(key, state.seed)];
  const [xor, fingerprint] = [xorSlots(values, hashed), hashed.fingerprint].map(toHex);
  if (!mayContain(values, hashed))
    return `The XOR of its slots is ${xor}, not its fingerprint ${fingerprint}, so it is absent.`;
  return state.keys.includes(key)
    ? `The XOR of its slots is ${xor}, which equals its fingerprint.`
    : `It was never added, but its slots’ XOR equals its fingerprint: a false positive.`;
}

const { row, engine } = createPieceTables<FuseConfig, FuseState>();
const keyField = { key: KEY_FORMAT.schema };
const candidates = () => [{ key: 'elk' }, { key: 'ram' }];

export const fuseEngine = engine({
  init: (config) => ({ config, ...start(KEYS, config.seed) }),
  pendingAction: (state) => {
    const type = getNextStep(state);
    return type ? { type } : null;
  },
  introduction: ({ keys }) =>
    `Each of ${keys.length} keys hashes to a fingerprint and to three of ${SIZE} slots.`,
  actions: {
    peel: {
      refusals: (state) => [getNextStep(state) !== 'peel' && 'No slot has exactly one key.'],
      label({ keys, hashed, peeled }) {
        const next = findPeelable(hashed, peeled, SIZE);
        return `The builder peels ${next ? `“${keys[next.index]}”` : 'a key'}`;
      },
      changes: ({ hashed, peeled }) => ({
        peeled: [...peeled, findPeelable(hashed, peeled, SIZE)!],
      }),
      consequence: describePeel,
    },
    reseed: {
      refusals: (state) => [getNextStep(state) !== 'reseed' && 'Peeling is not stuck.'],
      label: () => 'The builder starts again with a new seed',
      changes: ({ keys, seed }) => start(keys, seed + 1),
      consequence: ({ seed }) => `With seed ${seed}, every key gets new slots.`,
    },
    assign: {
      refusals: (state) => [
        getNextStep(state) !== 'assign' && 'No peeled key is ready for a value.',
      ],
      label: () => 'The builder assigns a value',
      changes: ({ assigned }) => ({ assigned: assigned + 1 }),
      consequence(state) {
        const { index, slot } = listAssigned(state)[0]!;
        return `Slot ${slot} becomes ${toHex(getValues(state)[slot]!)}, so the XOR for “${state.keys[index]}” equals its fingerprint, ${toHex(state.hashed[index]!.fingerprint)}.`;
      },
    },
    finish: {
      refusals: (state) => [!getNextStep(state) && 'The filter is already built.'],
      label: () => 'The builder finishes the filter',
      changes: ({ keys, seed }) => finish(keys, seed),
      consequence: ({ keys, seed }) =>
        `With seed ${seed}, it peels and assigns all ${keys.length} keys.`,
    },
    add: row(keyField, {
      candidates,
      refusals: ({ keys }, { key }) => [
        keys.includes(key) && `The set already has “${key}”.`,
        keys.length === MAX_KEYS && `The figure has room for only ${MAX_KEYS} keys.`,
      ],
      label: (_, { key }) => `You add “${key}”`,
      changes: ({ keys, seed }, { key }) => start([...keys, key], seed),
      consequence: ({ keys }) =>
        `The filter cannot add one key, so the builder starts again with ${formatCount(keys.length, 'key')}.`,
    }),
    lookUp: row(keyField, {
      candidates,
      refusals: (state) => [
        getNextStep(state) && 'A lookup needs a complete filter. Press “Finish building” first.',
      ],
      label: (_, { key }) => `A client looks up “${key}”`,
      changes: (_, { key }) => ({ query: key }),
      consequence: describeLookup,
    }),
  },
  events: { reseed: { mark: ['new seed', 'danger'] }, lookUp: { mark: ['lookup', 'accent'] } },
});

const QUERIES = ['fox', 'cow', 'mink'];

/** Builds the filter. Only the main line goes on to the example's lookups. */
export function fuseCourse(
  state: FuseState,
  { hasDeviated }: CourseContext,
): EngineAction<typeof fuseEngine> | null {
  const type = getNextStep(state);
  if (type) return { type };
  const key = QUERIES[QUERIES.indexOf(state.query ?? '') + 1];
  return key && !hasDeviated ? { type: 'lookUp', key } : null;
}
