import type { SimAction, SimState } from './types.ts';

/** Returns the action that follows a player's move in a game: recovery, a flush, or `null`. */
export function getAutomaticAction({ isCrashed, immutable }: SimState): SimAction | null {
  if (isCrashed) return { type: 'recover' };
  return immutable === null ? null : { type: 'compact' };
}
