import type { Result } from '#player/game/best.ts';
import { mergeProgress, type Progress } from '../navigation/progress.ts';

/** Entry of the progress that lists won exercises, as in `exercises=once-mend-it.nat-thief`. */
const EXERCISES = 'exercises';

const toEntry = (key: string): string => key.replace('/', '-');

/** Adds those of the exercises that have a result in this browser. */
export function addWins(
  progress: Progress,
  exercises: readonly string[],
  results: Readonly<Record<string, Result>>,
): Progress {
  const won = exercises.filter((key) => key in results).map(toEntry);
  return won.length > 0 ? mergeProgress(progress, { [EXERCISES]: won }) : progress;
}

export const isWon = (progress: Progress, key: string): boolean =>
  progress[EXERCISES]?.includes(toEntry(key)) ?? false;

/** A win that came from a link has no result. */
export const formatWin = (result: Result | undefined): string =>
  result ? `solved in ${result.moves}${result.helped ? ' with help' : ''}` : 'solved';

/** An exercise of a unit, by its key and its par. */
interface RatedExercise {
  readonly key: string;
  readonly par: number;
}

/** Whether a result is a win without help in the fewest moves. */
export const isAtPar = (result: Result | undefined, par: number): boolean =>
  result !== undefined && !result.helped && result.moves <= par;

/** Rates a unit by its best win. A win from a link has no result, and counts as a plain one. */
export function rateUnit(
  progress: Progress,
  exercises: readonly RatedExercise[],
  results: Readonly<Record<string, Result>>,
): 'at par' | 'solved' | 'with help' | null {
  const won = exercises.filter(({ key }) => isWon(progress, key));
  if (won.length === 0) return null;
  if (won.some(({ key, par }) => isAtPar(results[key], par))) return 'at par';
  return won.every(({ key }) => results[key]?.helped) ? 'with help' : 'solved';
}
