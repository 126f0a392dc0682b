import type { ConnectionOutcome } from '../connect.ts';
import type { DeviceKindId } from '../kinds.ts';
import type { MatrixVariantId } from './variants.ts';

/** Connectivity matrix of device kinds; each cell is a separate packet simulation. */
export interface MatrixConfig {
  readonly kinds: readonly DeviceKindId[];
  readonly variant: MatrixVariantId;
}

/** Outcomes that a reader can predict for a cell. */
export const PREDICTIONS = ['direct', 'punched', 'relayed'] as const;
export type Prediction = (typeof PREDICTIONS)[number];

export interface MatrixCell {
  readonly a: DeviceKindId;
  readonly b: DeviceKindId;
  readonly outcome: ConnectionOutcome;
  /** The reader's prediction; `null` if none was given. */
  readonly prediction: Prediction | null;
}

export const cellKey = (a: DeviceKindId, b: DeviceKindId): string => `${a} ${b}`;

export interface MatrixState {
  readonly config: MatrixConfig;
  readonly seed: number;
  /** Simulated cells by `cellKey`. */
  readonly cells: Readonly<Record<string, MatrixCell>>;
  /** Key of the most recently simulated cell. */
  readonly lastCellKey: string | null;
  /** Key of the last relayed cell retried with port guessing; `null` before the first. */
  readonly lastGuessedKey: string | null;
}

export const isRowDone = ({ cells, config }: MatrixState, a: DeviceKindId): boolean =>
  config.kinds.every((b) => cells[cellKey(a, b)]);

/** Whether every cell is simulated. */
export const isFull = (state: MatrixState): boolean =>
  state.config.kinds.every((a) => isRowDone(state, a));

/** Whether port guessing could help: the cell is relayed, and UDP is not blocked. */
const canGuess = ({ a, b, outcome }: MatrixCell): boolean =>
  outcome.path === 'relayed' && a !== 'udp-blocked' && b !== 'udp-blocked';

/** The key of the cell that is next for guessing; `null` where all are done. */
export function findNextCellToGuess({
  config: { kinds },
  cells,
  lastGuessedKey,
}: MatrixState): string | null {
  const keys = kinds.flatMap((a) => kinds.map((b) => cellKey(a, b)));
  const from = lastGuessedKey === null ? 0 : keys.indexOf(lastGuessedKey) + 1;
  return keys.slice(from).find((key) => cells[key] && canGuess(cells[key])) ?? null;
}

/**
 * A simulated row or cell (`right`: whether the prediction held), a retry with port guessing, or a
 * change of variant.
 */
export type MatrixEvent =
  | { readonly kind: 'row'; readonly a: DeviceKindId }
  | { readonly kind: 'cell'; readonly key: string; readonly right: boolean | null }
  | { readonly kind: 'guessing'; readonly key: string }
  | { readonly kind: 'circumstances'; readonly id: MatrixVariantId };
