import { range } from 'd3-array';
import * as v from 'valibot';
import { createPieceTables, indexFields } from '../../kit/tables.ts';

export const configSchema = v.object({
  checkout: v.picklist(['eager', 'coordinate', 'manifest']),
  updates: v.picklist(['items', 'quantity', 'dependent']),
});
type CartConfig = v.InferOutput<typeof configSchema>;

interface Update {
  readonly text: string;
  readonly item: string;
  readonly isRemoval: boolean;
  /** Index of the update that a replica must have applied before it admits this one. */
  readonly dependency?: number;
}

const UPDATES: Readonly<Record<CartConfig['updates'], readonly Update[]>> = {
  items: [
    { text: '+book', item: 'book', isRemoval: false },
    { text: '−book', item: 'book', isRemoval: true },
    { text: '+pen', item: 'pen', isRemoval: false },
  ],
  quantity: [
    { text: 'set 2', item: '2 pens', isRemoval: false },
    { text: 'set 3', item: '3 pens', isRemoval: false },
  ],
  dependent: [
    { text: 'set 2', item: '2 pens', isRemoval: false },
    { text: 'set 3', item: '3 pens', isRemoval: false, dependency: 0 },
  ],
};

export interface CartState {
  readonly config: CartConfig;
  /** Number of updates that replica B has accepted. */
  readonly sent: number;
  /** What has reached replica A: admitted updates by their index, and the other messages. */
  readonly log: readonly (number | 'checkout' | 'confirmation' | 'rejected')[];
  /** Number of fixes that have been shown after a checkout that did not wait. */
  readonly fixesShown: number;
}

export const getUpdates = ({ config }: CartState) => UPDATES[config.updates];
export const listInFlight = ({ sent, log }: CartState): number[] =>
  range(sent).filter((update) => !log.includes(update));
export const formatItems = (items: readonly string[]): string => items.join(', ') || 'nothing';

function lacksDependency(state: CartState, update: number): boolean {
  const dependency = getUpdates(state)[update]?.dependency;
  return dependency !== undefined && !state.log.includes(dependency);
}

/** Answers both queries from a log. */
export function query(state: CartState, log = state.log) {
  const updates = log.flatMap((entry) =>
    typeof entry === 'number' ? [getUpdates(state)[entry]!] : [],
  );
  const added = updates.filter(({ isRemoval }) => !isRemoval).map(({ item }) => item);
  const kept = added.filter(
    (item) => !updates.some((each) => each.isRemoval && each.item === item),
  );
  return { added, cart: state.config.updates === 'items' ? kept.toSorted() : added.slice(-1) };
}

export const getCartAtB = (state: CartState): string[] => query(state, range(state.sent)).cart;

/** Finds the entry of the log at which A ships, and the items that it ships. */
export function findShipment(state: CartState) {
  const awaited = { eager: [], coordinate: ['confirmation' as const], manifest: range(state.sent) }[
    state.config.checkout
  ];
  const places = ['checkout' as const, ...awaited].map((entry) => state.log.indexOf(entry));
  if (places.includes(-1)) return null;
  const at = Math.max(...places);
  const items = query(state, state.log.slice(0, at + 1)).cart;
  return { at, items };
}

export const FIXES = ['coordinate', 'manifest'] as const;

/** Whether A has shipped its items and received every update. */
export const isComplete = (state: CartState): boolean =>
  state.config.updates === 'items' &&
  findShipment(state) !== null &&
  listInFlight(state).length === 0;

export const canShowFix = (state: CartState): boolean =>
  isComplete(state) && state.config.checkout === 'eager' && state.fixesShown < FIXES.length;

function explainEntry(state: CartState): string {
  const { config, log, sent } = state;
  const shipment = findShipment(state);
  const cart = formatItems(query(state).cart);
  const missing = listInFlight(state).length;
  if (log.at(-1) === 'rejected')
    return 'A lacks its dependency, set 2, and rejects it. B sends it again.';
  if (shipment?.at === log.length - 1)
    return config.checkout === 'eager'
      ? `A does not wait, and ships its cart: ${cart}.`
      : `A now knows that it has every update, and ships its cart: ${cart}.`;
  if (log.at(-1) === 'checkout')
    return config.checkout === 'coordinate'
      ? 'A asks B whether there are more updates, and waits.'
      : `A has ${sent - missing} of the manifest’s ${sent} updates, so it waits without asking B.`;
  if (missing === 0 && cart !== formatItems(getCartAtB(state)))
    return 'These updates do not commute: in another order, they leave the replicas different.';
  if (shipment?.items.some((item) => !query(state).cart.includes(item)))
    return 'It shipped too early: “in the cart” can shrink, but “ever added” stays true.';
  if (missing === 0 && config.updates === 'dependent' && sent > 1)
    return `A has its dependency, and admits it. Both carts have ${cart}.`;
  return `A’s cart now has: ${cart}.`;
}

const { engine, row } = createPieceTables<CartConfig, CartState>();

export const cartEngine = engine({
  init: (config) => ({ config, sent: 0, log: [], fixesShown: 0 }),
  introduction: () => 'Two replicas store a shopping cart. Replica A answers two queries about it.',
  indexBounds: (state) => ({ update: getUpdates(state).length }),
  actions: {
    accept: {
      refusals: (state) => [
        state.sent === getUpdates(state).length && 'The customer has no more updates.',
      ],
      label: (state) => `Replica B accepts ${getUpdates(state)[state.sent]?.text ?? 'an update'}`,
      changes: ({ sent }) => ({ sent: sent + 1 }),
      consequence: (state) =>
        `It forwards the update to A. B’s cart now has: ${formatItems(getCartAtB(state))}.`,
    },
    deliver: row(indexFields('update'), {
      refusals: (state, { update }) => [
        !listInFlight(state).includes(update) && 'That update is not in transit.',
        lacksDependency(state, update) &&
          state.log.includes('rejected') &&
          'A would reject that update again.',
      ],
      label: (state, { update }) => `Replica A receives ${getUpdates(state)[update]?.text}`,
      changes: (state, { update }) => ({
        log: [...state.log, lacksDependency(state, update) ? 'rejected' : update],
      }),
      consequence: explainEntry,
    }),
    checkout: {
      refusals: (state) => [
        state.sent < getUpdates(state).length && 'The customer is still shopping.',
        state.log.includes('checkout') && 'The customer has checked out.',
      ],
      label: () => 'The customer checks out at A',
      changes: ({ log }) => ({ log: [...log, 'checkout'] }),
      consequence: explainEntry,
    },
    confirm: {
      refusals: (state) => [
        (state.config.checkout !== 'coordinate' ||
          !state.log.includes('checkout') ||
          state.log.includes('confirmation')) &&
          'A is not waiting for a reply.',
        listInFlight(state).length > 0 && 'B replies once its updates have arrived.',
      ],
      label: () => 'B replies “no more”',
      changes: ({ log }) => ({ log: [...log, 'confirmation'] }),
      consequence: explainEntry,
    },
    compare: {
      refusals: (state) => [!canShowFix(state) && 'There is no fix to show now.'],
      label: ({ fixesShown }) =>
        fixesShown === 0 ? 'Fix 1 is to coordinate' : 'Fix 2 lists the updates to wait for',
      changes: ({ fixesShown }) => ({ fixesShown: fixesShown + 1 }),
      consequence: ({ fixesShown }) =>
        fixesShown === 1
          ? 'Before it ships, A asks every other replica whether more updates exist.'
          : 'A asks nobody. Only “ever added” is safe without a fix.',
    },
  },
  events: { checkout: { mark: ['checkout', 'accent'] } },
});
