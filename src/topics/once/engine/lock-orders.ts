import type { Step } from '#core/engine.ts';
import {
  type Fence,
  type LockAction,
  type LockConfig,
  type LockEvent,
  type LockState,
  listLostWrites,
  lockEngine,
  WORKER_NAMES,
} from './lock.ts';

/**
 * Schedules over `lockEngine`. An order such as `11222211` has one digit for each line: the number
 * of the worker that runs it. Each worker runs its program once.
 */

type Line = Exclude<LockAction['type'], 'expire'>;

export interface OrderOutcome {
  readonly order: string;
  readonly state: LockState;
  readonly refusalCount: number;
  readonly verdict: 'saved' | 'refused' | 'lost';
}

/** Creates the configuration for a check at the store. Compare-and-set has no lock by default. */
export const createOrderConfig = (fence: Fence, hasLock = fence !== 'cas'): LockConfig => ({
  fence,
  release: hasLock ? 'explicit' : null,
  nouns: ['row', 'write'],
});

export const listLines = ({ release }: LockConfig): readonly Line[] =>
  release ? ['take', 'read', 'write', 'free'] : ['read', 'write'];

/** Returns a worker's line after the prefix of an order; `undefined` if it has run them all. */
export const getNextLine = (config: LockConfig, prefix: string, worker: number): Line | undefined =>
  listLines(config)[[...prefix].filter((digit) => Number(digit) === worker + 1).length];

/** Converts an order to one with the same reads and writes, for workers with or without a lock. */
export function convertOrder(order: string, config: LockConfig): string {
  if (order.length === WORKER_NAMES.length * listLines(config).length) return order;
  if (config.release) return order.replace(/./g, '$&$&');
  return [...order]
    .filter((digit, i) => i > order.indexOf(digit) && i < order.lastIndexOf(digit))
    .join('');
}

/** Runs a worker's next line. Before `take`, the other worker's lease expires. */
export function runLine(
  state: LockState,
  prefix: string,
  worker: number,
): Step<LockState, LockEvent> {
  const type = getNextLine(state.config, prefix, worker)!;
  if (type === 'write' && state.workers[worker]!.copy === null) {
    const caption = `${WORKER_NAMES[worker]} was refused, and has nothing to write.`;
    return { state, events: [{ kind: 'skipped', caption, worker }] };
  }
  if (type !== 'take' || state.holder === null) return lockEngine.step(state, { type, worker });
  const expiry = lockEngine.step(state, { type: 'expire' });
  const next = lockEngine.step(expiry.state, { type, worker });
  return { state: next.state, events: [...expiry.events, ...next.events] };
}

export function runOrder(config: LockConfig, order: string): OrderOutcome {
  let state = lockEngine.init(config, 1);
  let refusalCount = 0;
  for (const [index, digit] of [...order].entries()) {
    const step = runLine(state, order.slice(0, index), Number(digit) - 1);
    state = step.state;
    if (step.events.some(({ kind }) => kind === 'refused')) refusalCount += 1;
  }
  const harmless = refusalCount > 0 ? 'refused' : 'saved';
  const verdict = listLostWrites(state).length > 0 ? 'lost' : harmless;
  return { order, state, refusalCount, verdict };
}

/** Lists all orders that begin with a prefix, ascending. */
export function listOrders(config: LockConfig, prefix = ''): string[] {
  const workers = [0, 1].filter((worker) => getNextLine(config, prefix, worker));
  if (workers.length === 0) return [prefix];
  return workers.flatMap((worker) => listOrders(config, `${prefix}${worker + 1}`));
}

export const runAllOrders = (config: LockConfig): OrderOutcome[] =>
  listOrders(config).map((order) => runOrder(config, order));

export const countVerdict = (
  outcomes: readonly OrderOutcome[],
  wanted: OrderOutcome['verdict'],
): number => outcomes.filter(({ verdict }) => verdict === wanted).length;
