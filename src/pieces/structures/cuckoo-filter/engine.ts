import * as v from 'valibot';
import type { CourseContext, EngineAction } from '#core/engine.ts';
import { createTextFormat } from '../../kit/key-formats.ts';
import { createPieceTables } from '../../kit/tables.ts';
import {
  type Buckets,
  EMPTY,
  type Entry,
  findFingerprint,
  type Hashed,
  type Place,
  planInsert,
  setSlot,
  type Write,
} from './filter.ts';
import { formatFingerprint, hashKey, RULES } from './hashing.ts';

export const KEY_FORMAT = createTextFormat(8);
const INITIAL_KEYS =
  'bat hen pike boa kiwi hare moth duck lynx ibis wasp mink swan koi kid asp fly mole auk lamb cow goat frog ram'.split(
    ' ',
  );

export const configSchema = v.strictObject({ bits: v.picklist([4, 8, 12]) });
export type CuckooConfig = v.InferOutput<typeof configSchema>;

export interface CuckooState {
  readonly config: CuckooConfig;
  readonly buckets: Buckets;
  /** Keys that were inserted and not deleted. The filter does not have this list. */
  readonly members: readonly string[];
  /** Latest operation, and its key. */
  readonly operation: 'insert' | 'lookUp' | 'delete';
  readonly current: Hashed;
  /** Writes of the latest insert: those made so far, and those still to come. */
  readonly writes: readonly Write[];
  readonly pending: readonly Write[];
  /** Entry that the latest lookup or delete found. */
  readonly match: (Place & Entry) | null;
  /** Whether the key was a member before the latest lookup or delete. */
  readonly wasMember: boolean;
  /** Entries that were removed by the delete of another key, with the latest last. */
  readonly losses: readonly (Place & Entry & { readonly deletedKey: string })[];
}

const hash = ({ config }: CuckooState, key: string) => hashKey(key, config.bits);
const plan = (state: CuckooState, key: string) =>
  planInsert(state.buckets, hash(state, key), RULES);

function insert(state: CuckooState, key: string): CuckooState {
  const [first, ...pending] = plan(state, key)!;
  return {
    ...state,
    buckets: first!.buckets,
    members: [...state.members, key],
    operation: 'insert',
    current: hash(state, key),
    writes: [first!],
    pending,
    match: null,
  };
}

function lookUp(state: CuckooState, key: string) {
  const current = hash(state, key);
  const place = findFingerprint(state.buckets, current);
  const match = place && { ...place, ...state.buckets[place.bucket]![place.slot]! };
  return { current, match, writes: [], wasMember: state.members.includes(key) };
}

const name = ({ config }: CuckooState, { fingerprint }: Entry) =>
  formatFingerprint(fingerprint, config.bits);

function describeWrite(state: CuckooState): string {
  const { current, writes } = state;
  const { bucket, evicted } = writes.at(-1)!;
  if (writes.length > 1)
    return evicted
      ? `Bucket ${bucket} is full too, so fingerprint ${name(state, evicted)} is kicked out.`
      : `Bucket ${bucket} has a free slot, so the insert is complete.`;
  if (evicted)
    return `Both buckets are full, so its fingerprint, ${name(state, current)}, kicks ${name(state, evicted)} out of bucket ${bucket}.`;
  return bucket === current.pair[0]
    ? `Its first bucket, ${bucket}, has room for its fingerprint, ${name(state, current)}.`
    : `Bucket ${current.pair[0]} is full, so fingerprint ${name(state, current)} goes into its other bucket, ${bucket}.`;
}

function describeLookup(state: CuckooState): string {
  const { current, match, wasMember } = state;
  if (!match)
    return `Neither bucket has fingerprint ${name(state, current)}, ${wasMember ? 'although the key was inserted: a false negative' : 'so the key is absent'}.`;
  return `Bucket ${match.bucket} has fingerprint ${name(state, current)}, ${wasMember ? 'so the filter reports it as present' : `but from “${match.key}”: a false positive`}.`;
}

const refuseWhileKicking = ({ pending }: CuckooState) =>
  pending.length > 0 && 'First move the fingerprint that was kicked out.';

const { row, engine } = createPieceTables<CuckooConfig, CuckooState, 'wrong'>();
const keyField = { key: KEY_FORMAT.schema };
const candidates = () => [{ key: 'cat' }, { key: 'mole' }];
const getKind = ({ match, wasMember }: CuckooState) =>
  Boolean(match) === wasMember ? null : 'wrong';

export const cuckooEngine = engine({
  init: (config) =>
    INITIAL_KEYS.reduce<CuckooState>(
      (before, key) => {
        const state = insert(before, key);
        return { ...state, buckets: state.pending.at(-1)?.buckets ?? state.buckets, pending: [] };
      },
      {
        config,
        buckets: EMPTY,
        members: [],
        operation: 'insert',
        current: hashKey('', config.bits),
        writes: [],
        pending: [],
        match: null,
        wasMember: false,
        losses: [],
      },
    ),
  pendingAction: ({ pending }) => (pending.length > 0 ? { type: 'kick' } : null),
  introduction: ({ members, current }) =>
    `The filter holds the fingerprints of ${members.length} keys. The latest key was “${current.key}”.`,
  actions: {
    insert: row(keyField, {
      candidates,
      refusals: (state, { key }) => [
        refuseWhileKicking(state),
        state.members.includes(key) && `Key “${key}” was already inserted.`,
        !plan(state, key) &&
          `The filter is full: ${RULES.maxKicks} kicks do not find a free slot. Delete a key first.`,
      ],
      label: (_, { key }) => `A client inserts “${key}”`,
      changes: (state, { key }) => insert(state, key),
      consequence: describeWrite,
    }),
    kick: {
      refusals: ({ pending }) => [pending.length === 0 && 'Every fingerprint has a slot.'],
      label(state) {
        const evicted = state.writes.at(-1)?.evicted;
        return `${evicted ? `Fingerprint ${name(state, evicted)}` : 'A fingerprint'} moves to its other bucket`;
      },
      changes: ({ writes, pending: [next, ...pending] }) => ({
        buckets: next!.buckets,
        writes: [...writes, next!],
        pending,
      }),
      consequence: describeWrite,
    },
    lookUp: row(keyField, {
      candidates,
      refusals: (state) => [refuseWhileKicking(state)],
      label: (_, { key }) => `A client looks up “${key}”`,
      changes: (state, { key }) => ({ ...lookUp(state, key), operation: 'lookUp' }),
      consequence: describeLookup,
      kind: getKind,
    }),
    delete: row(keyField, {
      candidates,
      refusals: (state) => [refuseWhileKicking(state)],
      label: (_, { key }) => `A client deletes “${key}”`,
      changes(state, { key }) {
        const found = lookUp(state, key);
        const loss =
          found.match && found.match.key !== key ? [{ ...found.match, deletedKey: key }] : [];
        return {
          ...found,
          losses: [...state.losses, ...loss],
          operation: 'delete',
          buckets: found.match ? setSlot(state.buckets, found.match, null) : state.buckets,
          members: state.members.filter((member) => member !== key),
        };
      },
      consequence(state, { key }) {
        const { match } = state;
        if (!match) return 'Neither bucket has its fingerprint, so nothing changes.';
        const owner = match.key === key ? '' : `, although it came from “${match.key}”`;
        return `The filter removes fingerprint ${name(state, match)} from bucket ${match.bucket}${owner}.`;
      },
      kind: getKind,
    }),
  },
  events: { kick: { mark: ['kick', 'active'] }, wrong: { mark: ['wrong result', 'danger'] } },
});

type Action = EngineAction<typeof cuckooEngine>;

const EXAMPLE = [
  { type: 'insert', key: 'lion' },
  { type: 'insert', key: 'elk' },
  { type: 'insert', key: 'slug' },
  { type: 'lookUp', key: 'slug' },
  { type: 'lookUp', key: 'cat' },
  { type: 'lookUp', key: 'koala' },
  { type: 'delete', key: 'koala' },
  { type: 'lookUp', key: 'mole' },
] as const;

/** Finishes each insert. Only the main line goes on to the example's next operation. */
export function cuckooCourse(
  { pending, operation, current }: CuckooState,
  { hasDeviated }: CourseContext,
): Action | null {
  if (pending.length > 0) return { type: 'kick' };
  const latest = EXAMPLE.findIndex(({ type, key }) => type === operation && key === current.key);
  return hasDeviated ? null : (EXAMPLE[latest + 1] ?? null);
}
