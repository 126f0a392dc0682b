import { group, sum } from 'd3-array';
import { nameAnomaly } from '../../engine/anomalies/classify.ts';
import { listSendResults, type SendResult } from '../../engine/exploration/send-results.ts';
import {
  type Config,
  createInitialState,
  isAbortToken,
  isDuplicateToken,
  isStopToken,
  isWaitToken,
} from '../../engine/scheduler.ts';
import type { Outcome } from '../../engine/serializability.ts';

/** Outcome that stands for `orders` interleavings; by default, for one. */
type WeightedOutcome = Outcome & { readonly orders?: number };

export interface TileView {
  /** Interleaving that the tile draws; for a group, its first member. */
  readonly order: string;
  /** Name of the outcome, with the number of interleavings if the tile is a group. */
  readonly label: string;
  readonly tone: 'right' | 'wrong' | 'aborted' | 'unknown';
  readonly marks: readonly SendResult[];
  /** Whether the statements sent so far can still lead to this tile. */
  readonly isPossible: boolean;
}

export interface GridView {
  readonly total: number;
  readonly txnCount: number;
  readonly isGrouped: boolean;
  /** Whether a label needs a wider tile. */
  readonly hasLongLabels: boolean;
  readonly tiles: readonly TileView[];
}

/** Above this number, interleavings with the same outcome share a tile. */
const MAX_TILES = 20;
const MAX_SHORT_LABEL_CHARS = 11;
const SHORT_NAMES: Readonly<Record<string, string>> = {
  'non-repeatable read': 'non-repeatable',
  'read-only anomaly': 'read-only',
  'invariant violated': 'violation',
};

interface Kind extends Omit<TileView, 'isPossible'> {
  /** Outcomes that the tile stands for, by index. */
  readonly members: readonly number[];
}

const kindCache = new WeakMap<readonly Outcome[], readonly Kind[]>();

function listKinds(config: Config, outcomes: readonly Outcome[]): readonly Kind[] {
  const start = createInitialState(config);
  // After a lock wait, many interleavings send their statements in the same order.
  const names = new Map<string, string>();
  const named = outcomes.map(({ order, sent, trace, verdict }, index) => {
    if (typeof verdict === 'string') {
      const name = names.get(sent.join()) ?? nameAnomaly(start, sent);
      names.set(sent.join(), name);
      return { index, label: SHORT_NAMES[name] ?? name, tone: 'wrong' } as const;
    }
    if (trace.some(isStopToken)) return { index, label: 'no result', tone: 'aborted' } as const;
    if (trace.some(isDuplicateToken))
      return { index, label: 'duplicate', tone: 'aborted' } as const;
    if (trace.some(isAbortToken)) {
      const isRetried = verdict[0]?.length === config.txns.length;
      return { index, label: isRetried ? 'retried' : 'abort', tone: 'aborted' } as const;
    }
    const isSerial = order.replaceAll(/(.)\1+/g, '$1').length === config.txns.length;
    const label = isSerial ? 'serial' : trace.some(isWaitToken) ? 'lock wait' : 'correct';
    return { index, label, tone: 'right' } as const;
  });
  const isGrouped = countOrders(outcomes) > MAX_TILES;
  return [...group(named, ({ label, index }) => (isGrouped ? label : index)).values()].map(
    (same) => {
      const { index, label, tone } = same[0]!;
      const { order } = outcomes[index]!;
      const members = same.map((each) => each.index);
      return { order, label, tone, members, marks: listSendResults(config, order) };
    },
  );
}

const countOrders = (outcomes: readonly WeightedOutcome[]): number =>
  sum(outcomes, ({ orders = 1 }) => orders);

/**
 * Builds the grid of interleavings. `sendOrder` lists the statements run so far, and only the first
 * `revealedCount` outcomes are displayed.
 */
export function createGridView(
  config: Config,
  outcomes: readonly WeightedOutcome[],
  sendOrder: readonly number[] = [],
  revealedCount = outcomes.length,
): GridView {
  const kinds = kindCache.get(outcomes) ?? listKinds(config, outcomes);
  kindCache.set(outcomes, kinds);
  const total = countOrders(outcomes);
  const isGrouped = total > MAX_TILES;
  const tiles = kinds.map(({ members, order, label, tone, marks }): TileView => {
    const revealed = members.flatMap((index) => (index < revealedCount ? [outcomes[index]!] : []));
    if (revealed.length === 0) {
      const plain = marks.map(({ txn }) => ({ txn, as: 'sent' }) as const);
      return { order, label: '?', tone: 'unknown', marks: plain, isPossible: false };
    }
    const isPossible =
      sendOrder.length > 0 &&
      revealed.some(({ sent }) => sendOrder.every((txn, i) => sent[i] === txn));
    const text = isGrouped ? `${countOrders(revealed)} × ${label}` : label;
    return { order, label: text, tone, marks, isPossible };
  });
  const hasLongLabels = kinds.some(({ label }) => label.length > MAX_SHORT_LABEL_CHARS);
  return { total, txnCount: config.txns.length, isGrouped, hasLongLabels, tiles };
}
