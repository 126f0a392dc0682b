import type { Day } from '#player/game/day.ts';
import type { SavedGame } from '#player/game/saved-game.ts';
import { formatIsoDay } from './schedule.ts';

export interface Try {
  /** Score of the game that ended with this try; 0 if the game went on. */
  readonly moves: number;
  readonly isWon: boolean;
}

/** A reader's tries at one day's position, oldest first. A released format. */
export interface DayRecord {
  readonly tries: readonly Try[];
  readonly usedHint: boolean;
}

/** Returns the key in `localStorage`. `TodayFlags.astro` reads it too. */
const getKey = (day: Day): string => `day ${formatIsoDay(day)}`;

export const isPlayed = ({ tries }: DayRecord): boolean => tries.some(({ isWon }) => isWon);

/** Loads a day's record; an empty one if storage is unavailable or invalid. */
export function loadRecord(day: Day): DayRecord {
  try {
    const { tries, usedHint } = JSON.parse(localStorage.getItem(getKey(day))!);
    const isTry = ({ moves, isWon }: Try) => Number.isInteger(moves) && typeof isWon === 'boolean';
    if (tries.every(isTry)) return { tries, usedHint: usedHint === true };
  } catch {
    // The day has no record, or none that can be read.
  }
  return { tries: [], usedHint: false };
}

/** Loads a day's unfinished game: `null` if it has none, and `undefined` if storage does not say. */
export function loadOpenGame(day: Day): SavedGame | null | undefined {
  try {
    const { game } = JSON.parse(localStorage.getItem(getKey(day))!);
    return game === null || Array.isArray(game.actions) ? game : undefined;
  } catch {
    return undefined;
  }
}

export function storeRecord(day: Day, record: DayRecord, game: SavedGame | null = null): void {
  try {
    localStorage.setItem(getKey(day), JSON.stringify({ ...record, game }));
  } catch {
    // Storage may be unavailable.
  }
}
