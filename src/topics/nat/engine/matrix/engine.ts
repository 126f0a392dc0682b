import * as v from 'valibot';
import type { Step } from '#core/engine.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { type ConnectionOutcome, simulateConnection } from '../connect.ts';
import { DEVICE_KIND_IDS, type DeviceKindId, formatDeviceKind, getDeviceKind } from '../kinds.ts';
import { caption } from './captions.ts';
import {
  cellKey,
  findNextCellToGuess,
  isFull,
  isRowDone,
  type MatrixCell,
  type MatrixConfig,
  type MatrixEvent,
  type MatrixState,
  PREDICTIONS,
  type Prediction,
} from './types.ts';
import { createCellConfig, getMatrixVariant, MATRIX_VARIANT_IDS } from './variants.ts';

const { row, engine } = createEngineTables<MatrixConfig, MatrixState, MatrixEvent>();
const kind = v.picklist(DEVICE_KIND_IDS);

/** Same parameters as the command line: 256 sockets, 2,048 guesses, a hundred a second. */
const BIRTHDAY = { sockets: 256, probes: 2048, intervalMs: 10 } as const;

/** Outcomes by the inputs of their simulation, since every what-if plays the same cells again. */
const outcomeCache = new Map<string, ConnectionOutcome>();
const MAX_CACHED_OUTCOMES = 4_096;

function simulateCell(
  { config, seed }: MatrixState,
  a: DeviceKindId,
  b: DeviceKindId,
  guessesPorts = false,
): ConnectionOutcome {
  const key = `${config.variant} ${seed} ${a} ${b} ${guessesPorts}`;
  const cached = outcomeCache.get(key);
  if (cached) return cached;
  const guessing = guessesPorts && ({ servers: 2, birthday: BIRTHDAY, rounds: 50 } as const);
  const outcome = simulateConnection(
    { ...createCellConfig(config.variant, a, b), ...guessing },
    seed,
  );
  if (outcomeCache.size >= MAX_CACHED_OUTCOMES) outcomeCache.clear();
  outcomeCache.set(key, outcome);
  return outcome;
}

function createInitialState(config: MatrixConfig, seed: number): MatrixState {
  return { config, seed, cells: {}, lastCellKey: null, lastGuessedKey: null };
}

/** Simulates a cell unless it is present, and stores the reader's prediction. */
function withCell(
  state: MatrixState,
  a: DeviceKindId,
  b: DeviceKindId,
  prediction: Prediction | null,
): MatrixState {
  const lastCellKey = cellKey(a, b);
  const cell = state.cells[lastCellKey] ?? { a, b, outcome: simulateCell(state, a, b), prediction };
  return { ...state, cells: { ...state.cells, [lastCellKey]: cell }, lastCellKey };
}

function getGuessingRefusal(state: MatrixState): string | null {
  if (findNextCellToGuess(state) !== null) return null;
  return state.lastGuessedKey
    ? 'Port guessing has already been simulated.'
    : 'Port guessing cannot help any relayed pair.';
}

/** Retries one cell with port guessing; each takes thousands of packets. */
function guessNextCell(state: MatrixState): Step<MatrixState, MatrixEvent> {
  const key = findNextCellToGuess(state)!;
  const cell = state.cells[key]!;
  const outcome = simulateCell(state, cell.a, cell.b, true);
  const cells =
    outcome.path === 'birthday' ? { ...state.cells, [key]: { ...cell, outcome } } : state.cells;
  return {
    state: { ...state, cells, lastGuessedKey: key, lastCellKey: key },
    events: [{ kind: 'guessing', key }],
  };
}

function checkSymmetry(state: MatrixState): string | null {
  const { cells, config } = state;
  if (!getMatrixVariant(config.variant).isSymmetric) return null;
  // During guessing, a cell is retried before its mirror.
  const halfGuessed = state.lastGuessedKey !== null && findNextCellToGuess(state) !== null;
  const meets = ({ outcome: { path } }: MatrixCell) =>
    path !== 'relayed' && !(halfGuessed && path === 'birthday');
  for (const cell of Object.values(cells)) {
    const { a, b } = cell;
    const other = cells[cellKey(b, a)];
    // Send order matters behind an open INPUT chain, and A always sends first.
    if (!other || [a, b].includes('linux-open')) continue;
    if (meets(cell) !== meets(other))
      return `${a} and ${b} connect in one order but not in the other.`;
  }
  return null;
}

export const matrixEngine = engine({
  init: createInitialState,
  actions: {
    /** Simulates the remaining cells of a row. */
    row: row(
      { a: kind },
      {
        candidates: ({ config }) => config.kinds.map((a) => ({ a })),
        refusal(state, { a }) {
          if (!state.config.kinds.includes(a)) return 'There is no such row.';
          return isRowDone(state, a) ? 'That row has already been simulated.' : null;
        },
        label: (_, { a }) => `Simulate the row “${getDeviceKind(a).title}”`,
        apply: (state, { a }) => ({
          state: state.config.kinds.reduce((now, b) => withCell(now, a, b, null), state),
          events: [{ kind: 'row', a }],
        }),
      },
    ),
    /** Simulates one cell; `guess` is the reader's prediction. */
    cell: row(
      { a: kind, b: kind, guess: v.nullable(v.picklist(PREDICTIONS)) },
      {
        candidates: ({ config: { kinds } }) =>
          kinds.flatMap((a) => kinds.map((b) => ({ a, b, guess: null }))),
        refusal({ config: { kinds }, cells }, { a, b }) {
          if (!kinds.includes(a) || !kinds.includes(b)) return 'There is no such cell.';
          return cells[cellKey(a, b)] ? 'That pair has already been simulated.' : null;
        },
        label: (_, { a, b }) =>
          `Simulate ${formatDeviceKind(getDeviceKind(a))} with ${formatDeviceKind(getDeviceKind(b))}`,
        apply(before, { a, b, guess }) {
          const state = withCell(before, a, b, guess);
          const key = cellKey(a, b);
          const right = guess === null ? null : guess === state.cells[key]!.outcome.path;
          return { state, events: [{ kind: 'cell', key, right }] };
        },
      },
    ),
    /** Retries the next relayed cell with port guessing. */
    guessing: {
      refusal(state) {
        if (!isFull(state)) return 'Simulate all pairs first.';
        return getMatrixVariant(state.config.variant).guessingRefusal ?? getGuessingRefusal(state);
      },
      label: () => 'Guess the ports of symmetric NATs',
      apply: guessNextCell,
    },
    /** Restarts with another variant. */
    circumstances: row(
      { id: v.picklist(MATRIX_VARIANT_IDS) },
      {
        candidates: () => MATRIX_VARIANT_IDS.map((id) => ({ id })),
        refusal: ({ config }, { id }) =>
          id === config.variant ? 'The table already uses this network setup.' : null,
        label: (_, { id }) => `Network setup: ${getMatrixVariant(id).title}`,
        apply: ({ config, seed }, { id }) => ({
          state: createInitialState({ ...config, variant: id }, seed),
          events: [{ kind: 'circumstances', id }],
        }),
      },
    ),
  },
  events: {
    circumstances: { mark: ['the table is reset', 'soft'] },
    row: { mark: ['a row is simulated', 'ink'] },
    cell: { mark: ['a pair is simulated', 'accent'] },
    guessing: { mark: ['ports are guessed', 'active'] },
  },
  stepSizes: { row: 'Row' },
  caption,
  invariants: {
    'swapping A and B keeps the outcome, unless the send order matters': checkSymmetry,
  },
});
