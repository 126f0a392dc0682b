import type { SlicedTask } from '#core/slices.ts';

/** The keys of a workload, as numbers in their order. */
export interface KeySpace {
  /** Keys are the integers from 0 up to, not including, this. */
  readonly keys: number;
  /** Bytes of a key, on average. */
  readonly keyBytes: number;
}

/** Numeric keys of one length up to here are positions on the axis; others are ranked as names. */
const MAX_NUMERIC_KEY = 1_000_000;
const NAMES_PER_SLICE = 10_000;
const NOT_ASCII = /\P{ASCII}/u;
const SURROGATE = /[\ud800-\udfff]/;

/**
 * Numbers different keys: small whole numbers of one length stay what they are, others get their
 * rank in the order of their bytes, which is LevelDB’s. `numbers` is in the order of the names.
 */
export function* assignKeyNumbers(
  names: readonly string[],
): SlicedTask<number, KeySpace & { readonly numbers: Uint32Array }> {
  const numbers = new Uint32Array(names.length);
  const encoder = new TextEncoder();
  const length = names[0]?.length;
  let [bytes, largest, isNumeric, hasSurrogates] = [0, -1, true, false];
  for (let i = 0; i < names.length; i++) {
    const name = names[i]!;
    bytes += NOT_ASCII.test(name) ? encoder.encode(name).length : name.length;
    hasSurrogates ||= SURROGATE.test(name);
    // Numbers of one length are in the order of their bytes; "10" comes before "9".
    isNumeric &&=
      name.length === length && /^(0|[1-9]\d*)$/.test(name) && Number(name) < MAX_NUMERIC_KEY;
    if (isNumeric) {
      numbers[i] = Number(name);
      largest = Math.max(largest, numbers[i]!);
    }
    if (i % NAMES_PER_SLICE === 0) yield 1;
  }
  const keyBytes = Math.round(bytes / Math.max(1, names.length));
  if (isNumeric) return { numbers, keys: largest + 1, keyBytes };
  const order = yield* sortIndices(names, hasSurrogates ? compareCodePoints : compareCodeUnits);
  for (let rank = 0; rank < order.length; rank++) numbers[order[rank]!] = rank;
  return { numbers, keys: names.length, keyBytes };
}

/** Returns the indices of the names in sorted order. A merge sort, so that it can yield. */
function* sortIndices(
  names: readonly string[],
  compareNames: (a: string, b: string) => number,
): SlicedTask<number, Uint32Array> {
  const compare = (a: number, b: number) => compareNames(names[a]!, names[b]!);
  let order = new Uint32Array(names.length);
  for (let i = 0; i < order.length; i++) order[i] = i;
  for (let from = 0; from < order.length; from += NAMES_PER_SLICE) {
    order.subarray(from, from + NAMES_PER_SLICE).sort(compare);
    yield 1;
  }
  for (let width = NAMES_PER_SLICE; width < order.length; width *= 2) {
    const merged = new Uint32Array(order.length);
    for (let from = 0; from < order.length; from += 2 * width) {
      const [middle, end] = [from + width, Math.min(from + 2 * width, order.length)];
      let [left, right] = [from, middle];
      for (let at = from; at < end; at++) {
        const isLeft = right >= end || (left < middle && compare(order[left]!, order[right]!) < 0);
        merged[at] = order[isLeft ? left++ : right++]!;
        if (at % NAMES_PER_SLICE === 0) yield 1;
      }
    }
    order = merged;
  }
  return order;
}

/** Order of the UTF-8 bytes, which is the order of the code points. */
function compareCodePoints(a: string, b: string): number {
  const [left, right] = [[...a], [...b]];
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    const difference = left[i]!.codePointAt(0)! - right[i]!.codePointAt(0)!;
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}

/** Equivalent to `compareCodePoints` for distinct strings without surrogates, and much faster. */
const compareCodeUnits = (a: string, b: string): number => (a < b ? -1 : 1);
