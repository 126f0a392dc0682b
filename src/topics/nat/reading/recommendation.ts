import type { SlicedTask } from '../../../lab/slices.ts';
import { connect } from '../engine/connect.ts';
import type { PairConfig } from '../engine/pair.ts';
import { isBetter } from '../engine/remedies/fix.ts';
import { keepsOthers } from '../engine/remedies/others.ts';
import { SEED } from './pair.ts';

/** What to do, and the pairs in which the engine has tried it. */
export interface Recommendation {
  readonly words: string;
  /** `null` where no engine can play it; its condition then stands in the words. */
  readonly played: { readonly before: PairConfig; readonly after: PairConfig } | null;
}

export const unplayed = (words: string): Recommendation => ({ words, played: null });

/** A change that gets a pair through and takes nobody else from it; none where it does not. */
export function* played(
  words: string,
  before: PairConfig,
  after: PairConfig | null,
): SlicedTask<void, readonly Recommendation[]> {
  if (!after || !isBetter(connect(after, SEED), connect(before, SEED))) return [];
  yield;
  return (yield* keepsOthers(before, after, SEED)) ? [{ words, played: { before, after } }] : [];
}
