import { formatInteger } from '#core/format.ts';
import { explore } from '#core/search/explore.ts';
import {
  type CheckProgress,
  type CheckResult,
  DEFAULT_MAX_BYTES,
} from '#core/search/packed/breadth-first.ts';
import type { SlicedTask } from '#core/slices.ts';
import { getInvariants, isSound } from '../spec/invariants.ts';
import { assertValidModel } from '../spec/model-config.ts';
import { getStateKey, specEngine } from '../spec/paxos.ts';
import type { ModelConfig, SpecAction } from '../spec/types.ts';
import { estimateSize, type SizeEstimate } from './estimate.ts';
import { type CheckOptions, createPackedEncoding, searchPacked } from './search.ts';

/** Approximate memory of one `SpecState`, with its messages and its entry in the visited set. */
const PLAIN_STATE_BYTES = 800;

/** Error for a model whose states do not fit in memory. The message gives the estimate. */
export class TooLarge extends Error {
  override readonly name = 'TooLarge';
}

export interface ModelCheckOptions extends CheckOptions {
  /**
   * Whether to search `specEngine` unpacked, which checks more invariants and is about 30 times
   * slower.
   */
  readonly plain?: boolean;
  /** Memory limit that applies without `maxBytes`. Default: `DEFAULT_MAX_BYTES`. */
  readonly defaultMaxBytes?: number;
}

/**
 * Searches all states of a model, packed if possible. Without a caller's limit, throws `TooLarge`
 * if a sound model would exceed `defaultMaxBytes`; an unsound one is searched anyway, since its
 * violation comes long before the last state. Throws a `RangeError` for an invalid model, and for
 * symmetry in an unpacked search.
 */
export function checkModel(
  board: ModelConfig,
  options: ModelCheckOptions = {},
): SlicedTask<CheckProgress, CheckResult<SpecAction>> {
  assertValidModel(board);
  // The packed kernels implement one disabled rule at a time.
  const isPackable = !board.alsoBroken && createPackedEncoding(board) !== null;
  const plain = options.plain === true || !isPackable;
  if (plain && options.symmetry) throw new RangeError('The plain search tells all names apart.');
  const { defaultMaxBytes = DEFAULT_MAX_BYTES, maxBytes = defaultMaxBytes } = options;
  if (options.maxStates === undefined && options.maxBytes === undefined && isSound(board)) {
    const { states, bytes } = estimateSize(board, options);
    assertFits({ states, bytes: plain ? states * PLAIN_STATE_BYTES : bytes }, maxBytes);
  }
  return (plain ? searchPlain : searchPacked)(board, { ...options, maxBytes });
}

function assertFits({ states, bytes }: SizeEstimate, maxBytes: number): void {
  if (bytes <= maxBytes) return;
  const format = (count: number) =>
    count < 2 ** 30
      ? `${formatEstimate(count / 2 ** 20)} MiB`
      : `${formatEstimate(count / 2 ** 30)} GiB`;
  throw new TooLarge(
    `That model has about ${formatEstimate(states)} states, which would take ${format(bytes)}. The limit is ${format(maxBytes)}.`,
  );
}

/** Rounds to two significant digits, the precision of an estimate. */
function formatEstimate(count: number): string {
  const rounded = Number(count.toPrecision(2));
  return rounded < 1e12 ? formatInteger(rounded) : rounded.toExponential().replace('e+', 'e');
}

/** Searches `specEngine` with all invariants that apply to the model. */
function* searchPlain(
  board: ModelConfig,
  { agreement = true, maxStates, maxBytes = DEFAULT_MAX_BYTES }: CheckOptions,
): SlicedTask<CheckProgress, CheckResult<SpecAction>> {
  const engine = { ...specEngine, invariants: agreement ? getInvariants(board) : {} };
  const search = explore(engine, board, 0, {
    stateKey: getStateKey,
    sliceSize: 50,
    maxStates: Math.min(
      maxStates ?? Number.POSITIVE_INFINITY,
      Math.ceil(maxBytes / PLAIN_STATE_BYTES),
    ),
    maxBytes,
  });
  for (;;) {
    const next = search.next();
    if (next.done) return { ...next.value, depth: next.value.levels.length };
    yield { ...next.value, depth: next.value.depth + 1, queueLength: null };
  }
}
