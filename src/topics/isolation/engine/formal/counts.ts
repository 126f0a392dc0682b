/**
 * Number of histories with `txns` transactions and two objects, and how many each of `MODELS`
 * allows, in that order. Precomputed, as four transactions take seconds; `allowed.test.ts`
 * recounts.
 */
export const HISTORY_COUNTS: readonly {
  readonly txns: number;
  readonly total: number;
  readonly allowedCounts: readonly number[];
}[] = [
  { txns: 2, total: 625, allowedCounts: [480, 480, 480, 439, 439, 431] },
  { txns: 3, total: 54_756, allowedCounts: [24_928, 23_968, 23_968, 17_868, 17_868, 16_920] },
  {
    txns: 4,
    total: 9_006_001,
    allowedCounts: [2_048_000, 1_805_312, 1_786_880, 974_785, 972_139, 878_715],
  },
];
