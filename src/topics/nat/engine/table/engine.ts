import * as v from 'valibot';
import type { ActionOf } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { connect, type Outcome } from '../connect.ts';
import { KIND_IDS, type KindId, kindOf, kindWords } from '../kinds.ts';
import { CIRCUMSTANCES_IDS, circumstancesOf, pairUnder } from './circumstances.ts';
import {
  type Cell,
  cellKey,
  GUESSES,
  type Guess,
  isFull,
  isRowDone,
  nextToGuess,
  type TableConfig,
  type TableEvent,
  type TableState,
} from './types.ts';
import { caption } from './words.ts';

const { row, engine } = createEngineTables<TableConfig, TableState, TableEvent>();
const kind = v.picklist(KIND_IDS);

/** As the command line has it: 256 sockets, 2,048 guesses, a hundred a second. */
const BIRTHDAY = { sockets: 256, probes: 2048, gap: 10 } as const;

const play = ({ config, seed }: TableState, a: KindId, b: KindId): Outcome =>
  connect(pairUnder(config.circumstances, a, b), seed);

function playGuessing({ config, seed }: TableState, a: KindId, b: KindId): Outcome {
  const guessing = { servers: 2, birthday: BIRTHDAY, rounds: 50 } as const;
  return connect({ ...pairUnder(config.circumstances, a, b), ...guessing }, seed);
}

function begun(config: TableConfig, seed: number): TableState {
  return { config, seed, cells: {}, last: null, guessed: null };
}

/** With a cell that is played, and was expected to come to `guess`. */
function played(state: TableState, a: KindId, b: KindId, guess: Guess | null): TableState {
  const last = cellKey(a, b);
  const cell = state.cells[last] ?? { a, b, outcome: play(state, a, b), guess };
  return { ...state, cells: { ...state.cells, [last]: cell }, last };
}

function guessedOut(state: TableState): string | null {
  if (nextToGuess(state) !== null) return null;
  return state.guessed ? 'Ports are guessed already.' : 'No guess would save a cell the relay.';
}

/** A cell at a time: some thousand packets fly in each. */
function guessing(state: TableState): Step<TableState, TableEvent> {
  const key = nextToGuess(state)!;
  const cell = state.cells[key]!;
  const outcome = playGuessing(state, cell.a, cell.b);
  const cells =
    outcome.path === 'birthday' ? { ...state.cells, [key]: { ...cell, outcome } } : state.cells;
  return {
    state: { ...state, cells, guessed: key, last: key },
    events: [{ kind: 'guessing', key }],
  };
}

function mirrored(state: TableState): string | null {
  const { cells, config } = state;
  if (!circumstancesOf(config.circumstances).even) return null;
  // One of the two is played again before the other.
  const halfGuessed = state.guessed !== null && nextToGuess(state) !== null;
  const meets = ({ outcome: { path } }: Cell) =>
    path !== 'relayed' && !(halfGuessed && path === 'birthday');
  for (const cell of Object.values(cells)) {
    const { a, b } = cell;
    const other = cells[cellKey(b, a)];
    // Behind an open input chain it matters who is first, and A is.
    if (!other || [a, b].includes('linux-open')) continue;
    if (meets(cell) !== meets(other)) return `${a} and ${b} meet one way round and not the other.`;
  }
  return null;
}

export const tableEngine = engine({
  init: begun,
  actions: {
    /** All cells of a row that are not played yet. */
    row: row(
      { a: kind },
      {
        candidates: ({ config }) => config.kinds.map((a) => ({ a })),
        refusal(state, { a }) {
          if (!state.config.kinds.includes(a)) return 'There is no such row.';
          return isRowDone(state, a) ? 'That row is played.' : null;
        },
        label: (_, { a }) => `Play the row of ${kindWords(kindOf(a))}`,
        apply: (state, { a }) => ({
          state: state.config.kinds.reduce((now, b) => played(now, a, b, null), state),
          events: [{ kind: 'row', a }],
        }),
      },
    ),
    /** A cell, with what the reader expects of it. */
    cell: row(
      { a: kind, b: kind, guess: v.nullable(v.picklist(GUESSES)) },
      {
        candidates: ({ config: { kinds } }) =>
          kinds.flatMap((a) => kinds.map((b) => ({ a, b, guess: null }))),
        refusal({ config: { kinds }, cells }, { a, b }) {
          if (!kinds.includes(a) || !kinds.includes(b)) return 'There is no such cell.';
          return cells[cellKey(a, b)] ? 'That cell is played.' : null;
        },
        label: (_, { a, b }) => `Play ${kindWords(kindOf(a))} against ${kindWords(kindOf(b))}`,
        apply(before, { a, b, guess }) {
          const state = played(before, a, b, guess);
          const key = cellKey(a, b);
          const right = guess === null ? null : guess === state.cells[key]!.outcome.path;
          return { state, events: [{ kind: 'cell', key, right }] };
        },
      },
    ),
    /** The next cell that is left with the relay once more, guessing ports. */
    guessing: {
      refusal(state) {
        if (!isFull(state)) return 'Not every cell is played.';
        return circumstancesOf(state.config.circumstances).noGuessing ?? guessedOut(state);
      },
      label: () => 'Guess ports where one side is hard',
      apply: guessing,
    },
    /** Restarts under other circumstances. */
    circumstances: row(
      { id: v.picklist(CIRCUMSTANCES_IDS) },
      {
        candidates: () => CIRCUMSTANCES_IDS.map((id) => ({ id })),
        refusal: ({ config }, { id }) =>
          id === config.circumstances ? 'It is played under these already.' : null,
        label: (_, { id }) => `From the beginning: ${circumstancesOf(id).title}`,
        apply: ({ config, seed }, { id }) => ({
          state: begun({ ...config, circumstances: id }, seed),
          events: [{ kind: 'circumstances', id }],
        }),
      },
    ),
  },
  events: {
    circumstances: { mark: ['the table is begun anew', 'soft'] },
    row: { mark: ['a row is played', 'ink'] },
    cell: { mark: ['a cell is played', 'accent'] },
    guessing: { mark: ['ports are guessed', 'active'] },
  },
  stepSizes: { row: 'Row' },
  caption,
  invariants: {
    'a cell and its mirror come to the same, but for who was first': mirrored,
  },
});

export type TableAction = ActionOf<typeof tableEngine.actions>;
