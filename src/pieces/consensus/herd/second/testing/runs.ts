import { drawInt, seedRandom } from '#core/random.ts';
import { type HerdState, herdEngine, type Lock, type Recipe } from '../runs.ts';

type HerdAction =
  { readonly type: 'release' } | { readonly type: 'leave'; readonly client: number };

/** Lock recipe as the clients follow it. */
export interface Variant {
  readonly recipe: Recipe;
  readonly rechecks: boolean;
}

export interface HerdRun extends Variant {
  readonly actions: readonly HerdAction[];
}

/** State of a lock once all clients have reacted to an action. */
export type Observation = Omit<Lock, 'recipe'>;

export const CLIENTS = 10;
const RANDOM_RUNS = 6;
const RELEASE = { type: 'release' } as const;
const VARIANTS: readonly Variant[] = [
  { recipe: 'all', rechecks: true },
  { recipe: 'queue', rechecks: true },
  { recipe: 'queue', rechecks: false },
];

const createState = ({ recipe, rechecks }: Variant): HerdState =>
  herdEngine.init({ clients: CLIENTS, recipes: [recipe], rechecks }, 1);

/** Draws an order in which all clients go: a holder releases, and a waiting client leaves. */
function drawActions(variant: Variant, seed: number): HerdAction[] {
  const actions: HerdAction[] = [];
  let [state, random] = [createState(variant), seedRandom(seed)];
  while (state.line.length > 0) {
    const waiting = state.line.filter((client) => !state.locks[0]!.holders.includes(client));
    // Draws beyond the waiting clients are releases: about a third.
    const [index, next] = drawInt(random, 0, Math.floor(1.5 * waiting.length));
    const client = waiting[index];
    const action: HerdAction = client === undefined ? RELEASE : { type: 'leave', client };
    actions.push(action);
    [state, random] = [herdEngine.step(state, action).state, next];
  }
  return actions;
}

/** Lists for each variant: releases only, one departure from the middle, and random orders. */
export const listRuns = (): HerdRun[] =>
  VARIANTS.flatMap((variant, index) =>
    [
      Array<HerdAction>(CLIENTS).fill(RELEASE),
      [{ type: 'leave', client: CLIENTS / 2 } as const],
      ...Array.from({ length: RANDOM_RUNS }, (_, run) =>
        drawActions(variant, 1000 * (index * RANDOM_RUNS + run + 1)),
      ),
    ].map((actions) => ({ ...variant, actions })),
  );

/** Formats a run as `queue of 10: r x6`. Clients are counted from 1, as in the figure. */
export function formatRun({ recipe, rechecks, actions }: HerdRun): string {
  const name = `${recipe === 'all' ? 'herd' : 'queue'} of ${CLIENTS}`;
  const moves = actions.map((action) => (action.type === 'leave' ? `x${action.client + 1}` : 'r'));
  return `${name}${rechecks ? '' : ', no second look'}: ${moves.join(' ')}`;
}

const formatClients = (clients: readonly number[]): string =>
  clients.map((client) => client + 1).join(' ') || 'none';

export const formatObservation = ({ notices, requests, notified, holders }: Observation): string =>
  `wake-ups ${notices}, requests ${requests}, woken ${formatClients(notified)}, holders ${formatClients(holders)}`;

/** Returns the formatted observations of the engine: at the start, and after each action. */
export function runOnEngine(run: HerdRun): string[] {
  const states = [createState(run)];
  for (const action of run.actions) states.push(herdEngine.step(states.at(-1)!, action).state);
  return states.map(({ locks }) => formatObservation(locks[0]!));
}
