import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import {
  describeInitialState,
  describeSerialMatch,
  describeStep,
  describeStop,
  formatOrder,
  getTxnName,
} from '../captions.ts';
import { formatSystemAndLevel } from '../display/level-names.ts';
import { isolationEngine } from '../engine.ts';
import { settingsEntries } from '../exploration/setup.ts';
import { canSend, createInitialState } from '../scheduler.ts';
import type { Outcome } from '../serializability.ts';
import { type IsolationEvent, isFinished, type State } from '../state.ts';
import { stepOrRetry } from '../steps.ts';
import { findSystem } from '../systems/levels.ts';
import { analyzeSetup, getSetupError, type Setup, toFixedConfig } from './setup.ts';

export interface SimulatorConfig extends Setup {
  /** Interleaving that Step follows, such as `121212`. Default: strict alternation. */
  readonly order?: string;
  /** What a link stores of typed SQL. */
  readonly computedFrom?: unknown;
}

export interface SimulatorState {
  readonly setup: Setup;
  readonly database: State;
  /** Transaction ID of each statement in the interleaving that Step follows. */
  readonly plan: readonly number[];
}

type SimulatorEvent =
  | IsolationEvent
  | { readonly kind: 'selected'; readonly order: string }
  /** `isRerun`: whether the statements sent so far were run again under the new settings. */
  | { readonly kind: 'configured'; readonly isRerun: boolean };

const toPlan = (order: string): readonly number[] => [...order].map((digit) => Number(digit) - 1);

/** Returns the first aborted transaction that has not been retried yet; −1 if none. */
const findRetry = ({ txns, sendOrder }: State): number =>
  txns.findIndex(
    ({ status, line }, txn) =>
      status === 'aborted' && sendOrder.filter((each) => each === txn).length <= line + 1,
  );

/** An aborted transaction is retried after all others have ended, as in the grid of interleavings. */
export const canRun = ({ setup, database }: SimulatorState, txn: number): boolean =>
  canSend(database, txn) ||
  (setup.again && database.txns.every(isFinished) && findRetry(database) === txn);

/** Returns the transaction that Step runs next; `undefined` at the end of the run. */
function getNextTxn(state: SimulatorState): number | undefined {
  const { database, plan } = state;
  const unsent = [...plan];
  for (const txn of database.sendOrder)
    if (unsent.includes(txn)) unsent.splice(unsent.indexOf(txn), 1);
  const byProgress = [...database.txns.keys()].sort(
    (a, b) => database.txns[a]!.line - database.txns[b]!.line,
  );
  return [...unsent, ...byProgress].find((txn) => canRun(state, txn));
}

/** Returns the outcome of a finished run; `undefined` while a statement can still be run. */
export function findOutcome(state: SimulatorState): Outcome | undefined {
  if (getNextTxn(state) !== undefined) return undefined;
  const sent = state.database.sendOrder.join();
  return analyzeSetup(state.setup).outcomes.find((outcome) => outcome.sent.join() === sent);
}

const start = (setup: Setup, plan: readonly number[]): SimulatorState => ({
  setup,
  database: createInitialState(toFixedConfig(setup)),
  plan,
});

/** Repeats the run so far under other settings. A finished run is finished again. */
function rerun(before: SimulatorState, setup: Setup): SimulatorState {
  const { sendOrder } = before.database;
  const wasOver = getNextTxn(before) === undefined;
  const followsPlan = sendOrder.every((txn, i) => txn === before.plan[i]);
  let state = start(setup, followsPlan ? before.plan : sendOrder);
  for (let count = 0; wasOver || count < sendOrder.length; count += 1) {
    const txn = getNextTxn(state);
    if (txn === undefined) break;
    state = { ...state, database: stepOrRetry(state.database, txn).state };
  }
  return state;
}

const applySettings = ({ id, own, fix }: Setup, settings: Omit<Setup, 'id'>): Setup => ({
  id,
  ...(own && { own }),
  ...(fix && { fix }),
  ...settings,
});

function describeEnd(state: SimulatorState): string {
  const outcome = findOutcome(state);
  return outcome ? describeSerialMatch(state.database, outcome.verdict) : '';
}

function describeSettings(state: SimulatorState, isRerun: boolean): string {
  const { setup, database } = state;
  const settings = formatSystemAndLevel(setup.system, setup.level);
  if (database.stop) return describeStop(database, database.stop);
  if (!isRerun) {
    const { tally } = analyzeSetup(setup);
    if (!tally) return `${settings}: the simulation cannot finish every interleaving.`;
    const { orders, wrong, aborts } = tally;
    return `${settings}: ${wrong.state + wrong.reads} of ${orders} interleavings have an anomaly, and ${aborts} have an abort.`;
  }
  const aborted = database.txns.findIndex(({ status }) => status === 'aborted');
  const cause = database.txns[aborted]?.doomedBy ? ' for two rw-dependencies' : '';
  const end = aborted < 0 ? describeEnd(state) : ` ${getTxnName(aborted)} is aborted${cause}.`;
  return `The same interleaving runs on ${settings}.${end}`;
}

const { row, engine } = createEngineTables<SimulatorConfig, SimulatorState, SimulatorEvent>();

/** Engine of the simulator: runs two sessions statement by statement, under changing settings. */
export const simulatorEngine = engine({
  init: ({ order = '', computedFrom: _, ...setup }) => start(setup, toPlan(order)),
  indexBounds: ({ database }) => ({ txn: database.txns.length }),
  actions: {
    run: row(
      { txn: nonNegativeInteger },
      {
        refusal: (state, { txn }) =>
          canRun(state, txn) ? null : isolationEngine.refusalReason(state.database, { txn }),
        label: ({ database }, action) => isolationEngine.describe(database, action),
        apply(state, { txn }) {
          const { state: database, events } = stepOrRetry(state.database, txn);
          return { state: { ...state, database }, events };
        },
      },
    ),
    /** Starts over, with another interleaving for Step to follow. */
    select: row(
      { order: v.string() },
      {
        candidates: () => [],
        refusal: ({ setup }, { order }) =>
          analyzeSetup(setup).outcomes.some((outcome) => outcome.order === order)
            ? null
            : 'These transactions have no such interleaving.',
        label: (_, { order }) => `Interleaving ${order}`,
        apply: ({ setup }, { order }) => ({
          state: start(setup, toPlan(order)),
          events: [{ kind: 'selected', order }],
        }),
      },
    ),
    /** Changes the database, the level or the retry policy, and repeats the run so far. */
    configure: row(settingsEntries, {
      candidates: ({ setup: { system, level, again } }) =>
        findSystem(system)!
          .levels.filter(({ id }) => id !== level)
          .map(({ id }) => ({ system, level: id, again })),
      refusal: ({ setup }, settings) => getSetupError(applySettings(setup, settings)),
      label({ setup }, { system, level, again }) {
        if (again !== setup.again) return again ? 'Retry after an abort' : 'Do not retry';
        return formatSystemAndLevel(system, level);
      },
      apply: (state, settings) => ({
        state: rerun(state, applySettings(state.setup, settings)),
        events: [{ kind: 'configured', isRerun: state.database.sendOrder.length > 0 }],
      }),
    }),
  },
  events: {
    sent: { mark: ['a statement', 'soft'] },
    committed: { mark: ['a commit', 'fresh'] },
    waits: { mark: ['a lock wait', 'active'] },
    aborted: { mark: ['an abort', 'danger'] },
  },
  stepSizes: { statement: 'Statement' },
  caption(state, events) {
    const [first] = events;
    if (first?.kind === 'selected')
      return `The statements will run in this order: ${formatOrder(first.order)}.`;
    if (first?.kind === 'configured') return describeSettings(state, first.isRerun);
    // A case's introduction describes the reads that this fix removes.
    if (!first && state.setup.fix === 'atomic')
      return describeInitialState({ ...state.database, wordingId: null });
    const isRetry =
      first?.kind === 'sent' &&
      first.line === 0 &&
      state.database.sendOrder.slice(0, -1).includes(first.txn);
    const step = describeStep(state.database, events as readonly IsolationEvent[]);
    return `${isRetry ? 'The application retries the transaction. ' : ''}${step}${describeEnd(state)}`;
  },
});

export type SimulatorAction = ActionOf<typeof simulatorEngine.actions>;

/** Returns the next statement of the plan; `null` at the end of the run. */
export function getPlannedAction(state: SimulatorState): SimulatorAction | null {
  const txn = getNextTxn(state);
  return txn === undefined ? null : { type: 'run', txn };
}
