import * as v from 'valibot';
import { type ActionOf, type Immutable, nonNegativeInteger } from '../../../../lab/action.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { formatList } from '../../../../lab/format.ts';
import { runToEnd } from '../../../../lab/slices.ts';
import { CASES } from '../cases.ts';
import { isolationEngine } from '../engine.ts';
import { harmIn } from '../harm.ts';
import { Misread } from '../language/parse.ts';
import {
  alike,
  everyOrder,
  howMany,
  MOST_ORDERS,
  type Tally,
  tallyOf,
  tooManyOrders,
} from '../orders.ts';
import { begin, type Config } from '../play.ts';
import { scriptShape } from '../script-shape.ts';
import { SYSTEMS, systemOf } from '../systems/levels.ts';
import type { Outcome } from '../verdict.ts';
import type { IsolationEvent } from '../world.ts';
import { harmOf, isKnown } from './harm.ts';
import { leftWords } from './left-words.ts';
import { type Mark, marksOf } from './marks.ts';
import { nextIn, type Opened, openedWords, opening, pressIn, whyNotIn } from './opened.ts';
import { storyOf } from './stories.ts';

const shape = {
  system: v.picklist(SYSTEMS.map(({ id }) => id)),
  level: v.string(),
  /** The second console's, where it has another. */
  second: v.optional(v.string()),
  /** Whether those that the database has ended start again from their first line. */
  again: v.boolean(),
};

/** Where the orders are tried. */
type Place = Immutable<v.InferOutput<v.StrictObjectSchema<typeof shape, undefined>>>;

/** What a reader has typed, and how it was read: the rows, and each console's lines. */
const ownShape = v.strictObject({
  texts: v.pipe(v.array(v.pipe(v.string(), v.maxLength(2000))), v.length(2)),
  start: v.record(v.string(), v.pipe(v.number(), v.safeInteger())),
  txns: v.array(v.array(v.string())),
  /** What has to hold in the end. */
  rule: v.optional(v.pipe(v.string(), v.maxLength(200))),
  /** Of SQL: its statements and the rows that they meet. */
  script: v.optional(scriptShape),
});
export type Own = Immutable<v.InferOutput<typeof ownShape>>;

/** A case, known or the reader's own, and where every order of its lines is tried. */
export interface Trial extends Place {
  readonly id: string;
  readonly own?: Own;
}

/** What a link may hold. */
export const trialShape = v.pipe(
  v.strictObject({ id: v.literal('own'), own: ownShape, ...shape }),
  v.check((trial) => troubleWith(trial) === null),
);

/** Above so many orders there is one tile for all in which the same happens. */
const MOST_TILES = 70;

/** Why orders of these lines cannot be tried, in a sentence. */
export function troubleWith({ own, system, level }: Trial): string | null {
  const { start, txns, rule, script } = own!;
  if (txns.length !== 2 || txns.some((lines) => lines.length === 0)) {
    return 'Both consoles need a line.';
  }
  const orders = howMany(txns.map(({ length }) => length));
  if (orders > MOST_ORDERS) return tooManyOrders(orders);
  try {
    begin({ start, txns, system, level, ...(rule && { rule }), ...(script && { script }) });
    return null;
  } catch (error) {
    if (error instanceof Misread) return error.message;
    throw error;
  }
}

export interface TrialState {
  readonly trial: Trial;
  readonly tried: number;
  /** The order that is looked at line by line. */
  readonly opened: Opened | null;
}

type TrialEvent =
  | { readonly kind: 'tried'; readonly outcome: Outcome }
  | { readonly kind: 'moved' }
  | { readonly kind: 'opened' }
  | { readonly kind: 'pressed'; readonly events: readonly IsolationEvent[] };

/** An order, what came of it, and how its tile is marked. */
export interface Tile extends Outcome {
  /** How many orders it stands for. */
  readonly orders: number;
  readonly marks: readonly Mark[];
}

export interface Whole {
  readonly config: Config;
  /** What goes wrong, as the end of a sentence. */
  readonly harm: string;
  readonly tiles: readonly Tile[];
  readonly tally: Tally;
}

const known = new Map<string, Whole>();

export function configOf({ id, own, system, level, second }: Omit<Trial, 'again'>): Config {
  const { start, txns, rule, script }: Omit<Own, 'texts'> =
    own ?? CASES.find((each) => each.id === id)!;
  const levels = second && second !== level ? { levels: [level, second] } : {};
  const more = { ...levels, ...(rule && { rule }), ...(script && { script }) };
  return { start, txns, system, level, ...more };
}

/** All orders of a trial. Worked out once: at most some hundred short runs. */
export function wholeOf(trial: Trial): Whole {
  const key = JSON.stringify(trial);
  const before = known.get(key);
  if (before) return before;
  const config = configOf(trial);
  const { again } = trial;
  const outcomes = runToEnd(everyOrder(config, again));
  const shown =
    outcomes.length > MOST_TILES
      ? alike(outcomes)
      : outcomes.map((example) => ({ orders: 1, example }));
  const tiles = shown.map(({ orders, example }) => {
    const marks = marksOf(config, example.order);
    return {
      ...example,
      orders,
      marks: again ? marks.map(({ txn }) => ({ txn, as: 'sent' as const })) : marks,
    };
  });
  const tally = tallyOf(outcomes);
  const harm = storyOf(trial).harm ?? harmWords(trial, config, outcomes, tally);
  const made = { config, harm, tiles, tally };
  known.set(key, made);
  return made;
}

/** What goes wrong, as the end of a sentence. */
function harmWords(
  { id }: Trial,
  config: Config,
  outcomes: readonly Outcome[],
  tally: Tally,
): string {
  const isNamed = !config.script || config.rule || tally.wrong.state === 0 || isKnown(id);
  if (isNamed) return harmOf(id, config, outcomes.filter(isWrong));
  const { happens, instead } = harmIn(config, outcomes, tally);
  return `${happens}, and ${instead}`;
}

export const isWrong = ({ verdict }: Outcome): boolean => typeof verdict === 'string';

const COUNTS = ['no', 'one', 'two', 'three', 'four', 'five', 'six'];

const inNames = (order: string, names: readonly string[]): string =>
  formatList([...order].map((digit) => names[Number(digit) - 1]!));

/** `112221`: “Console 1 sends two lines, console 2 three, and console 1 one”. */
function turnsOf(order: string): string {
  const turns = order.match(/1+|2+/g)!.map((turn, at) => {
    const count = COUNTS[turn.length] ?? String(turn.length);
    if (at > 0) return `console ${turn[0]} ${count}`;
    return `Console ${turn[0]} sends ${count} ${turn.length === 1 ? 'line' : 'lines'}`;
  });
  return formatList(turns);
}

/** What is to be said of one order: who pressed, and where it ended. */
export function tileWords(trial: Trial, tile: Tile): string {
  const { names, ending } = storyOf(trial);
  const order = trial.own ? turnsOf(tile.order) : inNames(tile.order, names);
  const refused = tile.marks.find(({ as }) => as === 'refused');
  const but = refused ? ` ${systemOf(trial.system)!.title} has stopped ${names[refused.txn]}.` : '';
  const end = trial.own?.script ? leftWords(configOf(trial), tile.order) : ending(tile.left);
  return `${order}: ${end}.${but}`;
}

/** What all orders say together. */
function sumWords({ trial }: TrialState): string {
  const { tally, harm } = wholeOf(trial);
  const wrong = tally.wrong.state + tally.wrong.reads;
  if (wrong > 0) {
    const silent = tally.aborts === 0 ? ' The database reports no error.' : '';
    const { switches } = tally.nearest!;
    const often = `${COUNTS[switches] ?? switches} ${switches === 1 ? 'switch' : 'switches'}`;
    const nearest = ` The nearest way there takes ${often} between the consoles.`;
    const of = trial.own?.script ? 'timings,' : 'orders';
    return `In ${wrong} of ${tally.orders} ${of} ${harm}.${trial.own ? nearest : silent}`;
  }
  if (trial.again) return 'Started again from the first line, all of them end well.';
  if (tally.aborts > 0) {
    return `None goes wrong. In ${tally.aborts} orders the database stops one of them, who has to start again from the first line.`;
  }
  if (tally.waits === 0) return 'None goes wrong, and nobody has to wait.';
  return `None goes wrong. In ${tally.waits} orders somebody has to wait.`;
}

const titleOf = ({ system, level }: Omit<Trial, 'id'>): string =>
  `${systemOf(system)!.title}, ${systemOf(system)!
    .levels.find(({ id }) => id === level)
    ?.title.toLowerCase()}`;

const { row, engine } = createEngineTables<Trial, TrialState, TrialEvent>();

/** Tries every order in which two consoles can send their lines, one order a step. */
export const trialEngine = engine({
  init: (trial) => ({ trial, tried: 0, opened: null }),
  actions: {
    /** The next order. */
    try: {
      candidates: ({ opened }) => (opened ? [] : [{}]),
      refusal: ({ trial, tried }) =>
        tried < wholeOf(trial).tiles.length ? null : 'Every order has been tried.',
      label: () => 'the next order',
      apply({ trial, tried }) {
        const outcome = wholeOf(trial).tiles[tried]!;
        return {
          state: { trial, tried: tried + 1, opened: null },
          events: [{ kind: 'tried', outcome }],
        };
      },
    },
    /** A console sends its next line, in the order that is opened. */
    press: row(
      { txn: nonNegativeInteger },
      {
        candidates: ({ trial }) => wholeOf(trial).config.txns.map((_, txn) => ({ txn })),
        refusal: ({ trial, opened }, { txn }) =>
          opened ? whyNotIn(wholeOf(trial), opened, txn) : 'No order is opened.',
        label: ({ opened }, press) => isolationEngine.describe(opened!.state, press),
        apply(state, { txn }) {
          const { state: opened, events } = pressIn(wholeOf(state.trial), state.opened!, txn);
          return { state: { ...state, opened }, events: [{ kind: 'pressed', events }] };
        },
      },
    ),
    /** The same orders in another database, or at another level. */
    at: row(shape, {
      candidates: ({ trial: { system, level } }) =>
        systemOf(system)!
          .levels.filter(({ id }) => id !== level)
          .map(({ id }) => ({ system, level: id, again: false })),
      refusal(_, { system, level }) {
        const { title, levels } = systemOf(system)!;
        return levels.some(({ id }) => id === level) ? null : `${title} has no such level.`;
      },
      label: (_, place) => titleOf(place),
      apply({ trial: before, tried, opened }, place) {
        const trial = { ...before, ...place };
        // An order that is opened begins anew there.
        const same = opened && opening(wholeOf(trial), trial, opened.order);
        return { state: { trial, tried, opened: same }, events: [{ kind: 'moved' }] };
      },
    }),
    /** An order that has been tried, line by line. */
    open: row(
      { order: v.string() },
      {
        candidates: () => [],
        refusal: ({ trial, tried }, { order }) =>
          wholeOf(trial)
            .tiles.slice(0, tried)
            .some((tile) => tile.order === order)
            ? null
            : 'This order has not been tried.',
        label: (_, { order }) => `order ${order}`,
        apply(state, { order }) {
          const opened = opening(wholeOf(state.trial), state.trial, order);
          return { state: { ...state, opened }, events: [{ kind: 'opened' }] };
        },
      },
    ),
  },
  events: {
    tried: [
      { mark: ['a right order', 'fresh'] },
      { when: ({ outcome }) => isWrong(outcome), mark: ['a wrong order', 'danger'] },
    ],
  },
  stepSizes: { order: 'Order' },
  caption(state, [event]) {
    const { trial, tried, opened } = state;
    const all = wholeOf(trial);
    if (opened) return openedWords(all, opened, event?.kind === 'pressed' ? event.events : []);
    if (tried === all.tiles.length) return sumWords(state);
    if (event?.kind === 'moved') return `From here on in ${titleOf(trial)}.`;
    return tried === 0 ? storyOf(trial).start : tileWords(trial, all.tiles[tried - 1]!);
  },
});

type Action = ActionOf<typeof trialEngine.actions>;

/** Where nobody interferes: the next line of the order that is opened, or the next order. */
export function nextOf({ trial, tried, opened }: TrialState): Action | null {
  const all = wholeOf(trial);
  if (!opened) return tried < all.tiles.length ? { type: 'try' } : null;
  const txn = nextIn(all, opened);
  return txn === undefined || opened.isOwn ? null : { type: 'press', txn };
}
