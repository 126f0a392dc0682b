import type { Valency } from '../engine/valency.ts';

/** Reader-facing phrase for each valency, for accessible names and titles. */
export const VALENCY_PHRASES: Readonly<Record<Valency, string>> = {
  zero: 'only 0 can be decided',
  one: 'only 1 can be decided',
  bivalent: '0 and 1 can both be decided',
  conflicted: 'both have been decided',
  blocked: 'nothing can be decided any more',
  open: 'no decision within the bound',
};
