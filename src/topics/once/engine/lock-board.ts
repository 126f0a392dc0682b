import * as v from 'valibot';
import { nonNegativeInteger } from '#core/action.ts';
import { type ActionIn, createEngineTables } from '#core/engine-tables.ts';
import {
  FENCES,
  type Fence,
  LOCK_MARKS,
  type LockEvent,
  type LockState,
  lockEngine,
  WORKER_NAMES,
} from './lock.ts';
import {
  convertOrder,
  countVerdict,
  createOrderConfig,
  getNextLine,
  listOrders,
  runAllOrders,
  runLine,
  runOrder,
} from './lock-orders.ts';

/** Engine that shows every order of two workers as a tile, and plays any one of them. */

interface LockBoardConfig {
  readonly fence: Fence;
  /** Whether the reader has chosen the check. The tiles are then shown from the start. */
  readonly hasOwnSettings?: true;
}

export interface LockBoardState {
  readonly lock: LockState;
  /** Selected order. */
  readonly order: string;
  /** Part of the order that has been run. */
  readonly prefix: string;
  readonly showsTiles: boolean;
}

/** Order in which B does all its work while A pauses between its read and its write. */
export const PAUSE_ORDER = '11222211';
const PAUSE_ORDER_WITHOUT_LOCK = '1221';
export const FENCE_SENTENCES: Readonly<Record<Fence, string>> = {
  none: 'No check',
  write: 'Token check on writes',
  both: 'Token check on reads and writes',
  cas: 'Compare-and-set without a lock',
};

export const spellOrder = (order: string): string =>
  [...order].map((digit) => WORKER_NAMES[Number(digit) - 1]).join('');

function captionTiles({ config }: LockState): string {
  const outcomes = runAllOrders(config);
  const [lost, refused] = [countVerdict(outcomes, 'lost'), countVerdict(outcomes, 'refused')];
  const refusals =
    refused > 0 ? `In ${refused} a worker is rejected and can retry.` : 'Select a tile to run it.';
  return `${FENCE_SENTENCES[config.fence]}: an update is lost in ${lost || 'none'} of ${outcomes.length} interleavings. ${refusals}`;
}

const { row, engine } = createEngineTables<LockBoardConfig, LockBoardState, LockEvent>();

const actions = {
  step: row(
    { worker: nonNegativeInteger },
    {
      refusal: ({ lock, prefix }, { worker }) =>
        getNextLine(lock.config, prefix, worker) ? null : `${WORKER_NAMES[worker]} is done.`,
      label: ({ lock, prefix }, { worker }) =>
        lockEngine.describe(lock, { type: getNextLine(lock.config, prefix, worker)!, worker }),
      apply(state, { worker }) {
        const { state: lock, events } = runLine(state.lock, state.prefix, worker);
        const prefix = `${state.prefix}${worker + 1}`;
        const rest = state.order.slice(state.prefix.length).replace(`${worker + 1}`, '');
        return { state: { ...state, lock, prefix, order: prefix + rest }, events };
      },
    },
  ),
  watch: row(
    { order: v.pipe(v.string(), v.maxLength(PAUSE_ORDER.length)) },
    {
      refusal: ({ lock }, { order }) =>
        listOrders(lock.config).includes(order) ? null : 'There is no such interleaving.',
      label: (_, { order }) => `Run the interleaving ${spellOrder(order)}`,
      apply: (state, { order }) => ({
        state: { ...state, lock: lockEngine.init(state.lock.config, 1), order, prefix: '' },
        events: [],
      }),
    },
  ),
  /** Shows the tiles for a check at the store, and the end of the selected order under it. */
  tiles: row(
    { fence: v.picklist(FENCES) },
    {
      candidates: () => FENCES.map((fence) => ({ fence })),
      label: (_, { fence }) => `${FENCE_SENTENCES[fence]}: try every interleaving`,
      apply(state, { fence }) {
        const config = createOrderConfig(fence);
        const orders = listOrders(config);
        const order = [state.order, PAUSE_ORDER, PAUSE_ORDER_WITHOUT_LOCK].find((each) =>
          orders.includes(each),
        )!;
        const lock = runOrder(config, order).state;
        return { state: { lock, order, prefix: order, showsTiles: true }, events: [] };
      },
    },
  ),
};

export type LockBoardAction = ActionIn<typeof actions>;

export const lockBoardEngine = engine({
  init: ({ fence, hasOwnSettings = false }) => ({
    lock: lockEngine.init(createOrderConfig(fence), 1),
    order: convertOrder(PAUSE_ORDER, createOrderConfig(fence)),
    prefix: '',
    showsTiles: hasOwnSettings,
  }),
  indexBounds: () => ({ worker: WORKER_NAMES.length }),
  actions,
  events: LOCK_MARKS,
  caption({ lock, prefix, order, showsTiles }, events) {
    if (events.length > 0) return events.map(({ caption }) => caption).join(' ');
    if (prefix === order) return captionTiles(lock);
    return showsTiles || order !== PAUSE_ORDER
      ? `In this run, the workers take steps in the order ${[...spellOrder(order)].join(' ')}.`
      : lockEngine.caption(lock, []);
  },
});
