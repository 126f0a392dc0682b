import type { Result } from '#player/game/best.ts';
import { mergeProgress, type Progress } from '../navigation/progress.ts';

/** Entry of the progress that lists won exercises, as in `exercises=once-mend-it.nat-thief`. */
export const EXERCISES = 'exercises';
/** Entry for the wins with help. An exercise in both entries has also been won without. */
export const HELPED = 'helped';

const toEntry = (key: string): string => key.replace('/', '-');

/** Adds those of the exercises that have a result in this browser. */
export function addWins(
  progress: Progress,
  exercises: readonly string[],
  results: Readonly<Record<string, Result>>,
): Progress {
  return exercises
    .filter((key) => key in results)
    .reduce(
      (sum, key) =>
        mergeProgress(sum, { [results[key]!.helped ? HELPED : EXERCISES]: [toEntry(key)] }),
      progress,
    );
}

const isListed = (entries: readonly string[] | undefined, key: string): boolean =>
  entries?.includes(toEntry(key)) ?? false;

export const isWon = (progress: Progress, key: string): boolean =>
  isListed(progress[EXERCISES], key) || isListed(progress[HELPED], key);

/** Whether a won exercise needed help. This browser's own result counts before a link's. */
const isHelped = (progress: Progress, key: string, result: Result | undefined): boolean =>
  result?.helped ?? !isListed(progress[EXERCISES], key);

/** A win that came from a link has no result, and so no number of moves. */
export function formatWin(progress: Progress, key: string, result: Result | undefined): string {
  const help = isHelped(progress, key, result) ? ' with help' : '';
  return `solved${result ? ` in ${result.moves}` : ''}${help}`;
}

/** An exercise of a unit, by its key and its par. */
interface RatedExercise {
  readonly key: string;
  readonly par: number;
}

/** Whether a result is a win without help in the fewest moves. */
export const isAtPar = (result: Result | undefined, par: number): boolean =>
  result !== undefined && !result.helped && result.moves <= par;

/** Rates a unit by its best win. A win from a link has no result, so it is never at par. */
export function rateUnit(
  progress: Progress,
  exercises: readonly RatedExercise[],
  results: Readonly<Record<string, Result>>,
): 'at par' | 'solved' | 'with help' | null {
  const won = exercises.filter(({ key }) => isWon(progress, key));
  if (won.length === 0) return null;
  if (won.some(({ key, par }) => isAtPar(results[key], par))) return 'at par';
  return won.every(({ key }) => isHelped(progress, key, results[key])) ? 'with help' : 'solved';
}
