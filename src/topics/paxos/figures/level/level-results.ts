import { loadBestResults, type Result } from '#player/game/best.ts';

/** ID of the game that cannot be won. Its level is done once the model checker has searched it. */
export const SEARCHED_GAME = 'all-rules';
/** Key in `localStorage` that is set by that search. The results under `games` are all wins. */
const SEARCH_KEY = 'paxos-search';

/** Best win of a level, `searched` for the level without one, or `null` if it is not done. */
export type LevelResult = Result | 'searched' | null;

/** Loads the result of a level by the ID of its game, which shares it with the game's own page. */
export function loadLevelResult(game: string): LevelResult {
  if (game !== SEARCHED_GAME) return loadBestResults()[`paxos/${game}`] ?? null;
  try {
    return localStorage.getItem(SEARCH_KEY) ? 'searched' : null;
  } catch {
    return null;
  }
}

export function storeSearch(): void {
  try {
    localStorage.setItem(SEARCH_KEY, '1');
  } catch {
    // Storage may be unavailable.
  }
}
