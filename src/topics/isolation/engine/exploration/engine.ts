import * as v from 'valibot';
import { type ActionOf, type Immutable, nonNegativeInteger } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { formatList } from '#core/format.ts';
import { runToEnd } from '#core/slices.ts';
import { CASES } from '../cases.ts';
import { describeSqlAnomaly } from '../describe-anomaly.ts';
import { isolationEngine } from '../engine.ts';
import {
  countInterleavings,
  describeTooManyInterleavings,
  groupOutcomes,
  MAX_INTERLEAVINGS,
  runAllInterleavings,
  type Tally,
  tallyOutcomes,
} from '../interleavings.ts';
import { ParseError } from '../language/parse.ts';
import { type Config, createInitialState } from '../scheduler.ts';
import { scriptSchema } from '../script-schema.ts';
import type { Outcome } from '../serializability.ts';
import type { IsolationEvent } from '../state.ts';
import { findSystem, SYSTEMS } from '../systems/levels.ts';
import { hasPresetSummary, summarizeAnomaly } from './anomaly-summary.ts';
import {
  describeReplayStep,
  getNextTxn,
  getSendRefusal,
  type Replay,
  startReplay,
  stepReplay,
} from './replay.ts';
import { describeRowChanges } from './row-changes.ts';
import { listSendResults, type SendResult } from './send-results.ts';
import { getWording } from './wording.ts';

const settingsEntries = {
  system: v.picklist(SYSTEMS.map(({ id }) => id)),
  level: v.string(),
  /** Level of the second transaction, if it differs. */
  second: v.optional(v.string()),
  /** Whether aborted transactions are retried from their first line. */
  again: v.boolean(),
};

/** Database system, isolation levels and retry policy. */
type Settings = Immutable<v.InferOutput<v.StrictObjectSchema<typeof settingsEntries, undefined>>>;

/**
 * User-entered case: the editors' `texts`, the initial rows (`start`) and each transaction's lines
 * (`txns`).
 */
const customCaseSchema = v.strictObject({
  texts: v.pipe(v.array(v.pipe(v.string(), v.maxLength(2000))), v.length(2)),
  start: v.record(v.string(), v.pipe(v.number(), v.safeInteger())),
  txns: v.array(v.array(v.string())),
  /** Invariant over the final rows. */
  rule: v.optional(v.pipe(v.string(), v.maxLength(200))),
  /** Compiled statements and initial rows, if the texts are SQL. */
  script: v.optional(scriptSchema),
});
export type CustomCase = Immutable<v.InferOutput<typeof customCaseSchema>>;

/** Case and settings for which all interleavings are run. The keys are stored in links. */
export interface Exploration extends Settings {
  /** ID of a built-in case or example, or `own` for user input. */
  readonly id: string;
  /** Transactions to run instead of an entry of `CASES`. */
  readonly own?: CustomCase;
}

/** Schema of an exploration in a link. */
export const explorationSchema = v.pipe(
  v.strictObject({ id: v.literal('own'), own: customCaseSchema, ...settingsEntries }),
  v.check((exploration) => getValidationError(exploration) === null),
);

/** Maximum number of interleavings with a tile each. Beyond it, equal outcomes share a tile. */
const MAX_TILES = 70;

/** Returns the message for a custom case that cannot be run; `null` if it is valid. */
export function getValidationError({ own, system, level }: Exploration): string | null {
  const { start, txns, rule, script } = own!;
  if (txns.length !== 2 || txns.some((lines) => lines.length === 0)) {
    return 'Both consoles need a line.';
  }
  const orders = countInterleavings(txns.map(({ length }) => length));
  if (orders > MAX_INTERLEAVINGS) return describeTooManyInterleavings(orders);
  try {
    createInitialState({
      start,
      txns,
      system,
      level,
      ...(rule && { rule }),
      ...(script && { script }),
    });
    return null;
  } catch (error) {
    if (error instanceof ParseError) return error.message;
    throw error;
  }
}

export interface ExplorationState {
  readonly exploration: Exploration;
  /** Number of tiles whose outcome is displayed. */
  readonly revealedCount: number;
  /** Interleaving that is being stepped through; `null` in the overview. */
  readonly replay: Replay | null;
}

type ExplorationEvent =
  | { readonly kind: 'tried'; readonly outcome: Outcome }
  | { readonly kind: 'moved' }
  | { readonly kind: 'opened' }
  | { readonly kind: 'pressed'; readonly events: readonly IsolationEvent[] };

/** Outcome as one cell of the overview grid. */
export interface Tile extends Outcome {
  /** Number of interleavings that the tile represents. */
  readonly orders: number;
  readonly marks: readonly SendResult[];
}

export interface ExplorationResult {
  readonly config: Config;
  /** Clause that describes the anomaly: “the slot is booked twice”. */
  readonly anomalySummary: string;
  readonly tiles: readonly Tile[];
  readonly tally: Tally;
}

const resultCache = new Map<string, ExplorationResult>();

export function toConfig({ id, own, system, level, second }: Omit<Exploration, 'again'>): Config {
  const { start, txns, rule, script }: Omit<CustomCase, 'texts'> =
    own ?? CASES.find((each) => each.id === id)!;
  const levels = second && second !== level ? { levels: [level, second] } : {};
  const more = { ...levels, ...(rule && { rule }), ...(script && { script }) };
  return { start, txns, system, level, ...more };
}

/** Runs all interleavings, at most some hundred short ones. Memoized. */
export function exploreAll(exploration: Exploration): ExplorationResult {
  const key = JSON.stringify(exploration);
  const cached = resultCache.get(key);
  if (cached) return cached;
  const config = toConfig(exploration);
  const { again } = exploration;
  const outcomes = runToEnd(runAllInterleavings(config, again));
  const groups =
    outcomes.length > MAX_TILES
      ? groupOutcomes(outcomes)
      : outcomes.map((example) => ({ orders: 1, example }));
  const tiles = groups.map(({ orders, example }) => {
    const marks = listSendResults(config, example.order);
    return {
      ...example,
      orders,
      marks: again ? marks.map(({ txn }) => ({ txn, as: 'sent' as const })) : marks,
    };
  });
  const tally = tallyOutcomes(outcomes);
  const anomalySummary =
    getWording(exploration).anomalySummary ??
    describeAnomalies(exploration, config, outcomes, tally);
  const result = { config, anomalySummary, tiles, tally };
  resultCache.set(key, result);
  return result;
}

/** Returns a clause that describes the anomalous outcomes. */
function describeAnomalies(
  { id }: Exploration,
  config: Config,
  outcomes: readonly Outcome[],
  tally: Tally,
): string {
  const usesSummary =
    !config.script || config.rule || tally.wrong.state === 0 || hasPresetSummary(id);
  if (usesSummary) return summarizeAnomaly(id, config, outcomes.filter(isAnomalous));
  const { actual, expected } = describeSqlAnomaly(config, outcomes, tally);
  return `${actual}, and ${expected}`;
}

export const isAnomalous = ({ verdict }: Outcome): boolean => typeof verdict === 'string';

const formatOrderAsNames = (order: string, names: readonly string[]): string =>
  formatList([...order].map((digit) => names[Number(digit) - 1]!));

/** Describes a tile's interleaving, final rows and abort, if any. */
export function describeTile(exploration: Exploration, tile: Tile): string {
  const { names, describeEnd } = getWording(exploration);
  const refused = tile.marks.find(({ as }) => as === 'refused');
  const abortNote = refused
    ? ` ${findSystem(exploration.system)!.title} has stopped ${names[refused.txn]}.`
    : '';
  if (!exploration.own) {
    return `${formatOrderAsNames(tile.order, names)}: ${describeEnd(tile.left)}.${abortNote}`;
  }
  const order = `The lines come from consoles ${[...tile.order].join(', ')}`;
  return `${order}, and ${describeCustomEnd(exploration, tile)}.${abortNote}`;
}

/** Returns a clause on a custom case's outcome, in the example's own words if it is unedited. */
function describeCustomEnd(exploration: Exploration, tile: Tile): string {
  if (hasPresetSummary(exploration.id)) {
    return isAnomalous(tile) ? exploreAll(exploration).anomalySummary : 'nothing goes wrong';
  }
  return exploration.own?.script
    ? describeRowChanges(toConfig(exploration), tile.order)
    : getWording(exploration).describeEnd(tile.left);
}

/** Returns the caption that follows the last tile. */
function summarizeExploration({ exploration }: ExplorationState): string {
  const { tally, anomalySummary } = exploreAll(exploration);
  const wrong = tally.wrong.state + tally.wrong.reads;
  if (wrong > 0) {
    const { title } = findSystem(exploration.system)!;
    const noErrorNote = tally.aborts === 0 ? ` ${title} reports no error.` : '';
    const noun =
      exploration.own?.script && !hasPresetSummary(exploration.id) ? 'timings,' : 'orders';
    return `In ${wrong} of ${tally.orders} ${noun} ${anomalySummary}.${noErrorNote}`;
  }
  if (exploration.again) return 'Started again from the first line, all of them end well.';
  if (tally.aborts > 0) {
    return `None goes wrong. In ${tally.aborts} orders the database stops one of them, who has to start again from the first line.`;
  }
  if (tally.waits === 0) return 'None goes wrong, and nobody has to wait.';
  return `None goes wrong. In ${tally.waits} orders somebody has to wait.`;
}

const formatSystemAndLevel = ({ system, level }: Omit<Exploration, 'id'>): string =>
  `${findSystem(system)!.title}, ${findSystem(system)!
    .levels.find(({ id }) => id === level)
    ?.title.toLowerCase()}`;

const { row, engine } = createEngineTables<Exploration, ExplorationState, ExplorationEvent>();

/**
 * Engine that reveals the outcome of one interleaving per step, and can replay one line by line.
 */
export const explorationEngine = engine({
  init: (exploration) => ({ exploration, revealedCount: 0, replay: null }),
  actions: {
    /** Reveals the next tile. */
    try: {
      candidates: ({ replay }) => (replay ? [] : [{}]),
      refusal: ({ exploration, revealedCount }) =>
        revealedCount < exploreAll(exploration).tiles.length ? null : 'Every order has been tried.',
      label: () => 'the next order',
      apply({ exploration, revealedCount }) {
        const outcome = exploreAll(exploration).tiles[revealedCount]!;
        return {
          state: { exploration, revealedCount: revealedCount + 1, replay: null },
          events: [{ kind: 'tried', outcome }],
        };
      },
    },
    /** Sends a transaction's next line in the replay. */
    press: row(
      { txn: nonNegativeInteger },
      {
        candidates: ({ exploration }) =>
          exploreAll(exploration).config.txns.map((_, txn) => ({ txn })),
        refusal: ({ exploration, replay }, { txn }) =>
          replay ? getSendRefusal(exploreAll(exploration), replay, txn) : 'No order is opened.',
        label: ({ replay }, press) => isolationEngine.describe(replay!.state, press),
        apply(state, { txn }) {
          const { state: replay, events } = stepReplay(
            exploreAll(state.exploration),
            state.replay!,
            txn,
          );
          return { state: { ...state, replay }, events: [{ kind: 'pressed', events }] };
        },
      },
    ),
    /** Changes the database system, level or retry policy. */
    at: row(settingsEntries, {
      candidates: ({ exploration: { system, level } }) =>
        findSystem(system)!
          .levels.filter(({ id }) => id !== level)
          .map(({ id }) => ({ system, level: id, again: false })),
      refusal(_, { system, level }) {
        const { title, levels } = findSystem(system)!;
        return levels.some(({ id }) => id === level) ? null : `${title} has no such level.`;
      },
      label: (_, settings) => formatSystemAndLevel(settings),
      apply({ exploration: before, revealedCount, replay }, settings) {
        const exploration = { ...before, ...settings };
        // An open replay restarts under the new settings.
        const restarted = replay && startReplay(exploreAll(exploration), exploration, replay.order);
        return {
          state: { exploration, revealedCount, replay: restarted },
          events: [{ kind: 'moved' }],
        };
      },
    }),
    /** Starts the replay of a revealed interleaving. */
    open: row(
      { order: v.string() },
      {
        candidates: () => [],
        refusal: ({ exploration, revealedCount }, { order }) =>
          exploreAll(exploration)
            .tiles.slice(0, revealedCount)
            .some((tile) => tile.order === order)
            ? null
            : 'This order has not been tried.',
        label: (_, { order }) => `order ${order}`,
        apply(state, { order }) {
          const replay = startReplay(exploreAll(state.exploration), state.exploration, order);
          return { state: { ...state, replay }, events: [{ kind: 'opened' }] };
        },
      },
    ),
  },
  events: {
    tried: [
      { mark: ['a right order', 'fresh'] },
      { when: ({ outcome }) => isAnomalous(outcome), mark: ['a wrong order', 'danger'] },
    ],
  },
  stepSizes: { order: 'Order' },
  caption(state, [event]) {
    const { exploration, revealedCount, replay } = state;
    const result = exploreAll(exploration);
    if (replay)
      return describeReplayStep(result, replay, event?.kind === 'pressed' ? event.events : []);
    if (revealedCount === result.tiles.length) {
      // If the anomaly persists, the caption would otherwise not change.
      const persists = event?.kind === 'moved' && result.tiles.some(isAnomalous);
      const settings = persists ? `${formatSystemAndLevel(exploration)}. ` : '';
      return `${settings}${summarizeExploration(state)}`;
    }
    if (event?.kind === 'moved') return `From here on in ${formatSystemAndLevel(exploration)}.`;
    return revealedCount === 0
      ? getWording(exploration).intro
      : describeTile(exploration, result.tiles[revealedCount - 1]!);
  },
});

type Action = ActionOf<typeof explorationEngine.actions>;

/**
 * Returns the default action: the replay's next line, or the next tile. `null` at the end, or once
 * the user has deviated.
 */
export function getNextAction({
  exploration,
  revealedCount,
  replay,
}: ExplorationState): Action | null {
  const result = exploreAll(exploration);
  if (!replay) return revealedCount < result.tiles.length ? { type: 'try' } : null;
  const txn = getNextTxn(result, replay);
  return txn === undefined || replay.hasDeviated ? null : { type: 'press', txn };
}
