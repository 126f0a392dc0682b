import * as v from 'valibot';

/** Key in `localStorage` of the best results, by `topic/challenge`. A released format. */
const KEY = 'games';
const Result = v.object({ moves: v.number(), helped: v.boolean() });
const Results = v.record(v.string(), Result);

export type Result = v.InferOutput<typeof Result>;

/** Loads the best results; empty if storage is unavailable or invalid. */
export function loadBestResults(): Readonly<Record<string, Result>> {
  try {
    return v.parse(Results, JSON.parse(localStorage.getItem(KEY) ?? '{}'));
  } catch {
    return {};
  }
}

/** Stores a result if it is better: without hints first, then in fewer moves. */
export function storeResult(game: string, result: Result): void {
  const all = loadBestResults();
  const best = all[game];
  const better = !best || (result.helped === best.helped ? result.moves < best.moves : best.helped);
  if (!better) return;
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...all, [game]: result }));
  } catch {
    // Storage may be unavailable.
  }
}
